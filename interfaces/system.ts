import type { Probes } from '#checker';
import type { Secrets, StartStage } from '#foundation';
import type { QuorumFamily, QuorumSystem } from '#quorums';
import type { ActionRequest } from './action.ts';
import type { Endpoint } from './client.ts';
import type { StateDigest, StatusReport } from './cluster.ts';
import type { CustomFault } from './custom-fault.ts';
import type { PortId } from './cuttable-links.ts';
import type { CheckAttempts, FinalCheckRequest } from './final-check.ts';
import type { DialInside } from './inner-line.ts';
import type { LineRouter, RouterContext } from './line-router.ts';
import type { QuorumControl } from './quorum-control.ts';
import type { NodesInRoles } from './role.ts';
import type { Look, ServiceHooks } from './services.ts';
import type { SteeringSupport } from './steering.ts';

export type Address = Readonly<{ host: string; port: number }>;

/** The paths of the Node binary and of this project's sources, as seen from a node. */
export type Installation = Readonly<{ node: string; sources: string }>;

/** What a node is told at a start. All paths are as the node sees them. */
export type NodeStart = Readonly<{
  node: string;
  installation: Installation;
  /** The node's directory in the run, with its log and its data directory. */
  directory: string;
  logFile: string;
  dataDirectory: string;
  /** The address at which this node reaches the peer port of each other node, for example that of a proxy. */
  peers: Readonly<Record<string, Address>>;
}>;

/** `mayEndFile` exists while a fault may make the programs of the node exit. */
export type StartInContainer = NodeStart & Readonly<{ mayEndFile: string }>;

/** The ports of a node that serves peers, clients and administration separately. */
export type NodePorts = Readonly<{ peer: number; client: number; admin: number }>;

/**
 * A node of a cluster. Names resolve between nodes; the harness and its clients use `address`. `ports`: the ports that a
 * Compose container or an already running container publishes and exposes. `port`: the client port of a local process.
 */
export type ClusterNode = Readonly<{
  /** The nodes that only propose, if the definition has `proposers`. The others are the acceptors. */
  proposers?: readonly string[];
  name: string;
  index: number;
  address: string;
  ports?: readonly number[];
  port?: number;
  /** Other host names and addresses of the node, such as the name of its container. */
  aliases?: readonly string[];
  /** The ports that its Compose file or its container publishes: port on the host → port of the node. */
  published?: Readonly<Record<number, number>>;
  /** The ports that the definition names in `ports`. A command has to listen on them, and a client reaches them at `address`. */
  namedPorts?: Readonly<Record<string, number>>;
  /** For commands: the `host:port` at which nodes reach each named port of each node, by port name and node. It is the same for all nodes. */
  advertised?: Readonly<Record<string, Readonly<Record<string, string>>>>;
  /** @internal For the clients of a local process: its ports in `advertised`. */
  advertisedPorts?: Readonly<Record<string, number>>;
  /** For clients: all nodes that have an address now, including this one. */
  cluster?: readonly ClusterNode[];
  /** For commands: false if the node runs a named image without /bin/sh. The command then has to be a list. */
  hasShell?: boolean;
  /** For clients: whether they may take over each other's idle connections, which saves CPU time (default: false). */
  sharesConnections?: boolean;
  /** @internal For the clients of a local process: a cheaper way to the ports of all nodes. */
  dialInside?: DialInside;
  /** The name of its role, if the definition has roles. `index` then counts within the role. */
  role?: string;
  /** The nodes of each role. */
  roles?: Readonly<Record<string, readonly string[]>>;
  /** @internal For probes: it aborts when the cluster is removed. */
  removed?: AbortSignal;
  /** @internal Gets each request to the node when it is sent. */
  onRequest?: (request: SentRequest) => void;
  all: readonly string[];
}>;

/**
 * A node that runs as a local process. It has to listen on `port`. `peers`: the address of each other node, as `host:port`.
 * `data`: the node's private directory, which survives a kill and restart.
 */
export type LocalNode = ClusterNode &
  Readonly<{
    port: number;
    peers: Readonly<Record<string, string>>;
    data: string;
    /** @internal The folder of the files that a YAML definition gives the node. */
    filesFolder?: string;
  }>;

