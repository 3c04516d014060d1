import type { QuorumFamily } from '#quorums';
import type { Endpoint } from './client.ts';
import type { StateDigest, StatusReport } from './cluster.ts';
import type { OwnFault } from './own-fault.ts';
import type { QuorumControl } from './quorum-control.ts';
import type { SteeringSupport } from './steering.ts';

export type Address = Readonly<{ host: string; port: number }>;

/** The paths of the Node binary and of this project's sources, as seen from a node. */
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
 * A node of a cluster. Names resolve between nodes; the harness and its clients use `address`. `ports`: the ports that a
 * Compose container or an already running container publishes and exposes. `port`: the client port of a local process.
 */
export type ClusterNode = Readonly<{
  name: string;
  index: number;
  address: string;
  ports?: readonly number[];
  port?: number;
  /** Other host names and addresses of the node, such as the name of its container. */
  aliases?: readonly string[];
  /** The ports that its Compose file or its container publishes: port on the host → port of the node. */
  published?: Readonly<Record<number, number>>;
  all: readonly string[];
}>;

/**
 * A node that runs as a local process. It has to listen on `port`. `peers`: the address of each other node, as `host:port`.
 * `data`: the node's private directory, which survives a kill and restart.
 */
export type LocalNode = ClusterNode & Readonly<{ port: number; peers: Readonly<Record<string, string>>; data: string }>;

/** The address at which the controller reaches a node. */
export type NodeAddress = Readonly<{
  node: string;
  client: Address;
  /** All known ports of the node; absent: it has only the client and admin ports. */
  ports?: readonly number[];
  aliases?: ClusterNode['aliases'];
  published?: ClusterNode['published'];
  /** Whether a defined node serves clients on the port of `client`, not on the one of its definition (default: false). */
  hasGivenPort?: boolean;
  /** The admin port on this machine; null: the node has not reported it yet, or has none. */
  adminPort: number | null;
}>;

/**
 * A system under test. It defines each node's command and client protocol; the environment decides where and when the node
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
  /** Whether the node serves clients now. Applies its own timeout. */
  isReady(at: NodeAddress): Promise<boolean>;
  /** The reason why `isReady` last returned false; null or absent: unknown. */
  refusal?(node: string): string | null;
  /** Null without an answer within `timeoutMs`. */
  status(at: NodeAddress, timeoutMs: number): Promise<StatusReport | null>;
  /** The digest of the node's state; null without an answer. Absent: the system has none. */
  digest?(at: NodeAddress, timeoutMs: number): Promise<StateDigest | null>;
  /** Absent: a schedule of messages cannot be played to the system. */
  readonly steering?: SteeringSupport;
  /** Absent: the quorums of the system cannot be changed while it runs. */
  readonly quorumControl?: QuorumControl;
  /** Custom faults from the system definition, by name. */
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
  /** Values to redact from logs, by name. */
  readonly secrets: Readonly<Record<string, string>>;
  /** The shell script that runs the node. */
  script(node: LocalNode, occasion: 'first' | 'restart'): string;
  /** Called once, when all nodes are ready for the first time. */
  prepare(nodes: readonly ClusterNode[]): Promise<void>;
}

/**
 * The reason for a node start: the first start (`join`: after the first node), or a restart, alone or after all nodes died.
 * `replacement`: the node is a new member and must start without data.
 */
export type StartOccasion = 'first' | 'join' | 'restart' | 'after-all-died' | 'replacement';

/** The source of a system's image. `packages`: Debian packages; `folder`: a directory with a Dockerfile. */
export type ImageSource =
  | Readonly<{ packages: readonly string[] }>
  | Readonly<{ folder: string }>
  | Readonly<{ name: string }>;

/**
 * Nodes that are defined or started externally. `compose`: the absolute paths of Compose files, with the `profiles` to enable;
 * `isList`: the definition lists the files, so no override file is added.
 * `containers`: the label, as `name=value`, of containers that are already running. `services` selects among them.
 */
export type ForeignNodes = Readonly<{ services?: readonly string[] }> &
  (
    | Readonly<{ compose: readonly string[]; profiles?: readonly string[]; isList?: boolean }>
    | Readonly<{ containers: string }>
  );

/** How the nodes of a system run in containers. */
export interface ContainerSetup {
  /** For foreign nodes, only `readyTimeoutMs` and `prepare` are used. */
  readonly image: ImageSource | ForeignNodes;
  /** Whether the first node has to be ready before the others start. */
  readonly startsFirstAlone: boolean;
  /** Time limit for a node to become ready after a start. */
  readonly readyTimeoutMs: number;
  environment(node: ClusterNode): Readonly<Record<string, string>>;
  /** Values to redact from logs, by name (default: none). */
  readonly secrets?: Readonly<Record<string, string>>;
  /** The data directories of a node. They lose unsynced data when the power fails. */
  readonly data: readonly string[];
  /** Files that the container gets before its first start: path → text. */
  files(node: ClusterNode): Readonly<Record<string, string>>;
  /**
   * The shell script that runs the node. A list is a program with its arguments, which needs no shell and is the same for every occasion;
   * it may contain secrets. Null: use the image's default command.
   */
  script(node: ClusterNode, occasion: StartOccasion): string | readonly string[] | null;
  /**
   * A shell script that prints the progress of a stopped node's data as a number. After all nodes have died, the node with the greatest
   * number starts alone, with the occasion `after-all-died`, and the others follow with `restart`. Null: they start together.
   */
  progressScript(node: ClusterNode): string | null;
  /** Called once, when all nodes are ready for the first time. */
  prepare(nodes: readonly ClusterNode[]): Promise<void>;
}

/** The first line that a node prints on stdout, as JSON: the ports on which it listens. */
export type ListeningLine = Readonly<{ event: 'listening'; peerPort: number; clientPort: number; adminPort: number }>;
