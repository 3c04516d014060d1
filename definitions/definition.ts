import type {
  Action,
  ActionAttempt,
  Address,
  ClusterNode,
  CustomFault,
  LocalNode,
  Members,
  StartAs,
  StartOccasion,
} from '#interfaces';
import type { ClaimsDefinition } from './claims/defined-claims.ts';
import type { DefinedSteps } from './nodes/first-steps.ts';
import type { DefinitionData, RoleData, YamlDefinition } from './schema/key-types.ts';
import type { ReportedByNode } from './speaks/server-settings.ts';
import type { Speaks } from './speaks/speaks-field.ts';
import type { Spoken } from './speaks/spoken-cluster.ts';
import type { WorkloadDefinition } from './workload-definition.ts';
import type { HttpRoutes } from './yaml/http-routes.ts';

/** The values of `--set key=value`, merged over the definition's defaults. */
export type Settings = Readonly<Record<string, string>>;

/**
 * Throw this when an operation certainly had no effect. After any other error its outcome is unknown, which weakens the check but never
 * gives a wrong verdict. Reads have no effect in any case.
 */
export class DefiniteFailure extends Error {
  override readonly name = 'DefiniteFailure';

  /** It is a frequent answer, and only its message is recorded. So it has no stack trace, which is expensive. */
  constructor(message?: string, options?: ErrorOptions) {
    const { stackTraceLimit } = Error;
    Error.stackTraceLimit = 0;
    super(message, options);
    Error.stackTraceLimit = stackTraceLimit;
  }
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
  /** The revision in the latest answer, if it has one. For one key, it must never go back. From 2^53 on it cannot be a `number`. */
  readonly revision?: number | bigint | string | undefined;
  close?(): unknown;
}

/** The hash of a node's state after `applied` entries of its log. */
export type StateHash = Readonly<{ applied: number | bigint | string; hash: string | number | bigint }>;

/** `concurrency` and `rate` are as on the command line, and `lists` are the options of the workload `append`. */
export type Load = NonNullable<DefinitionData['load']>;

/** A system that can be tested: its image, its nodes and its clients. */
export type SystemDefinition = DefinitionData &
  DefinitionFunctions &
  Readonly<{
    /** @internal Those of {phase1}, {classic}, {fast} and {quorums} that a YAML definition uses. */
    usedQuorumPlaceholders?: readonly string[];
    /** @internal The folder in which the commands of actions and of `once` run, without containers. */
    folder?: string;
    /** @internal The HTTP statuses that a YAML definition lists in `fail`. */
    failStatuses?: readonly number[];
    /** @internal The key `eventually` of a YAML definition. `history`: a path. `workload`: the one that it checks; null: each. */
    finalCheck?: Readonly<{
      script: (at: ClusterNode, s: Settings, history: string) => string;
      withinMs: number;
      workload: string | null;
    }>;
    /** @internal The key `marks`. `request`: its write in a few words. `logins`: the credentials in its lines. `prove` comes before its clients. */
    pasted?: Readonly<{
      address: Address;
      request: string;
      /** Whether `power` is in `hunt.faults` only by default. */
      addsPower: boolean;
      logins: readonly (readonly [name: string, value: string])[];
      prove: (at: ClusterNode, signal?: AbortSignal) => Promise<void>;
    }>;
    /** @internal The written keys of a YAML file with `look`, until a look has settled the others. */
    openKeys?: YamlDefinition;
    /** @internal Whether its probes may start programs, and so need `removed` of their nodes. */
    startsPrograms?: boolean;
    /** @internal The key `port` of a definition in YAML. */
    containerPort?: number | undefined;
    /** @internal The names of the ports that the clients and the nodes of a role use in YAML. The client port is ''. */
    usedPorts?: (role: string | undefined) => Readonly<{ byClients: readonly string[]; byNodes: readonly string[] }>;
    /** @internal Whether it is a YAML definition whose clients, probes and actions are all plain HTTP requests. */
    sendsOnlyRequests?: boolean;
    /** @internal Whether `notLeader` has a text or is empty, which turns its default off. */
    declaresFollowers?: boolean;
    /** @internal As in `System`. */
    lacksCreate?: () => boolean;
    /** @internal What the HTTP clients of a YAML definition share: the nodes to which they may go on, and idle connections. */
    routes?: HttpRoutes;
    /** @internal The key `speaks` of a YAML definition. */
    speaks?: Speaks;
    /** @internal What its Compose file says about those nodes, once they have their client. */
    spoken?: Spoken;
    /** @internal Asks those nodes for the settings on which their promises depend. */
    askSettings?: (first: ClusterNode) => Promise<ReportedByNode>;
    /** @internal The key `prepare` of a YAML definition. */
    firstSteps?: DefinedSteps;
    /** @internal The files that a YAML definition gives a local process: path in its `filesFolder` → text. */
    localFiles?: (at: LocalNode, s: Settings) => Readonly<Record<string, string>>;
    /** @internal What a YAML definition with `proposers` says of the other nodes. Absent: they are asked with `ready`. */
    acceptors?: RoleDefinition;
    /** @internal Warns of the keys of a YAML definition that such a run ignores, and of addresses that it cannot make equal. */
    warnOfIgnoredKeys?: (run: Readonly<{ runsImage: boolean; isVirtual: boolean }>) => void;
  }>;

