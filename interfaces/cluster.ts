import type { AssertionGap, ExactCount, SeenAssertion } from '#checker';
import type { Endpoint } from './client.ts';
import type { Clock } from './clock.ts';
import type { FaultInjector } from './fault-injector.ts';
import type { MessageGate } from './message-gate.ts';
import type { Traps } from './place.ts';
import type { NodesInRoles } from './role.ts';
import type { Steering } from './steering.ts';
import type { NodeAddress } from './system.ts';

/** What the nodes have reported through the Antithesis SDKs, and why that may not be all. */
export type CollectedAssertions = Readonly<{
  assertions: readonly SeenAssertion[];
  assertionGaps: readonly AssertionGap[];
}>;

/** The status of a node of the system under test. A system may add fields. */
export type StatusReport = Readonly<{
  node: string;
  leads: boolean;
  /** Whether it leads a role that has a leader of its own, beside that of the cluster (default: false). */
  leadsRole?: boolean;
  /** The leader's round. If several nodes claim to lead, the highest round wins. Absent: the system has no rounds. */
  round?: Readonly<{ number: number; kind: 'classic' | 'fast' }>;
  /** The term that only this node may lead. Null: it should have named one. Absent: the system promises no such thing. */
  term?: ExactCount | null;
  /** The round as readable text, for example `fast round 3`. */
  roundText?: string;
  alarms: readonly string[];
  /** The times of those alarms that have one. */
  alarmsAtMs?: Readonly<Record<string, number>>;
  /** How many instances the node has applied. */
  applied?: number;
  /** Messages received from other nodes since the start; absent if the system does not count them. */
  receivedMessages?: number;
}>;

/** A digest of the state after `applied` instances. Nodes with the same `applied` have the same digest. `exactApplied`: its digits, if it is rounded. */
export type StateDigest = Readonly<{ applied: number; exactApplied?: string; digest: string }>;

/**
 * How a process ended. `signal` is a name, such as `SIGKILL`. `program`: it was this one, and not the main process of its node.
 * `memoryLimitBytes`: it was killed because its node had more. `lacksSigtermHandler`: the status 0 was no answer to that signal.
 */
export type Exit =
  | Readonly<{ code: number; lacksSigtermHandler?: boolean }>
  | Readonly<{ signal: string; program?: string; memoryLimitBytes?: number }>;

/** The end of a node that no fault excuses. `status` describes it in words. `exit` is absent if no process was seen to end. */
export type UnexpectedExit = Readonly<{
  node: string;
  atNs: number;
  exit?: Exit;
  status: string;
  logTail: string;
  /** How long this life has lasted. Only an exit with an error status has it. */
  lifeMs?: number;
  /** What the node was recovering from, such as `a torn write`; absent: it had become ready, or its start was a usual one. */
  startsAfter?: string;
  /** Whether it has not exited, but never became ready after that (default: false). */
  isStuck?: boolean;
  /** Whether it may have answered a SIGTERM that was sent to all processes of a cancelled job (default: false). */
  isOfCancelledJob?: boolean;
  /** When the run started the node again, to see whether the system recovers; absent: it has not. */
  restartedAtNs?: number;
}>;

/**
 * A service has tried to leave its closed network. `target`: a name, or an address that may have a port; null: it is not known.
 * `firstAtMs`: the time of the history at which it first tried, which is negative during the start; absent: it is not known.
 */
export type BlockedAttempt = Readonly<{ service: string; target: string | null; firstAtMs?: number }>;

/** How often a node of a role with `restarts` has ended by itself, and how it did so last. `isLooping`: it did not stay up at the end. */
export type NodeRestarts = Pick<UnexpectedExit, 'node' | 'status' | 'logTail'> &
  Readonly<{ count: number; isLooping: boolean }>;

/** What a simulated node has exchanged with other hosts. Its *work* is the data that it sends, except that of a start, such as a login. */
export type NodeTraffic = Readonly<{
  /** The time since its last byte, and since its first and last work after the start of the cluster; null: there was none. */
  sentAgoMs: number | null;
  firstWorkAgoMs: number | null;
  lastWorkAgoMs: number | null;
  /** Whether another node or a client of the workload has sent it a request. */
  wasCalled: boolean;
  /** Whether it has got data after its start, or has closed a connection on which it had sent some. */
  hasTalked: boolean;
  /** Of its connections to other nodes. `waiting`: a request has no answer yet, as that for a lock. */
  link: 'waiting' | 'open' | 'none';
  /** Whether it may write to a volume of another host, and so work without a network. */
  sharesFiles: boolean;
}>;

