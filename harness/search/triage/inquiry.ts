/** What the runs of two builds have shown about one failure of the tested build. Plain data, from which `newOrOld` decides. */
import type { Onset } from './onset.ts';

export type BuildName = 'now' | 'baseline';

/** How one run has ended, as far as it concerns that failure. `history`: as in `Observed`. */
export type Outcome = Ending & Readonly<{ history?: string | undefined }>;

type Ending =
  /** `isExact` false: it has another face of the same harm, such as another sort of wrong data. */
  | Readonly<{ is: 'fails'; onset: Onset; isExact: boolean }>
  /** `trace` is equal for runs in which the nodes did the very same. Null: the nodes were real. */
  | Readonly<{ is: 'passes'; trace: string | null }>
  /** It could not have shown the failure. */
  | Readonly<{ is: 'void'; why: string }>;

/** The runs of one plan. The nth run of each build has the same seed. */
export type Series = Readonly<{
  /**
   * - `fresh`: some or all steps of the failing run, in a fresh cluster.
   * - `explained`: the steps that an explanation has left.
   * - `struck`: the steps of the failing run, with its last fault where the builds differ with each seed.
   * - `calm`: no faults. Only the tested build runs it.
   */
  sort: 'fresh' | 'explained' | 'struck' | 'calm';
  /** Whether it has so few steps that a baseline which fails as often has the same bug. */
  mayExcuse: boolean;
  /** About what one run costs, in any unit. */
  cost: number;
  now: readonly Outcome[];
  baseline: readonly Outcome[];
}>;

export type Inquiry = Readonly<{
  /** Whose files the baseline runs: its `own`, `equal` copies of the tested ones, or for all that is known the `tested` ones. */
  files: 'own' | 'equal' | 'tested';
  /** Whether the symptom points to one place in the program, as a crash does and a lost write does not. */
  hasPlace: boolean;
  /** Whether it is no violation, but the reason why a run is `unknown` (default: false). */
  isDoubt?: boolean;
  /** Whether it is that the cluster does not go on (default: false). */
  isStuck?: boolean;
  /** Whether the twin has become another run only through its timing, as after a new log line (default: false). */
  isShifted?: boolean;
  /** Of the failing run. */
  onset: Onset;
  /** How the baseline has this symptom with the same plan and seed. Null: it does not. */
  twin: Readonly<{
    onset: Onset;
    /** Whether both runs have taken the same course until then. */
    isSameRun: boolean;
    /** Whether both failures are about the same operations of the clients. */
    hasSameOperations: boolean;
  }> | null;
  /** Whether both builds make the same system calls with that plan and seed, until the tested one crashes and the baseline goes on. */
  partsAtCrash: boolean;
  /** Whether the baseline has had this very symptom in any run, also in an earlier hunt. */
  isOnBaseline: boolean;
  /** Whether it has had it just after the same kind of fault. */
  isOnBaselineAfterFault: boolean;
  /** Whether it has had it without any fault. */
  isOnCalmBaseline: boolean;
  /** Whether the failing run is the explanation of an old failure. Only its trigger can be new then. */
  isOfOldFailure: boolean;
  series: readonly Series[];
  /** Whether experiments can still add a series with only the needed steps. */
  canExplain: boolean;
  /**
   * - `usual`: the hunt waits, so a failure that does not come again is left open.
   * - `short`: old bugs have used up their share, or this one has been compared before.
   * - `spare`: the hunt has nothing else to do.
   * - `over`: no further run can be made.
   */
  time: 'usual' | 'short' | 'spare' | 'over';
}>;

/** The next run of one build in a series, or the experiments that explain the failure. */
export type Request = Readonly<{ is: 'run'; build: BuildName; series: number }> | Readonly<{ is: 'explain' }>;

/** What a hunt says if the `files` are the tested ones. */
export const sameFilesText =
  'the baseline was not seen to run a build of its own, so no bug counts as pre-existing; let its command name the files of the earlier build';