/** The address at which the controller reaches a node. */
export type NodeAddress = Readonly<{
  node: string;
  client: Address;
  /** @internal The address that a stopped container gets again at its start. `client` has no host meanwhile. */
  nextHost?: string;
  /** All known ports of the node; absent: it has only the client and admin ports. */
  ports?: readonly number[];
  aliases?: readonly string[];
  published?: Readonly<Record<number, number>>;
  /** Whether a defined node serves clients on the port of `client`, not on the one of its definition (default: false). */
  hasGivenPort?: boolean;
  sharesConnections?: boolean;
  /** @internal */
  dialInside?: DialInside;
  /** The ports at which clients reach the named ports of a local process. */
  namedPorts?: Readonly<Record<string, number>>;
  /** @internal The ports at which its peers reach them. Client programs may use these too. */
  advertisedPorts?: Readonly<Record<string, number>>;
  /** The addresses of all nodes, including this one. */
  cluster?: readonly NodeAddress[];
  /** The admin port on this machine; null: the node has not reported it yet, or has none. */
  adminPort: number | null;
}>;

/**
 * A system under test. It defines each node's command and client protocol; the environment decides where and when the node
 * runs.
 */
export interface System extends NodesInRoles {
  readonly name: string;
  /** The sets of nodes that are enough to make progress. */
  readonly quorums: QuorumFamily;
  /** How its nodes run as processes of this machine; absent: they cannot. */
  readonly process?: ProcessSetup;
  /** How its nodes run in containers; absent: they cannot. */
  readonly container?: ContainerSetup;
  /** The images of all runs that a command may make of it: also those of upgrades, and of the settings that a hunt draws (default: none). */
  possibleImages?(): readonly ImageSource[];
  /** Only for a simulated Compose file; absent: its services have no clients of their own. */
  readonly services?: ServiceHooks;
  /** Whether a side service that cannot be simulated is refused, and not left out (default: false). */
  readonly needsAllServices?: boolean;
  /** Absent: it is started for a run. */
  readonly look?: Look;
  /** Time limit for a node to become ready after a start (default: that of the environment). */
  readonly readyTimeoutMs?: number;
  /** The memory that a node may use (default: that of the environment). */
  readonly memoryBytes?: number;
  /** Where the log of a node is cut (default: nowhere). */
  readonly logBytes?: number;
  /** Whether a simulated disk saves a new name only with a sync of its folder (default: false). */
  readonly needsFolderSync?: boolean;
  /** Whether simulated disks save all files after `prepare`, as Linux has long done in a cluster that is in use (default: false). */
  readonly startsSynced?: boolean;
  /** Whether a simulated power failure always loses all unsynced writes, and never keeps a part of them (default: false). */
  readonly tearsNoWrites?: boolean;
  /** Values to hide in all that is stored or printed (default: none). */
  readonly secrets?: Secrets;
  /** The messages of the assertions that may fail (default: none). */
  readonly allowedAssertions?: readonly string[];
  /** The exit codes with which a node may answer SIGTERM (default: all that do not mean a crash, such as the 143 of a JVM). */
  readonly stopCodes?: readonly number[];
  /** The statuses with which a node may end by itself. It is then started again (default: none). */
  readonly allowedExits?: readonly number[];
  /** Whether a node never has more than one process, which then gets all signals (default: false). */
  readonly isOneProcess?: boolean;
  /** Whether its nodes do not report their clocks, so that clock faults patch their processes (default: false). */
  readonly hidesClocks?: boolean;
  /**
   * The files in a node's directory in which it records its starts and its messages. The audit proves restarts and partitions with them.
   * Absent: the harness watches the data directory and the traffic on cut links.
   */
  readonly records?: Readonly<{ journal: string; trace: string }>;
  /** How the nodes' promises and votes are collected; absent: they are not. */
  readonly claims?: ClaimSource;
  /** Absent: its nodes become ready by themselves. */
  readonly firstSteps?: FirstSteps;
  /** The same for single roles, by their names. The roles that start after one wait for its steps (default: none). */
  readonly roleSteps?: ReadonlyMap<string, FirstSteps>;
  /** Called once with the first node, when all nodes are ready for the first time. */
  prepare?(at: NodeAddress, signal?: AbortSignal): Promise<void>;
  /** @internal Whether `prepare` has found that its clients cannot send a `cas` that expects null (default: they can). */
  lacksCreate?: (() => boolean) | undefined;
  /** @internal Replaces `prepare` in a start that only asks the nodes for their settings. The answer is plain data. */
  askSettings?(at: NodeAddress, signal?: AbortSignal): Promise<unknown>;
  /** The error for a node whose first start failed (default: NODE_NOT_READY, a failure of the harness). */
  failedStart?(failure: FailedStart): Error | undefined;
  /** Opens a client of a node. It connects on its first attempt. */
  connect(at: NodeAddress): Endpoint;
  /** Whether the node serves clients now. Applies its own timeout. */
  isReady(at: NodeAddress): Promise<boolean>;
  /** Whether the last `isReady` has only made a connection, which the kernel also accepts for a paused program (default: false). */
  hasOnlyConnected?(node: string): boolean;
  /** The reason why `isReady` last returned false; null or absent: unknown. */
  refusal?(node: string): string | null;
  /** The same for a person who waits for its first start. */
  unreadiness?(node: string): Unreadiness | null;
  /** How the node was last started; absent: unknown. */
  launch?(node: string): NodeLaunch;
  /** Absent: its requests cannot be shown. */
  readonly requests?: ShownRequests;
  /** Called when the first start of a cluster reaches a stage. */
  onStage?(stage: StartStage, detail?: string): void;
  /** Whether the first start goes on despite this error of `failedStart` (default: false). */
  goesOnAfter?(failure: Error, node: string): boolean;
  /** Null without an answer within `timeoutMs`. */
  status(at: NodeAddress, timeoutMs: number): Promise<StatusReport | null>;
  /** The digest of the node's state; null without an answer. Absent: the system has none. */
  digest?(at: NodeAddress, timeoutMs: number): Promise<StateDigest | null>;
  /** The oracles that its definition declares, and the errors of their requests so far. Absent: it has none. */
  probes?(): Pick<Probes, 'declared' | 'errors'>;
  /** Ends the programs that its probes have started. Called when a cluster is removed. */
  endProbes?(): void;
  /** The command that checks the cluster after all faults. It gets the operations of `workload`; null: all. Absent: the run has none. */
  readonly finalCheck?: Readonly<{
    workload: string | null;
    withinMs: number;
    /** Null: the run was cut short. */
    run(at: NodeAddress, request: FinalCheckRequest): Promise<CheckAttempts | null>;
  }>;
  /** Absent: a schedule of messages cannot be played to the system. */
  readonly steering?: SteeringSupport;
  /** Absent: the quorums of the system cannot be changed while it runs. */
  readonly quorumControl?: QuorumControl;
  /** The port of a node that a partition means by a number or a name. Absent: partitions take none. @throws UsageError */
  readonly portOf?: (node: string, name: string) => PortId;
  /** Sets the quorums for the next starts of a node, and the nodes that it is told of. Absent: they are the same for every start. */
  readonly assignQuorums?: (node: string, quorums: QuorumSystem, members?: readonly string[]) => void;
  /** If its nodes are `everyNode` of a plan: those that start, and to which `quorums` refers. The others wait for a change of the quorums. */
  readonly firstMembers?: NodesInRoles;
  /** Makes one attempt of an operator action, with its own deadline. Rejects unless it has succeeded. Absent: the system has none. */
  act?(request: ActionRequest): Promise<void>;
  /** Absent: its members never change. `assignJoin` gives a node the settings of a new member. */
  readonly members?: Readonly<{
    startsFirst(node: string): boolean;
    assignJoin(node: string): void;
  }>;
  /** Absent: the run has no upgrade. */
  readonly upgrade?: Upgrade;
  /** Custom faults from the system definition, by name. */
  readonly customFaults?: Readonly<Record<string, CustomFault>>;
  /** The settings of a defined system, without secrets. */
  readonly settings?: Readonly<Record<string, string>>;
}

