import type { AppendOptions, ClusterNode, CustomFault, HuntOffer, LocalNode, StartOccasion } from '#interfaces';
import type { ClaimsDefinition } from './defined-claims.ts';
import type { WorkloadDefinition } from './workload-definition.ts';

/** The values of `--set key=value`, merged over the definition's defaults. */
export type Settings = Readonly<Record<string, string>>;

/**
 * Throw this when an operation certainly had no effect. After any other error its outcome is unknown, which weakens the check but never
 * gives a wrong verdict. Reads have no effect in any case.
 */
export class DefiniteFailure extends Error {
  override readonly name = 'DefiniteFailure';
}

/** No connection was made, so nothing was sent. A client may then switch to another node. */
export class NotConnected extends DefiniteFailure {
  readonly isSent = false;
}

/** One client's connection to one node. It performs one operation at a time. */
export interface Session {
  /**
   * Performs an operation, such as `write` with a value and a key, and returns what it read. `key` is absent for operations whose value
   * names the keys, such as transactions. `request.id` is unique for each operation, and the same when `--resend` sends it again.
   */
  // oxlint-disable-next-line typescript/no-explicit-any -- the client knows the values of its operations
  perform(f: string, value: any, key?: string, request?: Readonly<{ id: number }>): Promise<unknown>;
  /** The node that answered the latest operation, if the client may go to others than its own: its name, `host` or `host:port`. */
  readonly answeredBy?: string | undefined;
  close?(): unknown;
}

/** `concurrency` and `rate` are as on the command line, and `lists` are the options of the workload `append`. */
export type Load = Readonly<{
  concurrency?: string;
  rate?: string;
  lists?: AppendOptions;
}>;

