import type { ReasonId } from '#foundation';
import type { Finding } from '#harness/judge';
import type { Headline, HeldPromises, ProvenTest } from '#harness/search';
import type { KnownBug } from '#interfaces';
import type { BugSearch, Ledger } from './ledger/bug.ts';
import type { CommandOutcome } from './subcommand/run-command.ts';

/** One command of a night and how it ended: a line of `night.jsonl`. */
export type NightRecord = Omit<CommandOutcome, 'moreFindings'> &
  Learned &
  Readonly<{
    moreFindings?: readonly (Finding & Learned)[];
    /** A later line with the same id replaces this one (default: none does). */
    id?: string;
    /** `work` is no test, and has only the fields `work` and `tookMs` to tell. A summary keeps such records apart. */
    kind: 'test' | 'control' | 'regression' | 'work';
    command: string;
    seed: number;
    /** For a regression: its fingerprint from an earlier night. */
    expects?: string;
    /** For a regression that runs the test file of a bug: the `hash` of that test. */
    retests?: string;
    /** Whether it repeats a command that reached no verdict. */
    isRepetition?: boolean;
    /** The number of records from before the last interruption of its night, during which the build may have changed (default: 0). */
    resumedAt?: number;
    /** The commit or the version of Ballotproof, which is that of the built-in node (default: not known). */
    ownCommit?: string;
    /** Only the first record with a commit has it (default: Git has told nothing). */
    history?: History;
    /** Whether a pod has sent it. Then this machine runs neither its plan nor its `reproduce` unasked (default: false). */
    isFromWorker?: boolean;
    work?: BugWork;
  }>;

/** Of the commits that the ledger names, those that a tested commit is known to have or to lack. `declares`: the fixes that its messages declare, the latest first. */
export type History = Readonly<{
  commit: string;
  has: readonly string[];
  lacks: readonly string[];
  /** Those that it lacks because they descend from it (default: none). */
  precedes?: readonly string[];
  /** Whether the clone is shallow, so that it lacks no commit for sure (default: false). */
  isShallow?: true;
  declares: readonly Readonly<{ bug: string; commit: string }>[];
  /** The same for ids that the ledger lacked. They may be reverted, so they fix nothing, but a sighting refutes them (default: none). */
  unchecked?: History['declares'];
}>;

/** A turn of a bug. `run` null: it only had to show whether a failure is another bug. `learned`: about a run of an earlier night. */
export type BugWork = Readonly<{ bug: string }> &
  Readonly<
    | { job: 'search'; search: BugSearch }
    | {
        job: 'explain';
        run: ShrunkRun | null;
        isFirst: boolean;
        isDone: boolean;
        learned?: Pick<Learned, 'test'> & Readonly<{ fingerprint: string; isExplained: boolean }>;
      }
  >;

/** What experiments need to know about a failure. */
export type ShrunkRun = Pick<
  NightRecord,
  'command' | 'directory' | 'sentence' | 'fingerprint' | 'names' | 'isExplained' | 'isFromWorker'
>;

/** What the night adds to a finding of a command. `bug`: its id in the ledger; only a summary has it. `isShrunk`: the file has explained steps. */
type Learned = Readonly<{ bug?: string; test?: ProvenTest & Readonly<{ hash: string; isShrunk?: boolean }> }>;

export function hasFinding({ kind, verdict, standing }: NightRecord): boolean {
  return kind !== 'control' && (verdict === 'invalid' || standing !== undefined);
}

export function hasVerdict({ verdict, isCutOff }: NightRecord): boolean {
  return isCutOff !== true && (verdict === 'valid' || verdict === 'invalid');
}

/** Whether trouble of the runner has kept it from a verdict. A finding counts in spite of that. */
export function isSpoiled(record: NightRecord): boolean {
  return record.spoiledBy !== undefined && !hasVerdict(record) && record.fingerprint === null;
}

/** A hunt and a retest make many runs. */
export function runCount(records: readonly NightRecord[]): number {
  const runsOf = ({ shown, spoiledBy = [] }: NightRecord): number =>
    Math.max(
      1,
      spoiledBy.length,
      Object.values(shown?.evidence.runs ?? {}).reduce((sum: number, runs) => sum + Number(runs), 0),
    );
  return records.reduce((sum, record) => sum + runsOf(record), 0);
}

/** Of several sightings, the one that needs most attention stands for all. */
export function urgency({ standing = 'known' }: NightRecord): number {
  return ['baseline', 'known', 'undecided', 'new'].indexOf(standing);
}

/** The record with further fields in each of its findings. */
export function withEachFinding(
  record: NightRecord,
  fieldsOf: (
    finding: NightRecord,
  ) => Partial<Learned & Pick<Finding, 'fingerprint' | 'names' | 'isExplained' | 'fails' | 'standing' | 'entry'>>,
): NightRecord {
  const [main, ...more] = findingRecords(record).map(fieldsOf);
  const moreFindings = record.moreFindings?.map((finding, at) => ({ ...finding, ...more[at] }));
  return { ...record, ...main, ...(moreFindings && { moreFindings }) };
}

/** A record for each finding of a command. */
export function findingRecords({ moreFindings = [], ...record }: NightRecord): readonly NightRecord[] {
  const {
    evidence: _evidence,
    reasonId: _reasonId,
    entry: _entry,
    isExplained: _isExplained,
    isWrongData: _isWrongData,
    fails: _fails,
    test: _test,
    bug: _bug,
    ...shared
  } = record;
  return [record, ...moreFindings.map((finding) => ({ ...shared, ...finding, tookMs: 0 }))];
}

