import type { SystemVersion } from '#interfaces';
import type { NightRecord } from '../night.ts';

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
  /** `new` and `back` (it had been fixed) hold for one night, and then become `open`. */
  state: 'new' | 'back' | 'open' | 'fixed';
  /** Whether an entry of `known` or the baseline of its hunt excused it in this night. */
  isKnown: boolean;
  /** Whether experiments could not tell it from such a bug (default: false). */
  mayBeKnown?: boolean;
  first: Moment;
  last: Moment;
  fixed?: Moment & Readonly<{ by: 'test' | 'runs' }>;
  /** Its latest sighting, other than by its test file. */
  sighting: NightRecord;
  /** Whether a night has tried it again since it last showed. */
  isRetried: boolean;
  /** The builds that are known to have it, the latest first. */
  builds: readonly SystemVersion[];
  /** Whether its tests ran on one of these builds in this night. Null: they did not run. */
  isSameBuild: boolean | null;
  tallies: readonly Tally[];
  /** Its sightings in each of the last nights, the oldest first. */
  trend: readonly number[];
  test: BugTest | null;
}>;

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

/** `result`: in this night; null: it did not run. `nights`: those in which it has failed. Its rate includes their runs. */
export type BugTest = NonNullable<NightRecord['test']> &
  Readonly<{ nights: number; result: 'fails' | 'passes' | 'unknown' | null }>;

export function isOpen({ state }: Pick<Bug, 'state'>): boolean {
  return state !== 'fixed';
}

/** Whether it has shown in the latest night. */
export function isSeen({ trend }: Pick<Bug, 'trend'>): boolean {
  return (trend.at(-1) ?? 0) > 0;
}

/** The fingerprint that its findings had. That of a known one is the entry that covers it. */
export function reportedFingerprint({ sighting, fingerprint }: Bug): string {
  return (sighting.standing === 'known' && sighting.fingerprint) || fingerprint;
}
