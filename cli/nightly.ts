import { randomInt } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { decodedText, durationMs, visibleText } from '#foundation';
import { exitStatus } from '#harness/judge';
import {
  NightFiles,
  type NightRecord,
  nightVerdicts,
  parseShard,
  performNight,
  readShards,
  readSuite,
  runCommand,
  type Shard,
  type Suite,
  shrinkFinding,
  shrunkCommands,
  summarizeNight,
  summaryForLog,
  testsOfShard,
} from '#harness/nightly';
import { Interrupts } from './interrupts.ts';
import { errorLine } from './print-error.ts';
import { refuseWrongCommands } from './refuse-wrong-commands.ts';

export type NightlyOptions = Readonly<{ store: string; timeLimit?: string; shard?: string; json?: boolean }>;

/** Runs a suite for a limited time. Returns 0 if nothing needs attention, else 1; 2 if it was interrupted or proved nothing. */
export async function nightlyCommand(path: string, options: NightlyOptions): Promise<number> {
  const store = resolve(options.store);
  const { suite, shard } = await beforeNight(store, () => planNight(path, options));
  const started = new Date();
  const files = NightFiles.open(store, decodedText(readFileSync(path)), started);
  const done = files.records;
  if (done.length > 0) say(`continuing the night in ${files.directory}: ${done.length} commands are done`);
  const spentMs = done.reduce((sum, { tookMs }) => sum + tookMs, 0);
  const startMs = performance.now();
  const nowMs = (): number => spentMs + performance.now() - startMs;
  using interrupts = new Interrupts(say, { stopping: 'stopping; the same command continues the night later' });
  const { stop: signal } = interrupts;

  const records = await performNight({
    suite,
    done,
    regressions: files.earlier[0]?.findings.map(({ first }) => first) ?? [],
    nowMs,
    newSeed: () => randomInt(2 ** 31),
    run: (request) => runCommand({ ...request, store, signal }),
    shrink: (record, leftMs) => {
      say(`shrinking ${record.fingerprint}, for at most a minute`);
      return shrinkFinding(record, { store, leftMs, signal });
    },
    record: (record) => {
      if (signal.aborted) return; // interrupted; it will be run again
      files.add(record);
      say(progressLine(record, suite.timeLimitMs - nowMs()));
    },
    signal,
  });
  if (signal.aborted) return exitStatus.unknown;
  return finishNight(files, records, { suite, store, started, shard, isJson: options.json === true });
}

/** Merges the latest nights of several stores into one. Returns its exit status. */
export async function mergeCommand(stores: readonly string[], options: NightlyOptions): Promise<number> {
  const store = resolve(options.store);
  const read = (): ReturnType<typeof readShards> & Readonly<{ suite: Suite }> => {
    const shards = readShards(stores, store);
    return { ...shards, suite: readSuite(shards.suitePath) };
  };
  // In the store of a shard, a record of the failure would hide that shard's night from the next try.
  const isShard = stores.some((path) => resolve(path) === store);
  const { suite, suitePath, records } = isShard ? read() : await beforeNight(store, read);
  const started = new Date();
  const files = NightFiles.open(store, readFileSync(suitePath, 'utf8'), started);
  return finishNight(files, records, {
    suite,
    store,
    started,
    shard: { part: 1, parts: 1 },
    isJson: options.json === true,
  });
}

type Ending = Readonly<{ suite: Suite; store: string; started: Date; shard: Shard; isJson: boolean }>;

/** Writes and prints the results of a night. Returns the exit status. */
function finishNight(
  files: NightFiles,
  records: readonly NightRecord[],
  { suite, store, started, shard, isJson }: Ending,
): number {
  const { earlier } = files;
  const tookMs = records.reduce((sum, record) => sum + record.tookMs, 0);
  const shrunk = shrunkCommands(records, store);
  const summary = {
    ...summarizeNight({ suite, records, earlier, shrunk, startedAt: started.toISOString(), tookMs }),
    shard,
  };
  files.finish(summary);
  files.keepWithin(suite.keepBytes);
  if (isJson) process.stdout.write(`${JSON.stringify(summary)}\n`);
  (isJson ? process.stderr : process.stdout).write(summaryForLog(summary, store));
  say(`page: ${join(store, 'nights', 'index.html')}`);
  return exitStatus[nightVerdicts[summary.verdict].kind];
}

/** Calls `prepare`. If it fails, the store records that the night did not start. */
async function beforeNight<Prepared>(store: string, prepare: () => Prepared | Promise<Prepared>): Promise<Prepared> {
  try {
    return await prepare();
  } catch (error) {
    try {
      NightFiles.recordNotStarted(store, errorLine(error), new Date());
    } catch (unwritten) {
      say(`${store} still shows an earlier night: ${errorLine(unwritten)}`);
    }
    throw error;
  }
}

/** The part of the suite that this machine runs. The commands of all parts are checked. @throws UsageError */
async function planNight(path: string, options: NightlyOptions): Promise<Pick<Ending, 'suite' | 'shard'>> {
  const shard = parseShard(options.shard ?? '1/1');
  const suite = readSuite(path);
  const { timeLimit } = options;
  const timeLimitMs = timeLimit === undefined ? suite.timeLimitMs : durationMs('--time-limit', timeLimit);
  const tests = testsOfShard(suite.tests, shard);
  await refuseWrongCommands(suite, tests);
  return { suite: { ...suite, tests, timeLimitMs }, shard };
}

function progressLine({ kind, command, verdict, tookMs }: NightRecord, leftMs: number): string {
  const what = kind === 'test' ? '' : `${kind}: `;
  const left = Math.max(0, Math.round(leftMs / 60_000));
  return `${verdict.toUpperCase().padEnd(7)} ${what}${command} (${Math.round(tookMs / 1000)} s; ${left} min left)`;
}

function say(line: string): void {
  process.stderr.write(`${visibleText(line)}\n`);
}
