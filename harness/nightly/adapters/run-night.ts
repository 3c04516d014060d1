import { randomInt } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { decodedText, durationMs, errorLine, oneLine, screenSize } from '#foundation';
import { explainedLines, readExplained } from '../../report/explained.ts';
import { runFiles } from '../../run/run-store.ts';
import { isWorker } from '../../subcommand/ask-owner.ts';
import { type CommandOutcome, runCommand } from '../../subcommand/run-command.ts';
import { type NightResults, summarizeNight, unexpired } from '../classify.ts';
import { MemoryStarts } from '../memory-starts.ts';
import { type NightRecord, type NightSummary, type Shard } from '../night.ts';
import { NightFiles } from '../night-files.ts';
import { performNight } from '../perform-night.ts';
import { parseShard, readShards, testsOfShard } from '../shards.ts';
import { type ShrinkContext, shrinkFinding, shrunkCommands } from '../shrink-finding.ts';
import { readSuite, type Suite, type SuiteTest } from '../suite.ts';

/** The options of `nightly`, as unchecked text. */
export type NightlyOptions = Readonly<{ store: string; timeLimit?: string; shard?: string }>;

export type NightRequest = NightlyOptions &
  Pick<ShrinkContext, 'shrinksPlan'> &
  Readonly<{
    /** Checks all commands of the suite before the first one runs. `ownTests`: the tests of this shard. @throws UsageError */
    refuseWrongCommands: (suite: Suite, ownTests: readonly SuiteTest[]) => Promise<void>;
    signal: AbortSignal;
    say: (line: string) => void;
  }>;

/** What the shard of a worker tells the user's machine. */
export type RecordMessage = Readonly<{ kind: 'ended' | 'shrunk'; record: NightRecord }>;

/** Runs a suite for a limited time, or continues its interrupted night. null: it was interrupted. @throws UsageError */
export async function runNight(path: string, options: NightRequest): Promise<NightSummary | null> {
  const { signal, say, shrinksPlan } = options;
  const store = resolve(options.store);
  const { suite, shard } = await beforeNight(store, say, () => planNight(path, options));
  const started = new Date();
  const files = NightFiles.open(store, decodedText(readFileSync(path)), started);
  const done = files.records;
  if (done.length > 0) say(`continuing the nightly run: ${done.length} commands are done`);
  const spentMs = done.reduce((sum, { tookMs }) => sum + tookMs, 0);
  const startMs = performance.now();
  const nowMs = (): number => spentMs + performance.now() - startMs;

  const regressions = files.earlier[0]?.findings.map(({ first }) => first) ?? [];
  // The store of a worker ends with it, so its hunts start afresh.
  const starts = isWorker() ? null : new MemoryStarts(store, [...regressions, ...done]);
  const records = await performNight({
    // With an expired entry, hunts would go on avoiding its trigger.
    suite: { ...suite, known: unexpired(suite.known, started.toISOString()) },
    done,
    regressions,
    nowMs,
    newSeed: () => randomInt(2 ** 31),
    run: (request) => {
      const run = (memory?: string): Promise<CommandOutcome> => runCommand({ ...request, store, memory, signal });
      return starts?.around(request, run) ?? run();
    },
    shrink: async (record, leftMs) => {
      say(`shrinking the finding ${record.fingerprint}`);
      await shrinkFinding(record, { store, leftMs, signal, shrinksPlan });
      tellOwner({ kind: 'shrunk', record });
    },
    record: (record) => {
      if (signal.aborted) return; // interrupted; it will be run again
      files.add(record);
      tellOwner({ kind: 'ended', record });
      say(progressLine(record, suite.timeLimitMs - nowMs()));
    },
    signal,
  });
  if (signal.aborted) return null;
  return finishNight(files, records, { suite, store, started, shard, resumedAt: done.length });
}

