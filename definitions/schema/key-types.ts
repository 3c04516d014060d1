// Generated from data-keys.ts and yaml-keys.ts by "npm run schemas". Do not edit.

/** The keys of a definition whose values are plain data. */
export type DefinitionData = Readonly<{
  /** The Debian packages of the image. */
  packages?: readonly string[];
  /** Or the name of an image, or its archive `FILE.tar`. It may contain settings: `postgres:{tag}`. */
  image?: string;
  /** Or the folder of a Dockerfile. */
  dockerfile?: string;
  /**
   * Adds the settings `version` and `upgrade`, for the first package of a list. If `settings` has a default for it, the definition
   * needs no other image.
   */
  versions?: Readonly<{
    /** Packages on conda-forge. */
    conda?: readonly string[];
    /** Packages in Debian. */
    debian?: readonly string[];
  }>;
  /** Or the Compose files that define the nodes. */
  compose?: string | readonly string[];
  /** Or the label of running containers, as `name=value`. */
  containers?: string;
  /** The Compose profiles to enable (default: `COMPOSE_PROFILES`). */
  profiles?: readonly string[];
  /** The services that are nodes (default: those with the same image, or all running containers). */
  services?: readonly string[];
  /** The number of nodes (default: 3). `--nodes` overrides it. Externally defined nodes determine their own count. */
  nodes?: number;
  /**
   * Sizes such as `5/3/3/4`, or a quorum file. Replaces `nodes` and `needs`. `--quorums` overrides it. The settings then have
   * `phase1`, `classic` and `fast` (the sizes), and `quorums` (the content of a quorum file).
   */
  quorums?: string;
  /** For `--nemesis quorum-change`: the nodes restart one by one with new quorums. */
  changeQuorums?: 'rolling-restart';
  /** Zones that faults can target: `2,1` or `a=n1,n2;b=n3`. `--zones` overrides them. */
  zones?: string;
  /**
   * Further ports of a node: `{ raft: 2380 }`. A local process gets free ports instead, so use `{port:raft}` and `{address:raft}`, or
   * in a module `namedPorts` and `advertised` of the node.
   */
  ports?: Readonly<Record<string, number>>;
  /** The settings of `--set`, with their defaults. Others are refused. */
  settings?: Readonly<Record<string, string>>;
  /** The values that a setting may have (default: any): a list, or `number` for whole numbers from 0. */
  choices?: Readonly<Record<string, readonly string[] | 'number'>>;
  /** The settings of upgraded nodes. */
  upgrade?: Readonly<Record<string, string>>;
  /** What `hunt` may draw. */
  hunt?: Readonly<{
    /** The values to draw for each setting. The system has to keep its promises with each of them. Other settings are never drawn. */
    settings?: Readonly<Record<string, readonly string[]>>;
    /** Further faults that the system has to survive, such as `power`. */
    faults?: readonly string[];
    /** Workloads and faults that are not drawn. */
    without?: readonly string[];
    /** The numbers of nodes of dense runs (default without `nodes`: 3, 3, 5, 3). */
    nodes?: readonly number[];
  }>;
  /** Environment variables that nodes and clients get, and that are never stored. Their values are also among the settings. */
  secrets?: readonly string[];
  /** The data directories of a container, for the faults `power` and `disk`. */
  data?: readonly string[];
  /** `first-alone`: the others start when the first node is ready (default: `together`). */
  start?: 'together' | 'first-alone';
  /** The time that a node may take to become ready (default: 60). */
  startSeconds?: number;
  /**
   * A node that uses more memory is killed (default: 4096 if simulated). It applies to simulated nodes and to processes, and replaces
   * `mem_limit` of a Compose file.
   */
  memoryMegabytes?: number;
  /** A longer log is cut, and the run is not valid (default: 256). It applies to simulated nodes and to processes. */
  logMegabytes?: number;
  /** The connected nodes needed for progress (default: no progress is promised during a fault). */
  needs?: 'majority' | number;
  /** The default load. The command line overrides it. */
  load?: Readonly<{
    /** As `--concurrency`. */
    concurrency?: string;
    /** As `--rate`. */
    rate?: string;
    /** For the workload `append`. */
    lists?: Readonly<{
      /** The lists in use at the same time. */
      keysInUse: number;
      /** The appends after which a list is replaced. */
      appendsPerKey: number;
      /** The most micro-operations in a transaction. */
      microsMax: number;
      /** The share of transactions that read every list; the others only append. */
      scanFraction?: number;
      /** `even`: few transactions conflict (default: `skewed`). */
      keys?: 'even' | 'skewed';
    }>;
  }>;
  /** What the workloads omit: `cas`, `commit`, or `zero` (0). */
  without?: readonly string[];
  /** Whether logs may have duplicates. */
  delivery?: 'exactly-once' | 'at-least-once';
  /**
   * The system serves clients again within 20 seconds after the last heal. A run that does not recover is `invalid` if this is set,
   * and `unknown` otherwise.
   */
  promisesRecovery?: boolean;
  /**
   * The time that replicas may take to agree. The final reads wait this long (default: no wait). It is for a system that spreads
   * writes in the background, and begins after the last write and heal.
   */
  agreeSeconds?: number;
  /**
   * An operation that is sent again with its request id takes effect once. That holds at whichever nodes it arrives, and they repeat
   * its answer. `--resend` and `--pipeline` need it.
   */
  deduplicates?: boolean;
  /**
   * Log texts or `/patterns/` which show that a node has detected damage. A text between slashes is a regular expression, unless it is
   * a path.
   */
  alarms?: readonly (string | RegExp)[];
  /** Log lines that are no violation, although they match `alarms` or look like a crash. */
  allowedAlarms?: readonly (string | RegExp)[];
  /** The messages of Antithesis assertions that may fail. */
  allowedAssertions?: readonly string[];
  /** The text before the term in the log of a node that has won an election. */
  leaderLog?: string;
}>;

