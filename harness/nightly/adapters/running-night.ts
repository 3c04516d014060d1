import { existsSync } from 'node:fs';
import { basename, join } from 'node:path';
import { counted, errorLine, lacksRoom, orElse, type Reason, ReservedRoom, StoreFull } from '#foundation';
import { storedDoubts } from '#harness/judge';
import { shardOfRecords } from '#upgrade';
import { bugShare } from '../bug-time.ts';
import { KeptRuns } from '../kept-runs.ts';
import type { JobPlace } from '../ledger/bug-jobs.ts';
import {
  findingRecords,
  type NightRecord,
  type NightSummary,
  type Shard,
  wholeSuite,
  withDirectories,
} from '../night.ts';
import { NightFiles } from '../night-files.ts';
import { endingWords } from '../night-words.ts';
import { oldNightsLine, pruneNights } from '../old-nights.ts';
import { testsOfShard } from '../shards.ts';
import { readSuite, type Suite, storedSuite } from '../suite.ts';
import { summaryOfFiles } from '../summary-of-files.ts';
import { timeOfName } from './night-names.ts';

/** `suite` has only the tests of `shard`. `signal` cancels the night. */
export type NightPlace = Readonly<{
  store: string;
  suite: Suite;
  shard: Shard;
  /** Workers cannot run test files (default: false). */
  isOnWorkers?: boolean;
  signal: AbortSignal;
  say: (line: string) => void;
}>;

/** `summary.json` is indented, and repeats the record of each finding. */
const summaryBytesPerJournalByte = 2;

/** A night that this process owns, on this machine or on workers. Each of its endings answers from the journal. */
export class RunningNight implements Disposable {
  readonly files: NightFiles;
  readonly startedAt: string;
  /** The records from before an interruption. */
  readonly before: readonly NightRecord[];
  /** What it can do for the open bugs. */
  readonly place: JobPlace;
  /** Aborts when the night has to end early. */
  readonly signal: AbortSignal;
  readonly #place: NightPlace;
  readonly #resources = new DisposableStack();
  readonly #room: ReservedRoom;
  readonly #kept: KeptRuns;
  readonly #stop = new AbortController();
  readonly #reported = new Set<string>();

  /** Continues the unfinished night of the suite in `path`, or begins one. The caller has claimed the store. */
  constructor(path: string, place: NightPlace) {
    const { store, shard, signal, say } = place;
    const resources = this.#resources;
    const now = new Date();
    const text = storedSuite(path);
    const last = NightFiles.unfinished(store, shard);
    const isContinued = last !== null && last.suiteText === text && isOfShard(last, place);
    if (last !== null && !isContinued) close(last, place);
    this.files = isContinued ? last : NightFiles.create(store, text, now);
    this.files.markAs(shard);
    this.#place = place;
    this.#room = resources.use(new ReservedRoom(this.files.directory));
    this.startedAt = now.toISOString();
    this.before = this.files.journal.records();
    const { ledger, damaged } = this.files.earlier;
    this.place = {
      hasTests: place.isOnWorkers !== true && this.files.writeTests(ledger.bugs),
      shareMs: place.suite.timeLimitMs * bugShare,
      hasRun: (directory) => existsSync(join(store, directory)),
    };
    for (const sentence of damaged) say(sentence);
    this.signal = this.#stop.signal;
    if (this.before.length > 0)
      say(`continuing the nightly run: ${this.done.filter(({ kind }) => kind !== 'work').length} commands are done`);
    for (const record of unansweredBefore(this.files)) this.files.journal.add(record);
    this.#kept = new KeptRuns(store, place.suite.keepBytes, say);
    this.#kept.add(this.before);
    const earlier = NightFiles.all(store).filter(({ directory }) => directory !== this.files.directory);
    const advice = orElse(() => oldNightsLine(store, earlier, place.suite.keepBytes), null);
    if (advice !== null) say(advice);
    const cancel = (): void => {
      this.stop(endingWords.cancelled);
      this.#report();
    };
    if (signal.aborted) cancel();
    signal.addEventListener('abort', cancel);
    resources.defer(() => signal.removeEventListener('abort', cancel));
  }

  /** The commands that have ended before an interruption. Those that it cut off get their time again. */
  get done(): readonly NightRecord[] {
    return this.before.filter(({ isCutOff }) => isCutOff !== true);
  }

  /** Stores a record, and applies `keep`. Call it before the record is announced. */
  add(record: NightRecord): void {
    this.files.journal.add(record);
    this.#kept.add([record]);
    this.#room.growTo(this.files.journal.sizeBytes * summaryBytesPerJournalByte);
    this.notice(record);
  }