/** The steps that a new cluster needs before its nodes can serve clients. */
export interface FirstSteps {
  /** Announces a new cluster. Until `perform` has ended, `isReady` only tells whether a node listens. */
  expect(): void;
  /** @throws UsageError if a step does not succeed in time, or before a node exits */
  perform(nodes: readonly SteppedNode[], signal: AbortSignal): Promise<void>;
}

export type SteppedNode = Readonly<{ address: NodeAddress; isRunning: boolean }> & Pick<ActionRequest, 'runBeside'>;

/** What nodes run after an upgrade. `images`, by node, and `version`, for a simulation, have only what changes. */
export type Upgrade = Readonly<{
  /** For example `version=3.5`. */
  text: string;
  images?: NodeImages;
  version?: VersionSource;
  /** The nodes of the roles that it does not change (default: none). */
  unchanged?: readonly string[];
  /** Whether all nodes stop before the first one starts, so that none can get its data from another (default: false). */
  isAtOnce?: boolean;
  /** The nodes that get the upgrade at their next start, or have it. */
  nodes: Set<string>;
}>;

/** The lines that a node has written, for each of its starts. The last line of each may be cut. */
export type NodeOutput = Readonly<{
  node: string;
  lives: readonly Readonly<{ lines: readonly string[]; firstLine: number; isReplacement: boolean }>[];
}>;

