import type { SystemVersion } from '#interfaces';
import type { CommitSearch } from '../commit-search/commit-search.ts';
import type { NightRecord, ShrunkRun } from '../night.ts';

/** All bugs that nightly runs have seen. Each `summary.json` has these two fields, as they were at the end of its night. */
export type Ledger = Readonly<{
  bugs: readonly Bug[];
  /** The passed runs of each test, in all nights. */
  passedRuns: Readonly<Record<string, number>>;
}>;

export const emptyLedger: Ledger = { bugs: [], passedRuns: {} };

export type Bug = Readonly<{
  id: string;
  /** Its symptom and its trigger. Without `isExplained`, the trigger is any fault that came before the latest sighting. */
  fingerprint: string;
  isExplained: boolean;
  /** On the build of the latest night. `new` and `back` (that build has a fix) hold for one night, and then become `open`. */
  state: 'new' | 'back' | 'open' | 'fixed';
  /** Whether an entry of `known` or the baseline of its hunt excused it in this night. */
  isKnown: boolean;
  /** Whether experiments could not tell it from such a bug (default: false). */
  mayBeKnown?: boolean;
  first: Moment;
  last: Moment;
  /** The commit on which it first showed, or came back. */
  since: string | null;
  /** The night since which it counts as fixed, and the commit of that fix. */
  fixed?: Moment & Pick<Fix, 'by' | 'passes'>;
  /** The fixes that runs have shown, the latest first. Each branch may have its own. */
  fixes: readonly Fix[];
  /** The commit of this build whose message declares a fix that runs have not confirmed yet. */
  declared: string | null;
  /** The commits that have declared a fix, and have shown the bug all the same. */
  refuted: readonly string[];
  /** Where its latest passes were counted. */
  passedOn: Branch | null;
  /** Its latest sighting, other than by its test file. */
  sighting: NightRecord;
  /** Whether a night has tried it again since it last showed. */
  isRetried: boolean;
  /** The builds that are known to have it, the latest first. */
  builds: readonly SystemVersion[];
  /** Whether this night has tested one of them. */
  isAffected: boolean;
  /** Whether it has tested the programs of one of them, perhaps after a commit. Null: it has not tested its system. */
  isSameBuild: boolean | null;
  tallies: readonly Tally[];
  /** Its sightings in each of the last nights, the oldest first. */
  trend: readonly number[];
  test: BugTest | null;
  /** The run that is being explained, and the turns that it has had. Null: it has had none. */
  explanation: Readonly<{ run: ShrunkRun; turns: number; isDone: boolean }> | null;
  search: BugSearch | null;
  /** The time that each kind of work has lately taken. Each night halves it. */
  spentMs: Readonly<Partial<Record<'retest' | 'explain' | 'search', number>>>;
}>;

/**
 * The builds for which passes on a commit hold: those that have it, and none of the commits `without`. These have shown the bug, and that
 * commit lacks them, so it may be older than the bug. `isOlder`: one of them descends from it. Any commit between the two may have brought the
 * bug, so the passes hold for no other commit (default: false).
 */
export type Branch = Pick<Moment, 'commit'> & Readonly<{ without: readonly string[]; isOlder?: true }>;

/** `builds`: those on which the last of the `passes` were made. */
export type Fix = Branch & Readonly<{ by: 'test' | 'runs'; passes: number; builds: readonly SystemVersion[] }>;

/** The search for the commit that brought a bug. `test`: the hash of its test file. */
export type BugSearch = Readonly<{ test: string; state: CommitSearch }>;

/** `at`: the start of a night. `commit` null: Git did not know the system. */
export type Moment = Readonly<{ at: string; commit: string | null }>;

/** The runs of one test that has shown the bug. Only runs with new seeds count, because a repeated seed is likelier to fail. */
export type Tally = Readonly<{
  command: string;
  hits: number;
  /** The runs that passed before the first hit, in all nights and in the night of that hit. */
  before: number;
  beforeThatNight: number;
  /** The runs after the first hit, on builds that are known to have the bug. */
  runs: number;
  /** The runs that have passed since then, on other builds. */
  passes: number;
}>;

/**
 * `nights`: those in which it has failed. Its rate includes its runs on builds with the bug, and `passes` are those on other builds.
 * `result`: in this night; `misses`: it has passed on a build with the bug; null: it did not run.
 */
export type BugTest = NonNullable<NightRecord['test']> &
  Readonly<{ nights: number; passes: number; result: 'fails' | 'passes' | 'misses' | 'unknown' | null }>;

export function isOpen({ state }: Pick<Bug, 'state'>): boolean {
  return state !== 'fixed';
}

/** Whether it is open, and neither suppressed nor declared fixed. No night with such a bug is green. */
export function isUnsettled(bug: Pick<Bug, 'state' | 'isKnown' | 'declared'>): boolean {
  return isOpen(bug) && !bug.isKnown && bug.declared === null;
}

/** Whether it has shown in the latest night. */
export function isSeen({ trend }: Pick<Bug, 'trend'>): boolean {
  return (trend.at(-1) ?? 0) > 0;
}

/** The fingerprint that its findings had. That of a known one is the entry that covers it. */
export function reportedFingerprint({ sighting, fingerprint }: Bug): string {
  return (sighting.standing === 'known' && sighting.fingerprint) || fingerprint;
}