  /** Writes the reports if a record of the journal has a finding that they lack, because a killed night can write none. */
  notice(record: NightRecord): void {
    if (record.kind === 'control' || record.fingerprint === null) return;
    const { size } = this.#reported;
    for (const { fingerprint, standing } of findingRecords(record)) this.#reported.add(`${fingerprint} ${standing}`);
    if (this.#reported.size > size) this.#report();
  }

  /** Ends the night early. The first reason counts. */
  stop(doubt: Reason): void {
    this.#stop.abort(doubt);
  }

  /** Ends the night early because of an error. */
  fail(error: unknown): void {
    this.#place.say(errorLine(error));
    const isFull = error instanceof StoreFull || lacksRoom(error);
    const sentence = `${endingWords.error.sentence}: ${errorLine(error).replace(/\.$/, '')}`;
    this.stop(isFull ? endingWords.fullDisk : { ...endingWords.error, sentence });
  }

  /** Writes the reports, and returns the answer even if it could not. `doubts`: further reasons why it is not green. */
  finish(doubts: readonly Reason[] = []): NightSummary {
    const summary = this.#summary(this.signal.aborted ? (this.signal.reason as Reason) : null, doubts);
    finishNight(this.files, summary, this.#place.say);
    return summary;
  }

  [Symbol.dispose](): void {
    this.#resources.dispose();
  }

  #report(): void {
    try {
      this.files.writeReports({ ...this.#summary(endingWords.unfinished), isUnanswered: true }, { usesReserve: false });
    } catch (error) {
      this.fail(error);
    }
  }

  #summary(stoppedBy: Reason | null, doubts: readonly Reason[] = []): NightSummary {
    return summaryOfFiles(this.files, {
      suite: this.#place.suite,
      startedAt: this.startedAt,
      place: this.place,
      resumedAt: this.before.length,
      doubts: stoppedBy === null ? doubts : [stoppedBy, ...doubts],
      isUnfinished: stoppedBy !== null,
    });
  }
}

/** Writes the reports. Old nights are pruned only if they were written, because then no later night needs them. */
export function finishNight(files: NightFiles, summary: NightSummary, say: NightPlace['say']): void {
  if (!files.finish(summary)) return say(`some reports could not be written to ${files.directory}`);
  const pruned = orElse(() => pruneNights(files, new Date(), say), 0);
  if (pruned === 0) return;
  say(`removed ${counted(pruned, 'old nightly run')}; their failing runs stay`);
  files.finish(summary); // the index still lists them
}

/** The findings of a killed night that could not be continued. They count in the next one, because a rare bug may pass its second try. */
function unansweredBefore({ earlier: { unanswered }, store }: NightFiles): readonly NightRecord[] {
  const open = unanswered.filter(({ state }) => state !== 'known');
  return open.map(
    ({
      fingerprint,
      first: { lostTo: _lostTo, expects: _expects, retests: _retests, history: _history, ...first },
    }) => ({
      ...withDirectories(first, (run) => (existsSync(join(store, run)) ? run : null)),
      id: `unanswered ${fingerprint}`,
      kind: 'regression',
      verdict: 'invalid',
      isCutOff: true,
      tookMs: 0,
    }),
  );
}

function isOfShard(last: NightFiles, { shard, suite }: NightPlace): boolean {
  const own = last.shard ?? shardOfRecords(last.journal.records(), shard, suite.tests);
  return own?.part === shard.part && own.parts === shard.parts;
}

/** Gives a night that cannot be continued its answer, so that the next one tries its findings again. */
function close(files: NightFiles, { suite: { known }, say }: NightPlace): void {
  // The test files that its suite names may be gone.
  const suite = orElse(() => readSuite(files.suitePath), null) ?? { known, controls: [], tests: [] };
  const summary = summaryOfFiles(files, {
    suite: { ...suite, tests: testsOfShard(suite.tests, files.shard ?? wholeSuite) },
    startedAt: files.summary?.startedAt ?? (timeOfName(basename(files.directory)) ?? new Date()).toISOString(),
    doubts: files.summary?.doubts ? storedDoubts(files.summary) : [endingWords.unfinished],
    isUnfinished: true,
  });
  using _ = new ReservedRoom(files.directory);
  files.finish({ ...summary, isUnanswered: files.summary === null || files.summary.isUnanswered === true });
  const found = counted(summary.findings.length, 'finding');
  say(`the unfinished nightly run in ${files.directory} has another suite or shard; it leaves ${found} to try again`);
}