/** Merges the latest nights of several stores into one. @throws UsageError */
export async function mergeNights(
  stores: readonly string[],
  options: Pick<NightRequest, 'store' | 'say'>,
): Promise<NightSummary> {
  const store = resolve(options.store);
  const read = (): ReturnType<typeof readShards> & Readonly<{ suite: Suite }> => {
    const shards = readShards(stores, store);
    return { ...shards, suite: readSuite(shards.suitePath) };
  };
  // In the store of a shard, a record of the failure would hide that shard's night from the next try.
  const isShard = stores.some((path) => resolve(path) === store);
  const { suite, suitePath, records } = isShard ? read() : await beforeNight(store, options.say, read);
  const started = new Date();
  const files = NightFiles.open(store, readFileSync(suitePath, 'utf8'), started);
  return finishNight(files, records, { suite, store, started, shard: { part: 1, parts: 1 } });
}

/** `failures`: further reasons why the night needs attention (default: none). */
type Ending = Readonly<{ suite: Suite; store: string; started: Date; shard: Shard; failures?: readonly string[] }> &
  Pick<NightResults, 'resumedAt'>;

/** Writes the results of a night. */
export function finishNight(
  files: NightFiles,
  records: readonly NightRecord[],
  { suite, store, started, shard, failures = [], resumedAt = 0 }: Ending,
): NightSummary {
  const { earlier } = files;
  const tookMs = records.reduce((sum, record) => sum + record.tookMs, 0);
  const shrunk = shrunkCommands(records, store);
  const explanationOf = ({ directory }: NightRecord): readonly string[] => {
    const explained = directory === null ? null : readExplained(runFiles(join(store, directory)));
    return explained === null ? [] : explainedLines(explained);
  };
  const found = summarizeNight({
    suite,
    records,
    earlier,
    shrunk,
    explanationOf,
    resumedAt,
    startedAt: started.toISOString(),
    tookMs,
  });
  const verdict = failures.length === 0 ? found.verdict : 'red';
  const summary: NightSummary = { ...found, verdict, reasons: [...found.reasons, ...failures], shard };
  files.finish(summary);
  files.keepWithin(suite.keepBytes);
  return summary;
}

/** Calls `prepare`. If it fails, the store records that the night did not start. */
export async function beforeNight<Prepared>(
  store: string,
  say: NightRequest['say'],
  prepare: () => Prepared | Promise<Prepared>,
): Promise<Prepared> {
  try {
    return await prepare();
  } catch (error) {
    try {
      NightFiles.recordNotStarted(store, errorLine(error), new Date());
    } catch (unwritten) {
      say(`${store} still shows an earlier nightly run: ${errorLine(unwritten)}`);
    }
    throw error;
  }
}

/** The part of the suite that this machine runs. The commands of all parts are checked. @throws UsageError */
export async function planNight(path: string, options: NightRequest): Promise<Pick<Ending, 'suite' | 'shard'>> {
  const shard = parseShard(options.shard ?? '1/1');
  const suite = readSuite(path);
  const { timeLimit } = options;
  const timeLimitMs = timeLimit === undefined ? suite.timeLimitMs : durationMs('--time-limit', timeLimit);
  const tests = testsOfShard(suite.tests, shard);
  await options.refuseWrongCommands(suite, tests);
  return { suite: { ...suite, tests, timeLimitMs }, shard };
}

export function progressLine({ kind, command, verdict, tookMs }: NightRecord, leftMs: number): string {
  const what = kind === 'test' ? '' : `${kind === 'control' ? 'canary' : kind}: `;
  const left = Math.max(0, Math.round(leftMs / 60_000));
  const times = ` (${Math.round(tookMs / 1000)} s; ${left} min left)`;
  return `${oneLine(`${verdict.toUpperCase().padEnd(7)} ${what}${command}`, screenSize.columns - times.length)}${times}`;
}

function tellOwner(message: RecordMessage): void {
  if (isWorker()) process.send?.(message);
}
