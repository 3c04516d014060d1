import { existsSync } from 'node:fs';
import { basename, join } from 'node:path';
import {
  counted,
  errorLine,
  lacksRoom,
  orElse,
  type Reason,
  ReservedRoom,
  StoreFull,
  shownPath,
  textIn,
} from '#foundation';
import { storedDoubts } from '#harness/judge';
import { shardOfRecords } from '#upgrade';
import { KeptRuns } from '../kept-runs.ts';
import type { Bug } from '../ledger/bug.ts';
import { type Retry, retriesOf } from '../ledger/retries.ts';
import {
  findingRecords,
  type NightRecord,
  type NightSummary,
  type Shard,
  wholeSuite,
  withDirectories,
} from '../night.ts';
import { NightFiles } from '../night-files.ts';
import { unexpired } from '../night-findings.ts';
import { endingWords } from '../night-words.ts';
import { oldNightsLine } from '../old-nights.ts';
import { testsOfShard } from '../shards.ts';
import { readSuite, type Suite } from '../suite.ts';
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
  /** How the open bugs are tried again. */
  readonly retries: readonly Retry[];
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
    const text = textIn(path);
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
    const testPath = (bug: Bug): string => shownPath(this.files.testPath(bug));
    const hasTests = place.isOnWorkers !== true && this.files.writeTests(ledger.bugs);
    const known = unexpired(place.suite.known, this.startedAt);
    this.retries = retriesOf(ledger.bugs, { ...place.suite, known }, hasTests ? testPath : null);
    for (const sentence of damaged) say(sentence);
    this.signal = this.#stop.signal;
    if (this.before.length > 0) say(`continuing the nightly run: ${this.done.length} commands are done`);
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
    if (!this.files.finish(summary)) this.#place.say(`some reports could not be written to ${this.files.directory}`);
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
      retries: this.retries,
      resumedAt: this.before.length,
      doubts: stoppedBy === null ? doubts : [stoppedBy, ...doubts],
      isUnfinished: stoppedBy !== null,
    });
  }
}

/** The findings of a killed night that could not be continued. They count in the next one, because a rare bug may pass its second try. */
function unansweredBefore({ earlier: { unanswered }, store }: NightFiles): readonly NightRecord[] {
  const open = unanswered.filter(({ state }) => state !== 'known');
  return open.map(({ fingerprint, first: { lostTo: _lostTo, expects: _expects, retests: _retests, ...first } }) => ({
    ...withDirectories(first, (run) => (existsSync(join(store, run)) ? run : null)),
    id: `unanswered ${fingerprint}`,
    kind: 'regression',
    verdict: 'invalid',
    isCutOff: true,
    tookMs: 0,
  }));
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