/** A file of a node: its path from the data directory of a process, and its path in a container. */
export type NodeFile = Readonly<{ inData: string; inContainer: string }>;

/** The output in which nodes report their promises and votes. */
export interface ClaimSource {
  /** Null: the log. */
  readonly file: NodeFile | null;
  /** Stores the claims in the run's directory, without secrets. Returns the path for each node. */
  collect(outputs: readonly NodeOutput[], directory: string): Promise<ReadonlyMap<string, string>>;
}

/** A node that did not become ready at its first start. */
export type FailedStart = Readonly<{
  node: string;
  driver: 'program' | 'container' | 'external';
  /** How the node ended, in words; null if it is running but not ready. */
  exit: string | null;
  readyTimeoutMs: number;
  /** How often it was restarted after an exit (default: 0). */
  restarts?: number;
  /** The ports on which the node listens for other hosts; null: unknown. */
  ports: readonly number[] | null;
  /** Whether processes of the node have outlived its command; absent: unknown. */
  hasSurvivors?: boolean | undefined;
  log: Readonly<{ path: string; tail: string }>;
}>;

/** `evidence`: the request as it was filled in, and its answer or error. */
export type Unreadiness = Readonly<{ stage: 'port' | 'readiness'; evidence: string }>;

/** `name`: its key in `ports`; '': it is the client port. */
export type GivenPort = Readonly<{ port: number; name: string; isForClients: boolean }>;

/** `command`: as it was filled in, without secrets; null: that of its image. `givenPorts`: those in use; empty if its client port is unknown. */
export type NodeLaunch = Readonly<{ command: string | null; givenPorts: readonly GivenPort[] }>;

/** `f`: its operation, if it has one. `parts`: what was sent, with secrets. The sender adds `answer` when that arrives. */
export type SentRequest = { f?: string | undefined; template: string; parts(): readonly string[]; answer?: string };

/** The latest requests to a node, as they were filled in and without secrets. `f`: only those of this operation. */
export interface ShownRequests {
  to(node: string, f?: string): readonly string[];
  /** Fills in the request that `error` names, and lists the others. */
  explain(error: string, node: string, f?: string): Readonly<{ error: string; others: readonly string[] }>;
}

export type Command = Readonly<{ file: string; args: readonly string[]; env: Readonly<Record<string, string>> }>;

/** A start of a local process. It has to listen on `listen`, unless it prints its ports. `filesFolder` is outside its data and the store. */
export type ProcessStart = NodeStart &
  Pick<ClusterNode, 'namedPorts' | 'advertised'> &
  Partial<Pick<StartInContainer, 'mayEndFile'>> &
  Readonly<{ isFirst: boolean; listen: Address; as?: StartAs; filesFolder?: string }>;

/** How the nodes of a system run as processes of this machine. */
export interface ProcessSetup {
  command(start: ProcessStart): Command;
  /** The command that fills the data directory of a new node, with the folder in which it runs. Null or absent: it begins empty. */
  once?(start: ProcessStart): (Command & Readonly<{ folder: string }>) | null;
  /** The files to write before this start: path in `filesFolder` → text. They may contain secrets (default: none). */
  files?(start: ProcessStart): Readonly<Record<string, string>>;
  /** The packages whose programs a simulation puts first on the PATH; absent: the nodes run those of this machine. */
  readonly version?: VersionSource;
  /** Whether the command of a node starts named processes. They read `mayEndFile`, and are killed when it ends (default: false). */
  readonly hasNamedProcesses?: boolean;
  /** Whether the nodes may connect to other machines (default: false). */
  readonly reachesOutside?: boolean;
  /** The names of further ports on which a node listens (default: none). */
  readonly portNames?: readonly string[];
  /** For a node that chooses its ports and prints them: the ports in a line of its log; null for other lines. */
  portsIn?(line: string): NodePorts | null;
  /** For nodes that talk on their standard input and output: makes the router of a new cluster. Their log is then standard error alone. */
  router?(place: RouterContext): LineRouter;
}