/** A record for each finding of the tests. A canary has none. */
export function findingsIn(records: readonly NightRecord[]): readonly NightRecord[] {
  return records.filter(hasFinding).flatMap(findingRecords);
}

/** Whether a control has failed in a way that would make a night red. Its own command has sorted most findings, and `known` sorts the rest. */
export function isDetected(control: NightRecord, known: readonly Pick<KnownBug, 'fingerprint'>[] = []): boolean {
  const isNew = ({ standing, evidence, fingerprint, names }: NightRecord): boolean =>
    (standing ?? 'new') === 'new' &&
    (evidence !== undefined ||
      !known.some((entry) => [fingerprint, ...(names?.aliases ?? [])].includes(entry.fingerprint)));
  return control.verdict === 'invalid' && findingRecords(control).some(isNew);
}

/** All records with the same fingerprint. */
export type NightlyFailure = Readonly<{
  fingerprint: string;
  sentence: string;
  times: number;
  /**
   * `new`: its bug was not seen in any earlier night; `back`: its bug had been fixed; `again`: its bug was still open; `known`:
   * listed, or also on the baseline of its hunt; `expired`: listed for too long; `undecided`: it may or may not be a known one.
   */
  state: 'new' | 'back' | 'again' | 'known' | 'expired' | 'undecided';
  ticket: string | null;
  first: NightRecord;
  /** The command that repeats the smallest scenario with the same violation; null: none was found. */
  shrunk: string | null;
  /** What experiments have shown, as lines; absent: none were made. */
  explanation?: readonly string[];
}>;

/** The content of a night's `summary.json`. Without a ledger, as in a night that did not start, the next night takes its records. */
export type NightSummary = Partial<Ledger> &
  Readonly<{
    version: 1;
    startedAt: string;
    tookMs: number;
    /** `unknown`: a test has shown too little, or a finding is undecided. */
    verdict: keyof typeof nightVerdicts;
    /** Why it is `unknown`, or what a green night has not tested, as a part of a sentence (default: nothing). */
    limit?: string;
    /** The parts of `limit`, if there is one. */
    limitParts?: Headline;
    /** The promises that have held in each system that makes them (default: none). */
    promises?: HeldPromises;
    /** Tests that were flaky, stayed unknown or did not run for lack of time, in sentences (default: none). */
    notes?: readonly string[];
    /** The same tests as data (default: none). */
    limits?: readonly TestLimit[];
    /** One for each entry of `known` that covers more than one bug could, with the entries to write instead (default: none). */
    warnings?: readonly WideEntry[];
    /** Default: the whole suite. */
    shard?: Shard;
    /** Why the night itself cannot be green, such as a cancellation, as parts of sentences (default: none). */
    doubts?: readonly string[];
    /** Their ids, in the same order. */
    doubtIds?: readonly ReasonId[];
    /** Why it is `unknown`. */
    reasonId?: ReasonId | undefined;
    /** Whether it has not reached its end, so that its command continues it (default: false). */
    isUnfinished?: boolean;
    /** Whether it has given no answer, because it still runs or was killed (default: false). */
    isUnanswered?: boolean;
    /** Whether its store had no earlier night, so that it began with an empty ledger (default: false). */
    isFirst?: boolean;
    /** The records of its explanations and searches (default: none). */
    work?: readonly NightRecord[];
    /** The files of earlier nights that could not be read, in sentences (default: none). */
    damaged?: readonly string[];
    /** The findings of open bugs that this night has not tried again. The next one does (default: none). */
    untried?: readonly NightlyFailure[];
    /** The reasons why the night failed. */
    reasons: readonly string[];
    findings: readonly NightlyFailure[];
    /** The fingerprints of the bugs that this night has shown to be fixed. */
    gone: readonly string[];
    records: readonly NightRecord[];
  }>;

/** A test that has shown less than it should. `why` null: its kind says it all. */
export type TestLimit = Readonly<{ command: string; kind: 'not-run' | 'not-proved' | 'flaky'; why: string | null }>;

/** An entry of `known`, and the findings that it has covered, with their own fingerprints. */
export type WideEntry = Readonly<{
  fingerprint: string;
  covered: readonly Pick<NightlyFailure, 'fingerprint' | 'sentence'>[];
}>;

/** One of several machines that share a night. `part` counts from 1. */
export type Shard = Readonly<{ part: number; parts: number }>;

/** The shard of a night that has all tests. */
export const wholeSuite: Shard = { part: 1, parts: 1 };

/** The verdicts of a night, each mapped to the run verdict with the same exit status. */
export const nightVerdicts = {
  green: { kind: 'valid', sentence: 'nothing needs attention' },
  red: { kind: 'invalid', sentence: 'this needs attention' },
  unknown: {
    kind: 'unknown',
    sentence: 'a test reached no verdict; give the nightly run more time or a quieter machine',
  },
} as const;

/** The record with other paths for its runs; null: that run is not here. */
export function withDirectories(record: NightRecord, pathOf: (directory: string) => string | null): NightRecord {
  const moved = <Found extends Pick<NightRecord, 'directory'>>(found: Found): Found => ({
    ...found,
    directory: found.directory === null ? null : pathOf(found.directory),
  });
  return {
    ...moved(record),
    ...(record.morePassed !== undefined && { morePassed: record.morePassed.flatMap((run) => pathOf(run) ?? []) }),
    ...(record.moreFindings !== undefined && { moreFindings: record.moreFindings.map(moved) }),
  };
}
