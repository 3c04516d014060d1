import type { Op } from '#checker';
import type { BrokenInstance, HarnessRecord, SystemAudit, SystemDrawing } from './audit.ts';
import type { Cluster, CollectedNode } from './cluster.ts';
import type { Demand } from './demand.ts';
import type { Environment } from './environment.ts';
import type { PromisedTimes } from './promised-times.ts';
import type { Recorder } from './recorder.ts';
import type { WorkloadDefinition } from './workload-definition.ts';

/** An option of a command line. Null: it is left out; `true`: it has no value. Without a name it is an argument. */
export type GivenOption = readonly [name: string, value: string | number | true | null];

/** The real paths that simulated programs have opened or started, and those whose status they asked for. They need not exist. */
export type AskedPaths = Readonly<Record<'read' | 'seen', readonly string[]>>;

/** What a system has to know about a run to draw it. `faults`: the actions of the nemesis, in words. */
export type DrawnRun = Readonly<{
  ops: readonly Op[];
  faults: readonly Readonly<{ atMs: number; nodes: readonly string[]; words: string; ends?: string | true }>[];
  directory: string;
}>;

/** The cluster on which a script is played, and the recorder for its operations and faults. */
export type PlayStage = Readonly<{ cluster: Cluster; recorder: Recorder; opTimeoutMs: number; signal: AbortSignal }>;

/** The result of one step of a script. `missing`: the parts of it that did not happen. */
export type StepOutcome = Readonly<{ step: string; missing: readonly string[] }>;

/** The code that the nodes of a run execute. An absent field is unknown. */
export type SystemVersion = Readonly<{
  name: string;
  /** The commit of the definition's folder, followed by `+` if it lacks the definition or there are uncommitted changes. */
  commit?: string;
  /** The setting `version`, or else the installed package with its version. */
  version?: string;
  image?: string;
  /** A hash of the programs and the definition. It is the same on each machine while their sources are. */
  build?: string;
  /** What the nodes run, and so what `build` is the hash of. */
  hashed?: 'programs' | 'images';
}>;

/** Where the program of the nodes comes from. */
export type ProgramOrigin = Readonly<{
  /** The key `build` of the definition. */
  build: string | null;
  /** The real paths of the programs, sources and Dockerfiles that the nodes run or are built from, or of folders with them. */
  programs: readonly string[];
  /** The names of the images that are not built here. */
  images: readonly string[];
}>;

/** The folder with the nodes' files of a run that has ended, and its `images.json`. */
export type EndedRun = Readonly<{ nodes: string; images: string }>;

/** What the harness knows about the system of a plan. It follows from the plan alone, so a stored run is judged without starting anything. */
export type SystemProfile = Readonly<{
  name: string;
  /** The system and its setting in a few words. */
  title: string;
  /** The value of `--system`. If it names a file, the run keeps a copy. */
  source: string;
  /** Whether `source` names a bundled system, even if a file has that name; absent: no. */
  isBundled?: boolean;
  /** Looks up its version now, and in the files of `run`; absent: the run is a stored one, or the system is part of Ballotproof. */
  version?(run?: EndedRun): Promise<SystemVersion>;
  /** The options of `run` that choose this system and its setting. */
  options: readonly GivenOption[];
  /** Another command than `run` that repeats the run; absent: there is none. */
  command?: Readonly<{ name: readonly string[]; given: readonly GivenOption[] }>;
  /**
   * Present if the clients come from a definition, and give receipts: the HTTP statuses that it lists in `fail`. Absent: the nodes record
   * the commands that they get, and `audit` compares the history with that.
   */
  receipts?: Readonly<{ failStatuses: readonly number[] }>;
  /** The demands that its runs need not meet (default: none). */
  waives?: readonly Demand[];
  /** Whether it runs nowhere but in the simulator (default: false). */
  isOnlySimulated?: boolean;
  /** False: a run keeps no copy of its scripts, because it also depends on some that it did not start (default: true). */
  keepsScripts?: boolean;
  /** The workloads that short names such as `set` stand for. */
  workloadAliases: Readonly<Record<string, string>>;
  /** Loads the custom workloads of its definition; absent: the run uses none. */
  customWorkloads?(): Promise<Readonly<Record<string, WorkloadDefinition>>>;
  /** Whether the run is valid only if the command of `eventually` has passed (default: false). */
  readonly hasFinalCheck?: boolean;
  /** Whether it promises to serve clients again within its times. */
  promisesRecovery: boolean;
  /** False: its nodes may have no state, so a run neither reads back what it wrote before a fault, nor tries writes at its end (default: true). */
  keepsState?: boolean;
  /** Whether a node may stay down after a fault. The faults of the run end then (default: false). */
  mayLoseNodes?: boolean;
  /** Absent: it promises no times of its own, like the built-in node. */
  times?: PromisedTimes | undefined;
  /** The errors with which a healthy node refuses an object that has grown too large (default: none). */
  limitErrors?: readonly string[];
  /** The time that its replicas may take to agree after the last write and heal (default: none). */
  agreeMs?: number;
  /**
   * Present if oracles judge what its nodes report. `hasLocalReads`: its clients can read a node's own state. `allowedAssertions`: the
   * messages of those that may fail. Absent: `audit` does all of that.
   */
  oracles?: Readonly<{ hasLocalReads: boolean; allowedAssertions: readonly string[]; leaderLog?: string | undefined }>;
  /** Makes a test for the lines of one log, in their order: whether `audit` will take the line for an alarm or a crash. Absent: it takes none. */
  alarmTest?(node: string): (line: string) => boolean;
  /** The system's own check of the nodes' files, which may also compare them with the record of the harness. */
  audit(files: readonly CollectedNode[], record: HarnessRecord): Promise<SystemAudit>;
  /** A diagram of a violation that `audit` found; absent or null: there is none. */
  draw?(
    files: readonly CollectedNode[],
    violation: Pick<BrokenInstance, 'instance' | 'sentence'>,
    run: DrawnRun,
  ): SystemDrawing | null;
  /** A script that is played to steered nodes before the workload, with its number of operations; absent: there is none. */
  script?: Readonly<{ operations: number; perform(stage: PlayStage): Promise<readonly StepOutcome[]> }>;
  /** For a system without a definition: the shell command of its nodes, which names the variables that they inherit. */
  nodeCommand?(): string;
  /** As in `System`. */
  hidesClocks?: boolean;
  /** The environment `sim`; absent: the system cannot be simulated. */
  simulation?(): Promise<Environment>;
  /** The module that controls a run in `sim` from inside the simulation; absent: the command itself does. */
  controller?: URL;
  /** Whether that module needs nothing but plain HTTP requests; absent: it may need more. */
  sendsOnlyRequests?: boolean;
}>;
