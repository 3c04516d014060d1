import { randomInt } from 'node:crypto';
import { resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { durationMs, errorLine, oneLine, type Reason, screenSize, shownPath } from '#foundation';
import { memoryFolder, type TestRunner } from '#harness/run';
import { isWorker } from '#harness/search';
import { secondsWithin } from '../bug-time.ts';
import type { BugTools } from '../bug-work.ts';
import { bugsOfNight } from '../classify.ts';
import { type CommitSearchRequest, searchCommit } from '../commit-search/adapters/search-commit.ts';
import { newSearch } from '../commit-search/commit-search.ts';
import { learnedFacts, withLearnedFacts } from '../learned-facts.ts';
import { badCommits } from '../ledger/bug-jobs.ts';
import { buildOf } from '../ledger/builds.ts';
import { withBugsOf } from '../ledger/ledger-after.ts';
import { signOf } from '../ledger/same-bug.ts';
import { commitsToLookUp } from '../ledger/tested-build.ts';
import { findingRecords, type NightRecord, type NightSummary, wholeSuite } from '../night.ts';
import { NightFiles } from '../night-files.ts';
import { unexpired } from '../night-findings.ts';
import { stepText, waitingTests } from '../night-progress.ts';
import { performNight } from '../perform-night.ts';
import { parseShard, readShards, testsOfShard } from '../shards.ts';
import { type ShrinkContext, shrinkFinding } from '../shrink-finding.ts';
import { readSuite, type Suite, type SuiteTest, storedSuite } from '../suite.ts';
import { summaryOfFiles } from '../summary-of-files.ts';
import { folderOfSystem, readHistory } from './read-history.ts';
import { runRecorded } from './run-recorded.ts';
import { finishNight, type NightPlace, RunningNight } from './running-night.ts';

/** The options of `nightly`, as unchecked text. */
export type NightlyOptions = Readonly<{ store: string; timeLimit?: string; shard?: string }>;

export type NightRequest = NightlyOptions &
  Pick<ShrinkContext, 'shrinksPlan'> &
  Pick<CommitSearchRequest, 'originOf'> &
  Pick<TestRunner, 'show'> &
  Readonly<{
    /** Checks all commands of the suite before the first one runs. `ownTests`: the tests of this shard. @throws UsageError */
    refuseWrongCommands: (suite: Suite, ownTests: readonly SuiteTest[]) => Promise<void>;
    /** Builds the images of these tests before their time begins. It ends soon after `signal`, and only says its errors. */
    buildImages: (tests: readonly SuiteTest[], signal: AbortSignal) => Promise<void>;
    signal: AbortSignal;
    say: (line: string) => void;
  }>;

/** What the shard of a worker tells the user's machine. */
export type RecordMessage = Readonly<{ kind: 'found' | 'ended' | 'shrunk'; record: NightRecord }>;

/** Runs a suite for a limited time, or continues its unfinished night. @throws UsageError before the night begins */
export async function runNight(path: string, options: NightRequest): Promise<NightSummary> {
  const store = resolve(options.store);
  const { suite, shard } = await beforeNight(store, options.say, () => planNight(path, options));
  using _ = NightFiles.claim(store);
  using night = new RunningNight(path, { ...options, store, suite, shard, isOnWorkers: isWorker() });
  await options
    .buildImages([...suite.controls, ...suite.tests], night.signal)
    .then(() => runCommands(night, suite, options))
    .catch((error: unknown) => night.fail(error));
  if (night.signal.aborted) tellOwner({ kind: 'stopped', doubt: night.signal.reason as Reason });
  return night.finish();
}

async function runCommands(night: RunningNight, suite: Suite, request: NightRequest): Promise<void> {
  const { files, done, signal } = night;
  const { store } = files;
  const spentMs = done.reduce((sum, { tookMs }) => sum + tookMs, 0);
  const startMs = performance.now();
  const nowMs = (): number => spentMs + performance.now() - startMs;
  const { bugs } = files.earlier.ledger;
  const wanted = { asked: commitsToLookUp(bugs), bugs: bugs.map(({ id }) => id) };
  const commits = new Set<string>();
  const withHistory = async (record: NightRecord): Promise<NightRecord> => {
    const commit = buildOf(record)[0]?.commit;
    if (record.kind === 'control' || commit === undefined || commits.has(commit) || signal.aborted) return record;
    const history = await readHistory(folderOfSystem(record.command), commit, wanted);
    // Another command may lead to the right repository.
    if (history !== null || record.command.includes('--system')) commits.add(commit);
    return history === null ? record : { ...record, history };
  };
  const tested = new Set(done.flatMap(({ kind, command }) => (kind === 'test' ? command : [])));
  request.show?.({ timeLimitMs: suite.timeLimitMs - spentMs });
  await performNight({
    ...bugTools(night, suite, request),
    // With an expired entry, hunts would go on avoiding its trigger.
    suite: { ...suite, known: unexpired(suite.known, night.startedAt) },
    done,
    nowMs,
    newSeed: () => randomInt(2 ** 31),
    pause: (delayMs) => sleep(delayMs, undefined, { signal }).catch(() => undefined),
    run: async (step) => {
      // The store of a worker ends with it, so its hunts start afresh.
      const memory = step.kind === 'test' && !isWorker() ? memoryFolder(store) : undefined;
      const waiting = waitingTests(step, suite, tested);
      request.show?.({ doing: stepText(step, suite), details: waiting });
      const onProgress = (parts: readonly string[]): void =>
        request.show?.({ details: parts.toSpliced(1, 0, ...waiting) });
      if (step.kind === 'test') tested.add(step.command);
      const ended = await runRecorded(night, { ...step, memory, onProgress }, (record) =>
        tellOwner({ kind: 'found', record }),
      );
      return withHistory(withLearnedFacts(ended, store));
    },
    record: (record) => {
      night.add(record);
      if (record.kind === 'work') return;
      tellOwner({ kind: 'ended', record });
      request.say(progressLine(record, suite.timeLimitMs - nowMs()));
    },
    signal,
  });
}

function bugTools(
  { files, place, signal, startedAt }: RunningNight,
  suite: Suite,
  { say, show, shrinksPlan, originOf }: NightRequest,
): Omit<BugTools, 'newSeed' | 'nowMs' | 'record' | 'signal'> {
  const { store, journal } = files;
  const testPath: BugTools['testPath'] = (bug) => {
    files.writeTests([bug]);
    return shownPath(files.testPath(bug));
  };
  const begin = (doing: string): void => {
    say(doing);
    show?.({ doing });
  };
  return {
    ...place,
    testPath,
    soFar: () => bugsOfNight({ suite, startedAt, ledger: files.earlier.ledger, records: journal.records() }),
    shrink: async (run, shrinking) => {
      begin(`shrinking the finding ${run.fingerprint}`);
      const onProgress = (details: readonly string[]): void => show?.({ details });
      const isDone = await shrinkFinding(run, { ...shrinking, store, signal, shrinksPlan, onProgress });
      const own = journal
        .records()
        .find(
          (one) => run.directory !== null && findingRecords(one).some(({ directory }) => directory === run.directory),
        );
      if (own === undefined) {
        const { test, ...named } = learnedFacts(run, store);
        return { isDone, learned: { ...signOf({ ...run, ...named }), ...(test && { test }) } };
      }
      if (own.id !== undefined) journal.add(withLearnedFacts(own, store));
      tellOwner({ kind: 'shrunk', record: own });
      return { isDone };
    },
    search: async (bug, timeLimitMs) => {
      begin(`searching the commit that brought the bug ${bug.id}`);
      let state = bug.search?.state ?? newSearch(badCommits(bug)[0] ?? '');
      // Not even an error of Ballotproof in a search may cost the night its verdict.
      state = await searchCommit({
        testPath: testPath(bug),
        bad: state.bad,
        successors: badCommits(bug),
        state,
        deadline: performance.now() + secondsWithin(timeLimitMs) * 1000,
        signal,
        originOf,
        onProgress: (sofar, line) => {
          state = sofar;
          say(oneLine(line));
        },
      }).catch((error: unknown) => ({ ...state, obstacle: errorLine(error) }));
      return { test: bug.test?.hash ?? '', state };
    },
  };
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
  const { suite, suitePath, records, doubts, before, after, isFirst } = isShard
    ? read()
    : await beforeNight(store, options.say, read);
  const started = new Date();
  using _ = NightFiles.claim(store);
  const files = NightFiles.create(store, storedSuite(suitePath), started);
  files.markAs({ ...wholeSuite, isMerged: true });
  // The store of the merge, or those of the shards, may have lost their earlier nights.
  const ledger = before.reduce(withBugsOf, files.earlier.ledger);
  const startedAt = started.toISOString();
  const summary = summaryOfFiles(files, { suite, records, doubts, ledger, ofShards: after, startedAt, isFirst });
  finishNight(files, summary, options.say);
  return summary;
}

/** Calls `prepare`. If it fails, the store records that the night did not start. @throws UsageError if a night runs there */
export async function beforeNight<Prepared>(
  store: string,
  say: NightRequest['say'],
  prepare: () => Prepared | Promise<Prepared>,
): Promise<Prepared> {
  NightFiles.refuseRunning(store);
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
export async function planNight(
  path: string,
  options: Omit<NightRequest, 'originOf'>,
): Promise<Pick<NightPlace, 'suite' | 'shard'>> {
  const shard = parseShard(options.shard ?? '1/1');
  const suite = readSuite(path);
  const { timeLimit } = options;
  const timeLimitMs = timeLimit === undefined ? suite.timeLimitMs : durationMs('--time-limit', timeLimit);
  const tests = testsOfShard(suite.tests, shard);
  await options.refuseWrongCommands(suite, tests);
  return { suite: { ...suite, tests, timeLimitMs }, shard };
}

/** The line for a command that has ended. */
export function progressLine(
  { kind, command, verdict, tookMs, isCutOff, lostTo, spoiledBy }: NightRecord,
  leftMs: number,
): string {
  const what = kind === 'test' ? '' : `${kind === 'control' ? 'canary' : kind}: `;
  const left = Math.max(0, Math.round(leftMs / 60_000));
  const cut = lostTo === undefined ? 'cut off after ' : `killed by ${lostTo} after `;
  const times = ` (${isCutOff === true ? cut : ''}${spoiledBy ? `${spoiledBy[0]}; ` : ''}${Math.round(tookMs / 1000)} s; ${left} min left)`;
  return `${oneLine(`${verdict.toUpperCase().padEnd(7)} ${what}${command}`, screenSize.columns - times.length)}${times}`;
}

function tellOwner(message: RecordMessage | Readonly<{ kind: 'stopped'; doubt: Reason }>): void {
  if (isWorker()) process.send?.(message);
}