/** The times of the history at which nodes got requests from other nodes or from `clients`. Those before `sinceMs` may be missing. */
export type SeenCalls = Readonly<{
  sinceMs: number;
  links: readonly Readonly<{ from: string; to: string; timesMs: readonly number[] }>[];
}>;

/** Whether the operations of a run need a role. */
export type RoleReach = Readonly<{
  role: string;
  /** `reached`: they do, also after its last fault. `dropped`: they did only before that. `unseen`: the run cannot tell. */
  reach: 'reached' | 'dropped' | 'unreached' | 'unseen';
  /** Whether a fault took effect on one of its nodes or links. */
  wasHit: boolean;
  /** The other roles and services that were seen to send it any request. */
  callers: readonly string[];
}>;

/** What a node has done so far. */
export type NodeActivity = Readonly<{
  node: string;
  /** Of its present life; null: it is down. */
  ageMs: number | null;
  /** Null: it is not known, and neither is how the node ran before the faults. */
  firstStartAgoMs: number | null;
  /** Whether a life has ended by itself without an error. */
  hasFinished: boolean;
  /** The lives that have ended by themselves with an error. `isMended`: a later life has finished. `followsFinish`: the one before had. */
  failures: readonly Readonly<{ agoMs: number; lifeMs: number; isMended?: boolean; followsFinish?: boolean }>[];
  /** Absent: the environment cannot see it. */
  traffic?: NodeTraffic;
}>;

/**
 * What a report should say about a clean stop. `killed`: the node still ran after `graceMs`. `children`: it is a process, so the signal has also
 * reached a program that another one has started. `unused-volume`: its container was replaced, and had written nothing there.
 */
export type StopNote = Readonly<
  | { kind: 'killed'; node: string; signal: string; graceMs: number; isContainer: boolean }
  | { kind: 'children'; node: string; parent: string; child: string }
  | { kind: 'unused-volume'; node: string; paths: readonly string[] }
>;

/** Paths of a node's files after `collect`; null: there is no such file. */
export type CollectedNode = Readonly<{
  node: string;
  journal: string | null;
  trace: string | null;
  log: string | null;
  /** The claims that the system has collected from the node's output; absent: it collects none. */
  claims?: string | null;
  /** Names the version in the node's image, such as `etcd 3.4.16 from conda-forge`; absent: it is not known. */
  version?: string | null;
  /** Whether it is a service of a Compose file that is no node (default: false). */
  isSideService?: boolean;
}>;

/**
 * The real paths that the processes of a node were seen to run. `started`: the programs and scripts of those that serve. `loaded`: also their
 * libraries, and those of their helpers. `words`: a hash of their arguments; null: they run a copy in the node's directory. `hasTitle`: one has
 * overwritten its arguments (default: false). A container shows only its `words`.
 */
export type RunningCode = Readonly<
  Record<'started' | 'loaded', readonly string[]> & { words: string | null; hasTitle?: true }
>;

/** The servers of two builds. `alike`: they had the same arguments. `titled`: so it seems, but some have overwritten theirs. `other`: neither was seen. */
export type SeenServers = 'alike' | 'titled' | 'other';

/**
 * Something that a node has just done. `write`: it has acknowledged one to a client. `leader-line`: it has logged the text of `leaderLog`.
 * `answer`: the answer of `callee` to a request with these `words` is on its way to the node. Its `firstWords` may have arguments, so they
 * are only compared. Only a simulator sees syncs, renames, lines and answers.
 */
export type NodeEvent =
  | Readonly<{ kind: 'start' | 'exit' | 'write' | 'sync' | 'rename' | 'leader-line'; node: string }>
  | Readonly<{ kind: 'answer'; node: string; callee: string; words: string; firstWords?: string }>
  | Readonly<{ kind: 'log-line'; node: string; line: string }>;

/** Calls `listener` for each event of these kinds, until the result is disposed. */
export type NodeEvents = (kinds: readonly NodeEvent['kind'][], listener: (event: NodeEvent) => void) => Disposable;