/** A definition file as its schema reads it. */
export type YamlDefinition = DefinitionData &
  Readonly<{
    port?: number;
    command?: string | readonly string[];
    process?: string;
    processes?: Readonly<Record<string, string>>;
    environment?: Readonly<Record<string, string>>;
    files?: Readonly<Record<string, string | Readonly<{ from?: string; template?: string }>>>;
    prepare?: readonly (string | Readonly<{ request?: string; command?: string; at?: 'leader' | 'all' | 'others' }>)[];
    claims?:
      | 'log'
      | Readonly<{
          file?: string;
          id?: string;
          promise?: readonly string[];
          vote?: readonly string[];
          choice?: readonly string[];
          election?: readonly string[];
        }>;
    register?: Readonly<{
      read: YamlRequest;
      write: YamlRequest;
      cas?: YamlRequest;
      version?: string;
      revision?: string;
    }>;
    log?: Readonly<{
      send: YamlRequest;
      poll: YamlRequest;
      offset?: string;
      value?: string;
      start?: string;
      commit?: YamlRequest;
      committed?: YamlRequest;
    }>;
    ready?: YamlRequest;
    leader?: YamlRequest;
    term?: string;
    digest?: Readonly<{ request: YamlRequest; applied: string; hash: string }>;
    localRead?: YamlRequest;
    headers?: Readonly<Record<string, string>>;
    tls?: Readonly<{ ca: string; cert?: string; key?: string }>;
    fail?: readonly number[];
    notLeader?: readonly number[];
    missing?: readonly number[] | Readonly<{ status?: readonly number[]; text?: string }>;
    client?: string;
    workloads?: readonly string[];
    keys?: 'strings' | 'numbers';
    actions?: Readonly<Record<string, string | Readonly<{ request?: string; command?: string; at?: 'leader' }>>>;
    members?: Readonly<{
      remove: string | Readonly<{ request?: string; command?: string }>;
      add?: string | Readonly<{ request?: string; command?: string }>;
      join?: Readonly<Record<string, string>>;
      startFirst?: boolean;
    }>;
    $schema?: string;
  }>;

/** An HTTP request as one line, or with its own headers. */
export type YamlRequest = string | Readonly<{ request: string; headers?: Readonly<Record<string, string>> }>;
