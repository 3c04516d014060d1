import { existsSync, readdirSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import {
  commandWords,
  counted,
  errorLine,
  fileTextOrNull,
  inTurns,
  isObject,
  jsonOrNull,
  orElse,
  type Reason,
  storeFull,
} from '#foundation';
import { type ClusterAccess, refused, sentFiles } from '#harness/cluster';
import type { TestRunner } from '#harness/run';
import { runWorkers, type Trial, type WorkerPod, workerLines } from '#harness/search';
import { failingRun } from '../ledger/bug-jobs.ts';
import { findingRecords, type NightRecord, type NightSummary, withDirectories } from '../night.ts';
import { NightFiles } from '../night-files.ts';
import { beforeNight, type NightRequest, planNight, progressLine, type RecordMessage } from './run-night.ts';
import { RunningNight } from './running-night.ts';

export type WorkersNight = Omit<NightRequest, 'originOf'> &
  Readonly<{
    cluster: ClusterAccess;
    workers: number;
    runner: TestRunner;
    /** The second interrupt. */
    abandon: AbortSignal;
    /** By command. It is read after `refuseWrongCommands`. */
    trials: ReadonlyMap<string, readonly Trial[]>;
  }>;

const copiesAtOnce = 4;
/** The workers of a cancelled night have this long to send their findings. */
const lastWordsMs = 2000;
/** A shard that begins later could not finish its controls. */
const leftShareMin = 1 / 2;

/**
 * Like `runNight`, with a pod for each shard. Each command is recorded here when it ends, with its files unless it has passed. The next pod
 * repeats a lost shard. @throws UsageError, OperatingError
 */
export async function nightOnWorkers(path: string, request: WorkersNight): Promise<NightSummary> {
  const { cluster: place, workers: count, runner, trials, signal, say } = request;
  const store = resolve(request.store);
  const { suite, shard } = await beforeNight(store, say, () => planNight(path, request));
  const commands = [...suite.controls, ...suite.tests].flatMap(({ command }) => commandWords(command));
  const versions = new Map<string, NightRecord['systems']>();
  // A worker has neither Git nor an engine.
  for (const [command, ofCommand] of trials) {
    const found = await Promise.all(ofCommand.map(async ({ test }) => (await test.profile.version?.()) ?? []));
    if (ofCommand.length > 0) versions.set(command, found.flat());
  }
  using _ = NightFiles.claim(store);
  using night = new RunningNight(path, { store, suite, shard, isOnWorkers: true, signal, say });
  const { done, files } = night;
  const retries = files.earlier.ledger.bugs.flatMap(({ sighting }) => failingRun(sighting) ?? []);
  const ownCommands = new Set([...suite.controls, ...suite.tests, ...retries].map(({ command }) => command));
  const timeLimitMs = suite.timeLimitMs - done.reduce((sum, { tookMs }) => sum + tookMs, 0) / count;
  let startMs: number | null = null;
  const leftMs = (): number => timeLimitMs - (startMs === null ? 0 : performance.now() - startMs);
  const open = Array.from({ length: timeLimitMs > 0 ? count : 0 }, (_, index) => index + 1);
  const unfinished = new Set(open);
  const copying = inTurns(copiesAtOnce);
  let ended = done.length;
  const doubts: Reason[] = [];
  const copied = new Set<string>();
  const over = new AbortController();
  night.signal.addEventListener('abort', () => setTimeout(() => over.abort(), lastWordsMs).unref());

  const fetched = (worker: WorkerPod, directories: readonly string[]): Promise<boolean> =>
    copying(() => worker.fetch(directories)).then(
      () => true,
      (error: unknown) => {
        say(errorLine(error));
        const full = storeFull(store, error);
        if (full !== null) night.fail(full);
        return false;
      },
    );
  const take = async (worker: WorkerPod, { kind, record }: RecordMessage): Promise<void> => {
    const { directory, verdict, command, seed } = record;
    // The next night runs the command of a finding, perhaps on this machine.
    if (!ownCommands.has(command) || !Number.isSafeInteger(seed))
      throw refused(`the command "${command}", which the nightly run does not have`);
    const hasPassed = verdict === (record.kind === 'control' ? 'invalid' : 'valid');
    if (kind === 'shrunk') {
      const isHere = directory !== null && !hasPassed && (await fetched(worker, [directory]));
      const small = isHere ? shrunkRun(worker.pathOf(directory)) : null;
      return void (small !== null && (await fetched(worker, [small])));
    }
    const isCopied = (run: string): boolean => copied.has(`${worker.name} ${run}`);
    const add = (): void =>
      night.add({
        ...withDirectories(withoutTests(record), (run) => (isCopied(run) ? relative(store, worker.pathOf(run)) : null)),
        systems: versions.get(command) ?? record.systems ?? [],
        isFromWorker: true,
      });
    add(); // the night may end during the copy
    const runs = hasPassed ? [] : findingRecords(record).flatMap((one) => one.directory ?? []);
    for (const run of new Set(runs)) {
      if ((kind === 'found' && isCopied(run)) || !(await fetched(worker, [run]))) continue;
      copied.add(`${worker.name} ${run}`);
      add();
    }
    if (kind === 'found') return;
    ended += 1;
    if (!hasPassed) say(progressLine(record, leftMs()));
  };
  const hasMore = (): boolean => open.length > 0 && !night.signal.aborted && leftMs() >= timeLimitMs * leftShareMin;
  const perform = async (worker: WorkerPod): Promise<void> => {
    startMs ??= performance.now();
    const part = hasMore() ? open.shift() : undefined;
    if (part === undefined) return;
    let taking: Promise<void> = Promise.resolve();
    const own = ['--shard', `${part}/${count}`, '--time-limit', `${Math.ceil(leftMs())}ms`, '--store', request.store];
    try {
      await worker.run({
        args: ['nightly', path, ...own],
        interrupt: night.signal,
        onMessage: (message) => {
          if (isObject(message) && message['kind'] === 'stopped') {
            const { id, sentence } = message['doubt'] as Reason;
            doubts.push({ id, sentence: `in shard ${part}/${count}, ${sentence}` });
          }
          if (!isObject(message) || !('record' in message)) return;
          taking = taking.then(() => take(worker, message as RecordMessage));
          taking.catch(() => worker[Symbol.dispose]()); // it is awaited later
        },
      });
      unfinished.delete(part);
    } catch (error) {
      worker[Symbol.dispose](); // a copy from a silent host would wait for long
      open.push(part);
      throw error;
    } finally {
      await taking;
    }
  };

  const sent = [...sentFiles([path, ...commands], store), ...lastSummary(store)];
  const all = [...trials.values()].flat();
  const planners = all.flatMap((trial) => trial.planners);
  const distinct = new Map(
    all.map((trial) => [
      JSON.stringify([Reflect.get(trial.test.plan, 'system'), trial.baseline?.title]),
      { ...trial, planners },
    ]),
  );
  const working = runWorkers(
    { place, count, trials: [...distinct.values()], sent, runner, store },
    {
      perform,
      hasMore,
      hasEnded: () => night.signal.aborted || leftMs() <= 0,
      over: AbortSignal.any([request.abandon, over.signal]),
      progress: () => `${counted(ended, 'command')} done`,
    },
  );
  try {
    const { workers, refusal } = await working;
    if (refusal !== null) throw refusal;
    for (const line of workerLines(workers)) say(line);
    const why = (workers.lost.at(-1) ?? workers.obstacle ?? 'it did not end in time').replace(/\.$/, '');
    const missing = [...unfinished].map((part) => `${part}/${count}`);
    if (missing.length > 0)
      doubts.push({
        id: 'lostNode',
        sentence: `${counted(missing.length, 'shard')} did not finish (${missing.slice(0, 10).join(', ')}): ${why}`,
      });
  } catch (error) {
    // Without a record, the night has not begun.
    if (night.files.journal.records().length === 0) throw error;
    night.fail(error);
  }
  return night.finish(night.signal.aborted ? [] : doubts);
}

/** A later night would run a test file, perhaps on this machine. */
function withoutTests({ test: _test, work: _work, moreFindings, ...record }: NightRecord): NightRecord {
  return {
    ...record,
    ...(moreFindings && {
      moreFindings: moreFindings.map(({ test: _own, ...one }) => ({ ...one, isFromWorker: true })),
    }),
  };
}

/** It has the ledger, whose open bugs a night tries again. */
function lastSummary(store: string): readonly string[] {
  const names = orElse(() => readdirSync(join(store, 'nights')), []).toSorted();
  return names
    .map((name) => join(store, 'nights', name, 'summary.json'))
    .filter(existsSync)
    .slice(-1);
}

/** The directory of the smallest run that the night has made of a finding; null: there is none. */
function shrunkRun(directory: string): string | null {
  const result = jsonOrNull(fileTextOrNull(join(directory, 'shrunk.json')) ?? '');
  const small = isObject(result) && isObject(result['shrunk']) ? result['shrunk']['directory'] : null;
  return typeof small === 'string' ? small : null;
}