/** A running cluster. Disposing it removes all its processes, proxies and containers; disposing it again does nothing. */
export interface Cluster extends AsyncDisposable, NodesInRoles {
  readonly clock: Clock;
  readonly faults: FaultInjector;
  /** Only if the plan has `everyNode`. `nodes` and `roles` are always those with which the run begins and ends. */
  readonly membership?: Membership | undefined;
  /** Null or absent unless the cluster was started `steered`. */
  readonly steering?: Steering | null;
  /** The host of each node; absent: all run on this machine. */
  readonly hosts?: Readonly<Record<string, string>> | undefined;
  /**
   * Aborts with a `NodeLost` when somebody else has taken a node away, as `LineRouter.broken`, or with a `UsageError` when a node has dialled
   * another machine. Nothing that happens then is evidence. Absent: none of this can happen.
   */
  readonly lost?: AbortSignal | undefined;
  /** Absent: its nodes cannot be watched. */
  readonly listen?: NodeEvents;
  /** Absent: nothing can wait at a place in the programs of its nodes. */
  readonly traps?: Traps | undefined;
  /** Absent: the messages between its nodes cannot be held. */
  readonly gate?: MessageGate | undefined;
  /** The TCP ports on which the node listens now. Absent: they are unknown. */
  openPorts?(node: string): Promise<readonly number[]>;
  /** Copies the data of a paused node. The result gives that copy back to it when it is down. Absent: the data is out of reach. */
  saveData?(node: string): Promise<() => Promise<void>>;
  /** Absent: other programs cannot reach its nodes. */
  addressOf?(node: string): NodeAddress;
  /** Opens a client of `node`. It connects on its first attempt. */
  connect(node: string): Endpoint;
  /** Null when the node does not answer within `timeoutMs`. */
  status(node: string, timeoutMs: number): Promise<StatusReport | null>;
  /** The digest of the node's state; null when it does not answer, or when the system has none. */
  digest(node: string, timeoutMs: number): Promise<StateDigest | null>;
  /** The host and ports on which the node listens; absent or undefined: the environment does not know them. */
  listening?(node: string): Promise<Readonly<{ host: string; ports: readonly number[] }> | undefined>;
  /** Resolves when every node serves clients, or each one of `only`. @throws OperatingError NODE_NOT_READY, naming the node */
  ready(timeoutMs: number, signal: AbortSignal, only?: readonly string[]): Promise<void>;
  /** Brings the log of a node up to date, and returns its last lines. Absent: it has none. */
  logTail?(node: string): Promise<string>;
  unexpectedExits(): readonly UnexpectedExit[];
  /** Starts nodes again that have crashed, and gives them the time of a start. One that is not ready by then is no error. Absent: it cannot. */
  restartCrashed?(nodes: readonly string[], signal: AbortSignal): Promise<void>;
  /** Whether the node has exited unexpectedly, and nobody will restart it. Absent: that is not known. */
  hasExitedForGood?(node: string): boolean;
  /** Complete after `collect`. Absent: none. */
  restarts?(): readonly NodeRestarts[];
  /** About the stops by faults. Absent: none. */
  stopNotes?(): readonly StopNote[];
  /** Absent: its nodes cannot be watched. */
  activity?(): readonly NodeActivity[];
  /** `nowMs`: the time of its clock. Absent: it cannot see requests. */
  readonly calls?: ((nowMs: number) => SeenCalls) | undefined;
  /** Kills and restarts that did not happen as planned, in sentences. After one, the nodes cannot be blamed. Absent: none. */
  deviations?(): readonly string[];
  /** Those seen until now, or until `collect`. Absent: its network is not closed. */
  blockedAttempts?(): Promise<readonly BlockedAttempt[]>;
  /** The results of the assertions in the nodes' code, after `collect`. Absent: they cannot write any. */
  assertions?(): CollectedAssertions;
  /** The files of real nodes with state that a power failure has spared, after `collect`. Absent: none are looked for. */
  offDisk?(): readonly Readonly<{ node: string; path: string }>[];
  /** Of each local process node that has been ready. Absent: nobody looks. */
  runningCode?(): readonly RunningCode[];
  /** Stops the nodes (SIGTERM, then SIGKILL) and returns the paths of their files. */
  collect(signal: AbortSignal): Promise<readonly CollectedNode[]>;
}

/** What the nodes had done at a time of the history. `isWhole`: the run has waited for the roles in doubt. */
export type SeenActivity = Readonly<{ atMs: number; isWhole: boolean; nodes: readonly NodeActivity[] }>;

/** What a change of the quorums tells the clients. */
export interface Membership {
  /** The nodes with which the run begins and ends. */
  readonly first: readonly string[];
  /** The nodes that belong to the cluster now. The change keeps it up to date. */
  readonly present: Set<string>;
}

/** The log had this size at this time. Sizes rise from one mark to the next. A null time is not known. */
export type LogMark = readonly [sizeBytes: number, atMs: number | null];
