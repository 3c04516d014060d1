/** The one identity of a failure. Hunts, nights, `replay`, `shrink` and `retest` all compare violations, and never their sentences. */
import type { ReasonId } from '#foundation';
import type { NamedVerdict } from '#interfaces';
import type { BuildDifference } from '../build-difference.ts';
import type { ViolationFamily } from '../rules.ts';

/** A sentence. If it tells of an exit with `frames`, then `whole` is that part of it, and `brief` says the same without them. */
export type Told = Readonly<{
  sentence: string;
  exitWords?: Readonly<Record<'whole' | 'brief' | 'frames', string>> | undefined;
}>;

/** One thing that went wrong in a run. A run has a list of them, which `results.json` stores as `symptoms`. Plain data. */
export type Violation = Readonly<{
  /**
   * It is equal in runs that show the same anomaly, or crash at the same place. It has no node, number or line, so a rebuild keeps it.
   * Fingerprints are made from it, so its words must not follow a change of the report.
   */
  kind: string;
  /** Other kinds by which suites and stored runs may name it (default: none). */
  aliases?: readonly string[];
  /** The kinds without any error that earlier releases gave it. Other crashes had them too, so they name nothing (default: none). */
  lapsedKinds?: readonly string[];
  /** Whether too little was recorded to trust its kind. Then any violation with its `check` counts as the same (default: false). */
  isRough?: boolean;
  family: ViolationFamily;
  sentence: string;
  exitWords?: Told['exitWords'];
  /** Its `failedCheck`, as if it were the only violation. */
  check: string;
  /** The functions or the message that point to one place in the program. Null: there are none. */
  place: string | null;
  /** The time from which the run shows it; null: only its end does. */
  atMs: number | null;
  /** The node that has failed. Absent: it is not about a single node. */
  node?: string;
  /** The indexes in the history at which its operations begin (default: none). */
  operations?: readonly number[];
  claim?: NamedVerdict['verdict']['claim'];
  /** The sorts of the faults that came before it, as `triggerSorts` names them, and `race` if its run held threads. Absent: they are not known. */
  after?: readonly string[];
  /** The error of each clock that was wrong at its time, or else before it, such as `240 ms behind`. Absent: none was. */
  wrongClocks?: Readonly<{ errors: Readonly<Record<string, string>>; isBefore: boolean }> | undefined;
  /** Whether a node has ended by itself while it started again (default: false). */
  isAtStart?: boolean;
  /** Whether the test of recovery has found that the cluster cannot rely on a node (default: false). */
  isOfRecoveryTest?: boolean;
  /** Whether it is a message of a check that the user wrote. Each is a rule of its own, so no other violation excuses it (default: false). */
  isCustom?: boolean;
  /** The triage of a command adds it, so no run stores it. Absent: nobody has asked for it, and the violation counts as new. */
  standing?: Standing;
  /** The sorts of faults that a violation on real nodes needs, if the triage has found them in the simulator. */
  needs?: readonly string[];
}>;

/** Whether a violation needs attention. `known`: a suite lists it. `baseline`: the baseline has it too. Plain data. */
export type Standing = Readonly<{
  is: 'new' | 'undecided' | 'known' | 'baseline';
  /** The entry of the suite that covers it. */
  knownAs?: string;
  /** What runs have shown about that, as a part of a sentence. Absent: none were needed. */
  evidence?: string;
  /** Why it is undecided (default: `undecidedFinding`). */
  reasonId?: ReasonId | undefined;
  /** The first one between its run and that of the baseline, before the violation. Absent: the two were not compared. */
  difference?: Exclude<BuildDifference, { kind: 'unknown' }>;
}>;