/** One program of a system. What it leaves out, it takes from the top level of the definition. */
export type RoleDefinition = RoleData &
  Partial<
    Pick<
      DefinitionFunctions,
      'command' | 'process' | 'environment' | 'files' | 'ready' | 'leader' | 'once' | 'prepare' | 'members' | 'progress'
    >
  > &
  Readonly<{
    /** @internal The key `prepare` of a role in YAML. */
    steps?: DefinedSteps['steps'];
  }>;

/** The nodes that only propose. Without a `command` or `process` of their own, they start like the acceptors. */
export type Proposers = Pick<DefinitionFunctions, 'command' | 'process'> &
  Readonly<{
    /** Their number (default: 2). They are called p1, p2, and so on. */
    nodes?: number;
    /** With `compose` or `containers`: those of the nodes that are the proposers. */
    services?: readonly string[];
  }>;

/** The commands and clients of a definition. `s` are the settings of the run. */
export type DefinitionFunctions = Readonly<{
  /**
   * Where the nodes report their promises, votes and choices, which every run then checks. `log`: as JSON in the lines of their logs. It
   * needs `quorums`, or `needs: 'majority'`.
   */
  claims?: 'log' | ClaimsDefinition;
  /** Environment variables of a node. */
  environment?: (s: Settings, at: ClusterNode) => Readonly<Record<string, string>>;
  /** Files that a container gets before its first start: path → text. */
  files?: (at: ClusterNode, s: Settings) => Readonly<Record<string, string>>;
  /**
   * The shell command that runs a node in the foreground; absent: the image's default command. A list is a program with its arguments, for
   * images without a shell. It is the same for every start.
   */
  command?: (at: ClusterNode, s: Settings, occasion: StartOccasion) => string | readonly string[];
  /** Shell commands that run beside `command`, or else beside `process`, in the foreground. In an image, `kill@NAME` and `pause@NAME` hit one of them. */
  processes?: Readonly<Record<string, (at: ClusterNode & Partial<LocalNode>, s: Settings) => string>>;
  /**
   * The shell command that runs a node as a process of this machine, for `--environment process`, in the folder of the definition. With it,
   * a definition needs no image. Clients then reach a node at `port` of their `ClusterNode`. It takes the place of `command`, `files` and
   * `processes`.
   */
  process?: (at: LocalNode, s: Settings, occasion: 'first' | StartAs) => string;
  /** The shell command that fills `at.data`, such as `initdb`. It runs once for a hunt, and a new node begins with a copy of its result. */
  once?: (at: ClusterNode & Readonly<{ data: string }>, s: Settings) => string;
  /**
   * The different programs of a system, by their names. `ready`, `leader`, `digest`, `localRead`, `members` and `progress` of the top level
   * are only for the roles that serve clients.
   */
  roles?: Readonly<Record<string, RoleDefinition>>;
  /**
   * Further nodes that serve the clients and never vote. The other nodes are then only acceptors, and `quorums`, `nodes` and `needs` count
   * only those. `ready` is called for both roles, and `leader`, `digest` and `localRead` only for proposers.
   */
  proposers?: Proposers;
  /**
   * For systems whose nodes cannot re-form a cluster after all have died: a shell command that prints the progress of a
   * stopped node's data, as a number. The node with the highest number then starts alone, with the occasion
   * `after-all-died`. The others follow with `restart` when it is ready. Absent: all start together, each with
   * `after-all-died`.
   */
  progress?: (at: ClusterNode, s: Settings) => string;
  /** Whether the node serves clients. Polled until it returns a truthy value. `listening`: only a connection was made. */
  ready: (at: ClusterNode, s: Settings) => Promise<unknown>;
  /** Called once when all nodes are ready, for example to create tables. */
  prepare?: (at: ClusterNode, s: Settings) => Promise<unknown>;
  /** Whether the node reports that it is the leader. Instead of `true` it may give its term, which no other node may lead. */
  leader?: (at: ClusterNode, s: Settings) => Promise<boolean | Readonly<{ term: number | bigint | string }>>;
  /** The node's own state. Both parts have to be of the same moment. Equal indexes must have equal hashes. */
  digest?: (at: ClusterNode, s: Settings) => Promise<StateHash>;
  /** The value of a key in the node's own state. All nodes must have the same one after the final calm and `agreeSeconds`. */
  localRead?: (at: ClusterNode, s: Settings, key: string) => Promise<unknown>;
  /**
   * The consistency model that the documentation of the system promises for the transactions of `append`, as a value of
   * `check --consistency` (default: strict-serializable).
   */
  promises?: (s: Settings) => string;
  /** What operators do to a running node, such as a compaction, for `--nemesis NAME` and hunts. */
  actions?: Readonly<Record<string, Action>>;
  /** How an operator changes the members, for `--nemesis remove-member`, `replace-member` and hunts. */
  members?: Members;
  /**
   * How one request gives the running cluster other members and quorums, in the runs that have these `settings`. `perform` finds the new
   * quorums in the setting `quorums`. Before it, each new node starts with the old ones, of which it is no member. `all` has the nodes of both.
   */
  reconfigure?: Readonly<{ perform: ActionAttempt; settings?: Settings }>;
  /** Custom faults, for `--nemesis NAME`. */
  customFaults?: Readonly<Record<string, CustomFault>>;
  /** Custom workloads. Their clients are in `workloads`, under the same name. */
  customWorkloads?: Readonly<Record<string, WorkloadDefinition>>;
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