/** A system that can be tested: its image, its nodes and its clients. `s` are the settings of the run. */
export type SystemDefinition = Readonly<{
  /** Debian packages of the image, or `image`: the name of an image, or `dockerfile`: the folder of a Dockerfile. */
  packages?: readonly string[];
  /** It may contain settings: `postgres:{tag}`. */
  image?: string;
  dockerfile?: string;
  /**
   * The packages that provide other versions, on conda-forge and in Debian. They add the setting `version`, which applies to the first
   * package of a list. If `settings` has a default for it, the definition needs no other image.
   */
  versions?: Readonly<{ conda?: readonly string[]; debian?: readonly string[] }>;
  /** Alternatively, externally defined nodes: one or more Compose files, or the label of running containers, as `name=value`. */
  compose?: string | readonly string[];
  containers?: string;
  /** The Compose profiles to enable (default: those of `COMPOSE_PROFILES`). */
  profiles?: readonly string[];
  /** Which services are the nodes (default: those with the same image; for running containers, all of them). */
  services?: readonly string[];
  /** The number of nodes; `--nodes` overrides it. Externally defined nodes determine their own count. */
  nodes?: number;
  /**
   * The quorums of the nodes: sizes such as `5/3/3/4` or `5/4/2`, or a quorum file. They set the number of nodes, and `--quorums` overrides
   * them. The settings `s` then have `phase1`, `classic` and `fast` (the sizes), and `quorums` (the content of a quorum file).
   */
  quorums?: string;
  /** How the quorums of a running cluster change, for `--nemesis quorum-change`: the nodes restart one by one with the new settings. */
  changeQuorums?: 'rolling-restart';
  /** @internal Those of {phase1}, {classic}, {fast} and {quorums} that a YAML definition uses. */
  usedQuorumPlaceholders?: readonly string[];
  /**
   * Where the nodes report their promises, votes and choices, which every run then checks. `log`: as JSON in the lines of their logs. It
   * needs `quorums`, or `needs: 'majority'`.
   */
  claims?: 'log' | ClaimsDefinition;
  /** The zones of the nodes, such as `2,1` or `a=n1,n2;b=n3`; `--zones` overrides them. Faults can target zones. */
  zones?: string;
  /**
   * Further ports of a node by name, such as `{ raft: 2380 }`. Commands and clients read them from `namedPorts` of their `ClusterNode`,
   * because a local process gets free ports instead. Nodes reach each other at the addresses in `advertised`.
   */
  ports?: Readonly<Record<string, number>>;
  /** The settings and their defaults. Others are refused. */
  settings?: Settings;
  /** The values that a setting may have; `number`: whole numbers from 0. A setting that is not named here may have any value. */
  choices?: Readonly<Record<string, readonly string[] | 'number'>>;
  /** The settings and further faults that `hunt` may draw, and the workloads and faults that it must not. */
  hunt?: HuntOffer;
  /**
   * Environment variables that are passed on to the nodes, such as `PASSWORD`. Their values are also in `s`. They never appear in the store
   * or in reports.
   */
  secrets?: readonly string[];
  /** Environment variables of a node. */
  environment?: (s: Settings, at: ClusterNode) => Readonly<Record<string, string>>;
  /** Files that a container gets before its first start: path → text. */
  files?: (at: ClusterNode, s: Settings) => Readonly<Record<string, string>>;
  /**
   * The shell command that runs a node in the foreground; absent: the image's default command. A list is a program with its arguments, for
   * images without a shell. It is the same for every start.
   */
  command?: (at: ClusterNode, s: Settings, occasion: StartOccasion) => string | readonly string[];
  /** Shell commands that run beside `command` in each container, in the foreground. `kill@NAME` and `pause@NAME` hit only the named one. */
  processes?: Readonly<Record<string, (at: ClusterNode, s: Settings) => string>>;
  /**
   * The shell command that runs a node as a process of this machine, for `--environment process`, in the folder of the definition. With it,
   * a definition needs no image. Clients then reach a node at `port` of their `ClusterNode`. It takes the place of `command`, `files` and
   * `processes`.
   */
  process?: (at: LocalNode, s: Settings, occasion: 'first' | 'restart') => string;
  /** The directories with the data of a node, for the faults `power` and `disk`. */
  data?: readonly string[];
  /**
   * For systems whose nodes cannot re-form a cluster after all have died: a shell command that prints the progress of a
   * stopped node's data, as a number. The node with the highest number then starts alone, with the occasion
   * `after-all-died`. The others follow with `restart` when it is ready. Absent: all start together, each with
   * `after-all-died`.
   */
  progress?: (at: ClusterNode, s: Settings) => string;
  /** `first-alone`: the others start when the first node is ready. */
  start?: 'together' | 'first-alone';
  /** The time that a node may take to become ready (default: 60). */
  startSeconds?: number;
  /** Whether the node serves clients. Polled until it returns a truthy value. `listening`: only a connection was made. */
  ready: (at: ClusterNode, s: Settings) => Promise<unknown>;
  /** Called once when all nodes are ready, for example to create tables. */
  prepare?: (at: ClusterNode, s: Settings) => Promise<unknown>;
  /** Whether the node reports that it is the leader. */
  leader?: (at: ClusterNode, s: Settings) => Promise<boolean>;
  /** The number of connected nodes needed for progress; absent: no progress is promised during a fault. */
  needs?: 'majority' | number;
  /**
   * The consistency model that the documentation of the system promises for the transactions of `append`, as a value of
   * `check --consistency` (default: strict-serializable).
   */
  promises?: (s: Settings) => string;
  /** The default load for the system. The command line overrides it. */
  load?: Load;
  /** @internal The HTTP statuses that a YAML definition lists in `fail`. */
  failStatuses?: readonly number[];
  /** Unsupported operations, such as `cas`. The workloads omit them. */
  without?: readonly string[];
  /**
   * Whether the system promises to serve clients again within 20 seconds after all faults have been healed. A run that does not recover is
   * `invalid` if this is set, and `unknown` otherwise.
   */
  promisesRecovery?: boolean;
  /**
   * The time that the replicas may take to agree, for a system that spreads writes in the background. The final reads wait this long after
   * the last write and heal (default: they do not wait).
   */
  agreeSeconds?: number;
  /**
   * Whether the system executes an operation only once, at whichever nodes it arrives with the same request id, and repeats its answer.
   * `--resend` and `--pipeline` need it.
   */
  deduplicates?: boolean;
  /** Log texts which show that a node has detected damage. A text between slashes is a regular expression, unless it is a path. */
  alarms?: readonly (string | RegExp)[];
  /** Log lines that are no violation, although they match `alarms` or look like the report of a crash. Written like `alarms`. */
  allowedAlarms?: readonly (string | RegExp)[];
  /** Custom faults, for `--nemesis NAME`. */
  customFaults?: Readonly<Record<string, CustomFault>>;
  /** @deprecated The earlier name of `customFaults`. */
  ownFaults?: Readonly<Record<string, CustomFault>>;
  /** Custom workloads. Their clients are in `workloads`, under the same name. */
  customWorkloads?: Readonly<Record<string, WorkloadDefinition>>;
  /** @deprecated The earlier name of `customWorkloads`. */
  ownWorkloads?: Readonly<Record<string, WorkloadDefinition>>;
  /** For each workload name, a function that opens a client session at a node. */
  workloads: Readonly<Record<string, (at: ClusterNode, s: Settings) => Promise<Session> | Session>>;
}>;

/** Returns the fault definition unchanged, so that TypeScript checks it and infers its types. */
export function defineFault(definition: CustomFault): CustomFault {
  return definition;
}

/** Returns the definition unchanged, so that TypeScript checks it and infers its types. */
export function defineSystem(definition: SystemDefinition): SystemDefinition {
  return definition;
}
