import type { Delivery } from '#checker';
import type {
  AppendOptions,
  AskedPaths,
  Capability,
  ClockBounds,
  HuntOffer,
  KnownBug,
  PromisedTimes,
  QuorumFamily,
  QuorumSystem,
  Role,
  RunningCode,
  System,
  SystemProfile,
} from '#interfaces';
import type { ChangeTarget, FaultNames } from '#nemesis';
import type { NewProgram, ProgramAnswer } from '#simulator';
import type { Preset } from './presets.ts';
import type { RunRequest } from './run-options.ts';
import type { RunPlan } from './run-plan.ts';

/** The options of a run as they were given: those of `runOptions`, and those of its system. */
export type AskedRun = RunRequest & Readonly<{ seed: string }>;

/** An option of `run` as its help shows it. `default`: only shown. `isRepeated`: its value is a list. */
export type OptionHelp = Readonly<{
  group: string;
  flag: string;
  help: string;
  default?: string;
  /** Describes a default that is no fixed value. */
  defaultText?: string;
  isRepeated?: true;
}>;

/** A system that can be tested: the built-in node, a bundled definition or a file. `Own`: the fields that it adds to a plan. */
export type TestedSystem<Asked = object, Own extends object = object> = Readonly<{
  name: string;
  /** The options of `run` that only this kind of system takes, by their names in camel case. */
  options: Readonly<Record<string, OptionHelp>>;
  /** Presets that it adds to the bundled ones. */
  presets: readonly Preset[];
  /** The preset of a run that names none (default: `register`). */
  usualPreset?: string;
  /** What it offers to `hunt` (default: nothing). */
  hunt?: HuntOffer;
  /** The bugs that its definition lists (default: none). */
  known?: readonly KnownBug[];
  /** Whether it has a way to run in `environment`. */
  runsIn(environment: string): boolean;
  /** Its part of a plan. Starts nothing. @throws UsageError for an invalid option */
  plan(given: RunRequest & Partial<Asked> & Readonly<{ environment: string }>, preset: string): SystemPlan<Own>;
  /** Its nodes and clients for one run. @throws UsageError */
  open(plan: RunPlan & Own): PlannedTest;
}>;

/** A plan, and the system that it tests. */
export type PlannedTest = Readonly<{
  plan: RunPlan;
  system: System;
  profile: SystemProfile;
  simulation?: SimulationOptions;
}>;

/** How one simulation of a plan differs from a new run of it. */
export type SimulationOptions = Readonly<{
  /** The directory of the stored run from which the plan comes; absent: the plan is new. */
  repeats?: string;
  /** Present if the run has the programs and search paths of that stored run: the copies of those files that have changed since, by path. */
  earlierFiles?: Readonly<Record<string, string>>;
  /** Called at the end of a simulation, also if it has failed. */
  onPaths?(
    paths: AskedPaths & Readonly<{ readByNodes?: readonly string[]; code?: Pick<RunningCode, 'started' | 'loaded'> }>,
  ): void;
  /** Whether the images and the times of files come from today's sources, and not from that stored run (default: false). */
  hasNewImages?: boolean;
  /** The name of the file in which a simulated run leaves its packets; absent: it keeps none. */
  capture?: string;
  /**
   * Whether a simulated run of a definition leaves a list of the places that it has reached, for `readPlaces` (default: false). `calls` leaves
   * out the entries of functions, which cost the most time. An object is as in `SimulationRequest`.
   */
  listsPlaces?:
    | boolean
    | 'calls'
    | Readonly<{ entries: 'all' | readonly string[] } | { hasFunctions: boolean; beneath: readonly string[] }>;
  /** Present: the run notes which code of its nodes it reaches. That does not change it. */
  coverage?: CoverageOption | undefined;
}>;

/** Gives a program its id, and the addresses that get breakpoints, as in `CoverageRequest`. The run waits meanwhile. */
export type CoverageOption = (
  program: NewProgram,
  abandon: AbortSignal,
) => Promise<ProgramAnswer & Readonly<{ addresses: Int32Array }>>;

/** The test with further options for its simulation. */
export function simulatedWith(test: PlannedTest, more: SimulationOptions): PlannedTest {
  return { ...test, simulation: { ...test.simulation, ...more } };
}

/** The system's part of a plan. */
export type SystemPlan<Own> = Readonly<{
  name: string;
  nodes: readonly string[];
  roles: readonly Role[];
  /** What it offers in the environment of the run. */
  can: ReadonlySet<Capability>;
  quorums: QuorumFamily;
  /** The quorums as data, with the capability `quorum-change`. */
  changeableQuorums?: QuorumSystem;
  /** The quorums to which the harness changes the nodes; absent: the nodes change their quorums themselves. */
  changeTarget?: ChangeTarget;
  everyNode?: NonNullable<RunPlan['everyNode']>;
  own: Own;
  /** Defaults that replace those of `run`. */
  defaults?: RunRequest;
  /** Options of the workload `append` that replace `appendDefaults`. */
  append?: AppendOptions;
  /** The consistency model that the system promises for transactions; absent: strict-serializable. */
  consistency?: string;
  /** What its logs promise (default: `exactly-once`). */
  delivery?: Delivery;
  /** Its zones, or their names and sizes as in `--zones`. */
  zones?: FaultNames['zones'] | string;
  /** As in `System`. */
  portOf?: System['portOf'];
  /** The operator actions of its definition, each with its usual target; null: any. */
  actions?: Readonly<Record<string, 'leader' | null>>;
  /** The custom faults of its definition, each with the reason why it cannot work with these settings, or null. */
  customFaults?: Readonly<Record<string, string | null>>;
  /** The bundled faults for which its definition has a key, such as `upgrade` (default: none). */
  declaredFaults?: readonly string[];
  /** As in `Offer` (default: none). */
  limits?: readonly string[];
  /** Its custom faults that need no containers (default: none). */
  portableFaults?: readonly string[];
  /** Whether `upgrade` without a variant is rolled back (default: false). */
  rollsBack?: boolean;
  /** Whether the run seeks stale reads: its first partition isolates nodes, and some clients give up early (default: false). */
  seeksStaleReads?: boolean;
  /** Whether its clients can tell the value 0 from a missing one, so that the workloads use it (default: false). */
  usesZero?: boolean;
  /** Whether the run ends with the command of `eventually` (default: false). */
  hasFinalCheck?: boolean;
  /** Whether the clients are tried in a warm-up even if there are no faults (default: false). */
  triesClients?: boolean;
  /** As in the plan. */
  reliance?: RunPlan['reliance'];
  /** The times within which it promises to serve again. Absent: its definition promises no recovery, or it has no definition. */
  promised?: PromisedTimes | undefined;
  /** How wrong its clocks may be. Absent: its nodes report their clocks themselves, which shows only jumps of the usual sizes. */
  clockBounds?: ClockBounds;
  /** Whether its nodes are started either for jumps of their clocks or for wrong rates (default: one run may have both). */
  hasOneClockMode?: boolean;
  /** The variants that `partition` stands for (default: all). */
  partitions?: readonly string[];
  /** Whether its clients are its own test commands. They are under test too, and we do not see their writes (default: false). */
  testsClients?: boolean;
  /** Changes the finished plan in ways for which there are no options (default: it stays). */
  revised?(plan: RunPlan): RunPlan;
  /** The workloads for which there are clients. */
  workloads: readonly string[];
  /** What to do about another workload, as a sentence. */
  noClientAdvice(workload: string): string;
  workloadAliases: SystemProfile['workloadAliases'];
  /** Unsupported operations, such as `cas` (default: none). */
  without?: readonly string[];
}>;