/**
 * The reason for a node start: the first start (`join`: after the first node, or as a new member), or a restart, alone or after all nodes died.
 * `replacement`: the node is a new member and must start without data.
 */
export type StartOccasion = 'first' | 'join' | 'restart' | 'after-all-died' | 'replacement';

/** The occasion that a fault asks for. */
export type StartAs = Extract<StartOccasion, 'restart' | 'join' | 'replacement'>;

/** The source of a system's image. `packages`: Debian packages; `folder`: a directory with a Dockerfile. */
export type ImageSource =
  | Readonly<{ packages: readonly string[] }>
  | VersionSource
  | Readonly<{ folder: string }>
  | Readonly<{ name: string }>;

export type NodeImages = Readonly<Record<string, ImageSource>>;

/** Packages of conda-forge, or else of a release of Debian. The first package of a list has the version. */
export type VersionSource = Readonly<{ version: string; conda?: readonly string[]; debian?: readonly string[] }>;

/**
 * Nodes that are defined or started externally. `compose`: the absolute paths of Compose files, with the `profiles` to enable;
 * `isList`: the definition lists the files, so no override file is added.
 * `containers`: the label, as `name=value`, of containers that are already running. `services` selects among them.
 * `ofRoles`: the services belong to roles, so each replica is a node; those of `restarting` may exit.
 */
export type ExternalNodes = Readonly<{
  services?: readonly string[];
  /** The services of a Compose file whose end the start waits for (default: none). */
  jobs?: readonly string[];
  ofRoles?: Readonly<{ restarting: readonly string[] }>;
}> &
  (
    | Readonly<{ compose: readonly string[]; profiles?: readonly string[]; isList?: boolean }>
    | Readonly<{ containers: string }>
  );

/** Values for the variables of a Compose file. */
export type ComposeVariables = Readonly<Record<string, string>>;

/** How the nodes of a system run in containers. */
export interface ContainerSetup {
  /** `installation`: the image of the harness, with Node, libfaketime and the sources. External nodes use only `reachesOutside`, `data` and `variables` beside it. */
  readonly image: Readonly<{ byNode: NodeImages }> | ExternalNodes | Readonly<{ installation: true }>;
  /**
   * The ports of a node that reaches its peers only at `NodeStart.peers`. Its links are then cut by port and can pass through proxies, and
   * the controller reaches it on 127.0.0.1. Absent: nodes reach each other by name, on any port.
   */
  readonly ports?: NodePorts;
  /** Whether the containers that the run starts may connect to other machines, and to servers on this one (default: false). */
  readonly reachesOutside?: boolean;
  /** Whether a node runs without capabilities and with a read-only root (default: false). */
  readonly isConfined?: boolean;
  /** Whether a program that `script` gives as a list writes to `NodeStart.logFile` itself (default: false). */
  readonly writesLog?: boolean;
  /** Whether the first node has to be ready before the others start. */
  readonly startsFirstAlone: boolean;
  environment(node: ClusterNode): Readonly<Record<string, string>>;
  /** The data directories in the image of a node. They lose unsynced data when the power fails. Absent: a node uses `NodeStart.dataDirectory`. */
  data?(node: string): readonly string[];
  /** The variables of a Compose file: with which it starts, those of a node's `next` start, and all that a node may get in this run. */
  readonly variables?: Readonly<{
    first: ComposeVariables;
    next(node: string): ComposeVariables;
    possible(node: string): readonly ComposeVariables[];
  }>;
  /** Files that the container gets before its first start: path → text. */
  files(node: ClusterNode): Readonly<Record<string, string>>;
  /**
   * The shell script that runs the node. A list is a program with its arguments, which needs no shell and is the same for every occasion;
   * it may contain secrets. Null: use the image's default command.
   */
  script(node: ClusterNode, occasion: StartOccasion, start: StartInContainer): string | readonly string[] | null;
  /**
   * A shell script that prints the progress of a stopped node's data as a number. After all nodes of a role have died, the one with the greatest
   * number starts alone, with the occasion `after-all-died`, and the others follow with `restart`. Null: they start together.
   */
  progressScript(node: ClusterNode): string | null;
  /** The shell script that fills the data directories of a new node. Null or absent: they begin as in the image. */
  once?(node: ClusterNode): string | null;
}
