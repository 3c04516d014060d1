import type { QuorumFamily } from '#quorums';
import type { Endpoint } from './client.ts';
import type { StateDigest, StatusReport } from './cluster.ts';
import type { OwnFault } from './own-fault.ts';
import type { QuorumControl } from './quorum-control.ts';
import type { SteeringSupport } from './steering.ts';

export type Address = Readonly<{ host: string; port: number }>;

/** The paths of Node and of this project's sources, as a node sees them. */
export type Installation = Readonly<{ node: string; sources: string }>;

/** The parameters for one start of a node. Port 0: the node chooses a port and prints it. */
export type NodeStart = Readonly<{
  node: string;
  installation: Installation;
  dataDirectory: string;
  traceFile: string;
  listen: Readonly<{ host: string; peerPort: number; clientPort: number; adminPort: number }>;
  /** The address at which this node reaches each other node, for example that of a proxy. */
  peers: Readonly<Record<string, Address>>;
}>;

/**
 * A node among the others of its cluster. Names resolve between nodes; the harness and its clients use `address`. `ports`: what a
 * container of a Compose file, or one that ran before, publishes and exposes. `port`: where clients reach a process of this machine.
 */
export type ClusterNode = Readonly<{
  name: string;
  index: number;
  address: string;
  ports?: readonly number[];
  port?: number;
  all: readonly string[];
}>;

/**
 * A node as a process of this machine. It has to listen on `port`. `peers`: where it reaches each other node, as `host:port`. `data`: a
 * directory of its own, which stays when it is killed and started again.
 */
export type LocalNode = ClusterNode & Readonly<{ port: number; peers: Readonly<Record<string, string>>; data: string }>;

/** Where the controller reaches a node. */
export type NodeAddress = Readonly<{
  node: string;
  client: Address;
  /** All ports of the node that are known; absent: it has only those for clients and for administration. */
  ports?: readonly number[];
  /** Whether a defined node serves clients on the port of `client`, not on the one of its definition (default: false). */
  hasGivenPort?: boolean;
  /** The port for administration on this machine; null: the node has not told it yet, or has none. */
  adminPort: number | null;
}>;

/**
 * A system under test. It knows the command of each node and how to speak to it; the environment decides where and when the node
 * runs.
 */
export interface System {
  readonly name: string;
  readonly nodes: readonly string[];
  /** The sets of nodes that are enough to make progress. */
  readonly quorums: QuorumFamily;
  /** The command for one start. The first line that it prints is a `ListeningLine`. */
  command(start: NodeStart): Readonly<{ file: string; args: readonly string[]; env: Readonly<Record<string, string>> }>;
  /** Opens a client of a node. It connects on its first attempt. */
  connect(at: NodeAddress): Endpoint;
  /** Whether the node serves clients now. Has a time limit of its own. */
  isReady(at: NodeAddress): Promise<boolean>;
  /** Why `isReady` was false when it last was; null or absent: unknown. */
  refusal?(node: string): string | null;
  /** Null without an answer within `timeoutMs`. */
  status(at: NodeAddress, timeoutMs: number): Promise<StatusReport | null>;
  /** The digest of the node's state; null without an answer. Absent: the system has none. */
  digest?(at: NodeAddress, timeoutMs: number): Promise<StateDigest | null>;
  /** Absent: a schedule of messages cannot be played to the system. */
  readonly steering?: SteeringSupport;
  /** Absent: the quorums of the system cannot be changed while it runs. */
  readonly quorumControl?: QuorumControl;
  /** Faults that the definition of the system adds, by name. */
  readonly ownFaults?: Readonly<Record<string, OwnFault>>;
  /** The settings of a defined system, without secrets. */
  readonly settings?: Readonly<Record<string, string>>;
  /** Absent: nodes run in the image of the built-in node. */
  readonly container?: ContainerSetup;
  /** Absent: `command` starts a process. */
  readonly process?: ProcessSetup;
}

/** How the nodes of a defined system run as processes of this machine. */
export interface ProcessSetup {
  /** Time limit for a node to become ready after a start. */
  readonly readyTimeoutMs: number;
  environment(node: LocalNode): Readonly<Record<string, string>>;
  /** Values by name that must not stay in logs. */
  readonly secrets: Readonly<Record<string, string>>;
  /** The shell script that runs the node. */
  script(node: LocalNode, occasion: 'first' | 'restart'): string;
  /** Called once, when all nodes are ready for the first time. */
  prepare(nodes: readonly ClusterNode[]): Promise<void>;
}

/** Why a node starts: for the first time (`join`: after the first node), or again, alone or after all nodes had died;
 * `replacement`: as a new member, which has to begin without data. */
export type StartOccasion = 'first' | 'join' | 'restart' | 'after-all-died' | 'replacement';

/** Where the image of a system comes from. `packages`: of Debian; `folder`: has a Dockerfile. */
export type ImageSource =
  | Readonly<{ packages: readonly string[] }>
  | Readonly<{ folder: string }>
  | Readonly<{ name: string }>;

/**
 * Nodes that somebody else has defined or started. `compose`: the absolute path of a Compose file; `containers`: the label, as
 * `name=value`, of containers that run already. `services` selects among them.
 */
export type ForeignNodes = Readonly<{ services?: readonly string[] }> &
  (Readonly<{ compose: string }> | Readonly<{ containers: string }>);

/** How the nodes of a system run in containers. */
export interface ContainerSetup {
  /** For foreign nodes only `readyTimeoutMs` and `prepare` count. */
  readonly image: ImageSource | ForeignNodes;
  /** Whether the first node has to be ready before the others start. */
  readonly startsFirstAlone: boolean;
  /** Time limit for a node to become ready after a start. */
  readonly readyTimeoutMs: number;
  environment(node: ClusterNode): Readonly<Record<string, string>>;
  /** Values by name that must not stay in logs (default: none). */
  readonly secrets?: Readonly<Record<string, string>>;
  /** The directories with the data of a node. They lose what was not synced when the power fails. */
  readonly data: readonly string[];
  /** Files that the container gets before its first start: path → text. */
  files(node: ClusterNode): Readonly<Record<string, string>>;
  /** The shell script that runs the node; null: what the image starts by itself. */
  script(node: ClusterNode, occasion: StartOccasion): string | null;
  /**
   * A shell script that prints how far the data of a stopped node got, as a number. After all nodes have died, the node with the greatest
   * one starts alone, with the occasion `after-all-died`, and the others follow with `restart`. Null: they start together.
   */
  progressScript(node: ClusterNode): string | null;
  /** Called once, when all nodes are ready for the first time. */
  prepare(nodes: readonly ClusterNode[]): Promise<void>;
}

/** The first line that a node prints on stdout, as JSON: the ports on which it listens. */
export type ListeningLine = Readonly<{ event: 'listening'; peerPort: number; clientPort: number; adminPort: number }>;
