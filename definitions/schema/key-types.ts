// Generated from data-keys.ts and yaml-keys.ts by "npm run docs:generate". Do not edit.

/** The keys of a definition whose values are plain data. */
export type DefinitionData = Readonly<{
  /** Debian packages, from which Ballotproof builds the image of the nodes. */
  packages?: readonly string[];
  /** The image of the nodes: its name, or an archive `FILE.tar`. It may contain settings: `postgres:{tag}`. */
  image?: string;
  /**
   * The folder of a Dockerfile that builds the image of the nodes. Each run builds it with your own `docker` command, so your cached
   * layers, your logins and BuildKit apply. The latest builds of 20 folders are kept as images named `ballotproof-build`. The build
   * argument `BASE` names a local Debian image. A Dockerfile that begins with `ARG BASE` and `FROM ${BASE}` needs no registry.
   */
  dockerfile?: string;
  /**
   * Packages that have releases of your system. `--set version=3.5` then installs that version of the first package, and `--set
   * upgrade=3.6` names the version for upgrades. Ballotproof looks on conda-forge first, and then in Debian bookworm, trixie and sid.
   * `version=3` is the newest 3.x of the first source that has one. The report names the installed version. Without a version, the
   * nodes run their usual image or program. If `settings` has a default for `version`, the definition needs no other image. Real
   * processes cannot run a downloaded version. With `--set version=`, they run the program that is installed on your machine. In an
   * image, the packages of conda-forge are in `/opt/conda` and on the `PATH`. The latest 20 images are kept as `ballotproof-version`.
   * Remove one to get a newer 3.x. For a simulated `process`, the packages are unpacked into `~/.cache/ballotproof/versions`, and
   * `$BALLOTPROOF_UNPACKED` is their folder. Those of Debian need `apt-get`, but no root, and their shared libraries have to be
   * installed on your machine.
   */
  versions?: Readonly<{
    /** Packages on conda-forge. */
    conda?: readonly string[];
    /** Packages in Debian. */
    debian?: readonly string[];
  }>;
  /**
   * The shell command that builds the program in a fresh checkout, such as `make`. Only the search for the commit of a bug runs it. It
   * runs in the folder of the definition. A Dockerfile and a Compose `build` need none. With `image`, it has to give the image the
   * name `$BALLOTPROOF_IMAGE`.
   */
  build?: string;
  /**
   * The Compose file or files that define the nodes. Compose itself reads them, so variables, `.env`, `extends` and `include` work.
   * For one file with a default name, such as `compose.yaml`, its override file is read too. If `COMPOSE_FILE` begins with that file,
   * the files in that variable are read instead. To read only the files that you name, write a list.
   */
  compose?: string | readonly string[];
  /**
   * A label, as `name=value`. The running containers that have it are the nodes. A node has the name of its service, or that of its
   * container if the service has several. It keeps its restart policy.
   */
  containers?: string;
  /** The Compose profiles to enable (default: `COMPOSE_PROFILES`). */
  profiles?: readonly string[];
  /**
   * Whether the system may reach other machines, and the containers that a run starts also servers on your own (default: false).
   * Builds always may, and simulated services never do.
   */
  reachesOutside?: boolean;
  /**
   * The services that are nodes (default: those with the same image, or all running containers). The default leaves out one-off jobs
   * that other services wait for. Services that are no nodes run too, but get no faults.
   */
  services?: readonly string[];
  /** The Compose services that have to end with status 0 before a run begins. */
  jobs?: readonly string[];
  /** The number of nodes (default: 3). `--nodes` overrides it. */
  nodes?: number;
  /**
   * The quorums of a Paxos system, as a quorum file or as sizes. `5/3/3/4` means 5 nodes, with quorums of 3 in phase 1, 3 in classic
   * rounds and 4 in fast rounds. It replaces `nodes` and `needs`. `--quorums` overrides it. The settings then have `phase1`, `classic`
   * and `fast` (the sizes), and `quorums` (the content of a quorum file).
   */
  quorums?: string;
  /** What your software does with its quorums. It decides which quorums are safe, and how `quorum certify` tests and changes them. */
  quorumModel?: Readonly<{
    /** Whether each round has one owner, as in Paxos, or is won by a vote, as in Raft and ZooKeeper. */
    rounds?: 'owned' | 'elected';
    /**
     * What an operator can set: the size of each quorum, the weights and groups of which a quorum has more than half, or only the
     * members. With `weights` or `members`, `needs: majority` can take the place of `quorums`.
     */
    settable?: 'sizes' | 'weights' | 'members';
    /** Which value a new leader picks after a fast round: one with at least L + F − N votes, or the one with the most votes. */
    picks?: 'threshold' | 'most-votes';
    /**
     * Whether a node gets the writes that it has missed by itself, and cannot lead without them, as in Raft and ZooKeeper. Without it,
     * each step of a change says that every key has to be read or written again.
     */
    catchesUp?: boolean;
  }>;
  /**
   * How `--nemesis quorum-change` gives the nodes new quorums: by restarting them one by one. A Compose file gets them in the
   * variables `phase1`, `classic`, `fast` and `quorums`.
   */
  changeQuorums?: 'rolling-restart';
  /**
   * Groups of nodes that a fault can hit together, such as data centres. Give their sizes (`2,1`) or their members (`a=n1,n2;b=n3`).
   * `--zones` overrides them.
   */
  zones?: string;
  /**
   * Names for the ports of a node other than the client port, such as `{ raft: 2380 }`. A local process gets free ports instead, so
   * use `{port:raft}` and `{address:raft}`, or in a module `namedPorts` and `advertised` of the node.
   */
  ports?: Readonly<Record<string, number>>;
  /**
   * Your own settings, with their defaults. Each is a placeholder, and `--set name=value` changes it. `--set` refuses other names. A
   * value is plain text, so a placeholder in it stays.
   */
  settings?: Readonly<Record<string, string>>;
  /** The values that a setting may have (default: any): a list, or `number` for whole numbers from 0. */
  choices?: Readonly<Record<string, readonly string[] | 'number'>>;
  /**
   * The settings that change when `--nemesis upgrade` restarts a node, such as `{ binary: ./new }`. With `compose`, they are variables
   * of the Compose file.
   */
  upgrade?: Readonly<Record<string, string>>;
  /** Changes the settings, faults and workloads from which a hunt chooses its runs. */
  hunt?: Readonly<{
    /**
     * The values that a hunt tries for each setting. The system has to keep its promises with each of them. Other settings are never
     * drawn.
     */
    settings?: Readonly<Record<string, readonly string[]>>;
    /**
     * Faults that a hunt uses in addition to its usual ones, such as `power`. The system has to survive them. A hunt is refused if one
     * of them cannot run in its environment, unless `--nemesis` names the faults.
     */
    faults?: readonly string[];
    /** For a fault, the values of `hunt.settings` that a run needs for it, such as `{ power: [fsync=always] }`. */
    onlyWith?: Readonly<Record<string, readonly string[]>>;
    /**
     * Workloads and faults that a hunt leaves out. `kill` also removes `stop` and `crash`, `pause` removes `stall`, and `link` removes
     * `connection`. It also takes variants, actions, `first-start` (crashes in a first start) and `baseline-data` (starting on a
     * baseline's data).
     */
    without?: readonly string[];
    /**
     * The cluster sizes for simulated runs with overlapping faults (default: 3, 3, 5, 3, unless the definition fixes the number of
     * nodes). If the system does not start with one of them, the hunt says so and leaves it out.
     */
    nodes?: readonly number[];
  }>;
  /** Bugs that are being worked on. Hunts, nightly runs and `retest` show them, but do not fail because of them. */
  known?: readonly Readonly<{
    /** Copy it from the report of a hunt, a nightly run or a retest. */
    fingerprint: string;
    /**
     * How easily the bug has shown, as the report has it. The entry then covers no failure that comes from easier steps, or much more
     * often.
     */
    fails?: string;
    /** Where the finding is tracked. */
    ticket?: string;
    /** The last day on which it is suppressed, such as `2027-01-31`. */
    until?: string;
  }>[];
  /**
   * Environment variables that nodes and clients get, and that are never stored. Each is a placeholder, also in base64 as
   * `{NAME|base64}`. The functions of a module find them among the settings. In a shell command, the placeholder becomes a reference
   * to the variable, so the stored command does not contain the value. Such a secret is hidden in logs, reports and data. In texts, so
   * are any 8 consecutive characters of it. The command of `eventually` gets the true responses. If Ballotproof itself is killed
   * during a Docker run with secrets, that run has no `node.log`.
   */
  secrets?: readonly string[];
  /**
   * The folders in which a container keeps its state. The faults `power` and `disk` hit them, and a hunt kills no node without a data
   * folder. A folder that the image lacks is created, but in a pod only if the user of the image may do that.
   */
  data?: readonly string[];
  /**
   * How a new cluster starts (default: `together`). With `first-alone`, the other nodes start when the first one is ready. It needs an
   * image.
   */
  start?: 'together' | 'first-alone';
  /** The time that a node may take to become ready (default: 60). */
  startSeconds?: number;
  /**
   * The memory limit of a node, except in real containers. A node that uses more is killed (default: 4096 in the simulator). It
   * replaces `mem_limit` of a Compose file. Real processes have no limit without it. A run that passes the limit is `unknown`, unless
   * it has found a violation.
   */
  memoryMegabytes?: number;
  /**
   * Whether a new name survives a power failure only after a sync of its folder. It needs the simulator (default: false). Without it
   * the disk acts like ext4, where a sync of any file also saves all earlier names.
   */
  needsFolderSync?: boolean;
  /**
   * The size limit for the log of a node, except in real containers. A longer log is cut, and the run cannot be `valid` (default:
   * 256).
   */
  logMegabytes?: number;
  /**
   * How many nodes have to be up and connected for the system to serve clients. Without this key, the system need not serve any during
   * a fault. Beside `roles`, it counts the only role, and `majority` also the only one that has several nodes.
   */
  needs?: 'majority' | number;
  /** The default load. The command line overrides it. */
  load?: Readonly<{
    /** The number of clients, as for `--concurrency`. */
    concurrency?: string;
    /** The operations per second, as for `--rate`. */
    rate?: string;
    /** The shape of the transactions of the workload `append`. */
    lists?: Readonly<{
      /** The number of lists that are in use at the same time. */
      keysInUse: number;
      /** The number of appends after which a new list takes the place of a list. */
      appendsPerKey: number;
      /** The largest number of reads and appends in one transaction. */
      microsMax: number;
      /** The share of transactions that read every list; the others only append. */
      scanFraction?: number;
      /** How transactions choose their lists (default: `skewed`). With `even`, fewer of them conflict. */
      keys?: 'even' | 'skewed';
    }>;
  }>;
  /**
   * What clients must not send: `cas` (compare-and-set), `commit` (of an offset in a log), or `zero` (the value 0). For the workload
   * `leases` it also takes `renew` and `revoke`, and for `ranges` it takes `delete`, `txn`, `compact` and `old-revisions`.
   */
  without?: readonly string[];
  /** What the workload `log` expects. With `at-least-once`, a message may come twice. */
  delivery?: 'exactly-once' | 'at-least-once';
  /**
   * Whether the system promises to recover by itself (default: true if one of the next two keys is set). A run that does not recover
   * is `invalid` if this is set, and `unknown` otherwise.
   */
  promisesRecovery?: boolean;
  /**
   * The time within which the nodes that a fault leaves together take writes again, if they are enough. A run keeps the leader away
   * for longer than this. Without it, more than 30 seconds make a run `unknown`, and the run gives up 30 seconds after `startSeconds`.
   */
  failoverSeconds?: number;
  /**
   * The time within which all nodes serve again after the faults have ended. Without it, more than 20 seconds make a run `unknown`,
   * and the run gives up 30 seconds after `startSeconds`.
   */
  recoverySeconds?: number;
  /**
   * The time that replicas may take to agree. The final reads wait this long (default: no wait). It begins after the last write and
   * heal. A node may also be empty for a while after a restart. It does not relax a check of linearizability.
   */
  agreeSeconds?: number;
  /**
   * The greatest difference between two wall clocks that the system tolerates, such as `50ms`. The true time counts as one of the
   * clocks. Runs and hunts keep all clocks within it, and mostly go to its very edge. If each clock may be 50 ms from the true time in
   * either direction, write `100ms`. With `0`, wall clocks are never wrong. Without the key, they jump by any amount.
   */
  maxClockSkew?: string | 0;
  /**
   * How much faster one clock may run than another or than the true time, such as `1%` or `200ppm`. With it, hunts also draw
   * `clock:rate`, which changes the speed of the monotonic clock too.
   */
  maxClockDrift?: string | 0;
  /**
   * Whether an operation takes effect only once if it is sent again with the same request id. That holds at whichever nodes it
   * arrives, and they repeat its response. `--resend` and `--pipeline` need it.
   */
  deduplicates?: boolean;
  /**
   * Log texts or `/patterns/` which show that a node, or any other service of a Compose file, has detected damage. A text between
   * slashes is a regular expression, unless it is a path such as `/var/lib/db/`. `/.../i` ignores case. A module may also give a
   * `RegExp`.
   */
  alarms?: readonly (string | RegExp)[];
  /** Log lines that are no violation, although they match `alarms` or look like a crash. They never allow the exit of a node. */
  allowedAlarms?: readonly (string | RegExp)[];
  /** Exit statuses with which a node ends on purpose. Such an exit is no violation, and the node is started again after 100 ms. */
  allowedExits?: readonly number[];
  /** The messages of Antithesis assertions that may fail. */
  allowedAssertions?: readonly string[];
  /** The text that a node logs before the term when it wins an election, such as `became leader at term`. */
  leaderLog?: string;
}>;

/** The keys of a role whose values are plain data. */
export type RoleData = Readonly<{
  /** The number of its nodes (default: 1). One node has the name of the role, and several are numbered: api1, api2, or s3-1, s3-2. */
  count?: number;
  /** Whether the clients of the workload go to its nodes. Among several roles, at least one needs it. */
  clients?: boolean;
  /** The roles that have to be ready before it starts for the first time. */
  after?: readonly string[];
  /**
   * With `always`, a node that exits is started again after a second, and its exit is no violation. `on-failure` leaves out status 0
   * (default: `never`). `always` allows any exit status, also after an uncaught exception or a panic. Fatal signals, reports of
   * sanitizers and `alarms` are still violations. The report counts the restarts. The run is `unknown` if a node keeps failing without
   * a fault. That means two errors before the first fault, or errors for more than 20 seconds after the last one. In a role without
   * clients, errors between the faults count too. Status 0 and `allowedExits` are no errors. With `promisesRecovery`, it is a
   * violation if a node ran well before the faults, and fails at each start after them. Within ten seconds, one process has to last a
   * second or end without an error. Otherwise the run is refused at the start, and is not `valid` at the end. A kill or a pause
   * between two processes keeps the node down until it is healed. It replaces the restart policy of a Compose service, so that a fault
   * can keep the node down.
   */
  restart?: 'always' | 'on-failure' | 'never';
  /**
   * Its port in a container. With `none` it does not listen, and is ready as soon as it runs. Without this key, a role in YAML has a
   * port if it serves clients, has `ports`, or gets HTTP requests of the definition. Outside of Compose, it also has one if its own
   * texts use `{port}`, `{nodes}` or `{peers}`, or if any text uses its name as a placeholder. In an image, that port is the `port` of
   * the top level, or else 8080. A role without clients and without `ready` is ready when one of its ports takes a TCP connection. It
   * also has to stay up for a second.
   */
  port?: 'none' | number;
  /** How many of its nodes have to be up and connected for the system to serve clients (default: all). */
  needs?: 'majority' | number;
  /**
   * The only faults that may hit it, such as `[pause, partition]` (default: all). It also takes actions and custom faults. `kill` also
   * allows `crash`. A fault that ends in `+kill` or `+power` needs that word too. `quorum` needs that word, or else `partition`,
   * `kill` and `pause`, in every role.
   */
  faults?: readonly string[];
  /** With `compose` or `containers`: the services that are its nodes (default: the one with its name). */
  services?: readonly string[];
  /** With `compose`: whether a `VOLUME` of its image has to keep its data. */
  imageHasVolume?: boolean;
  /** Debian packages, from which Ballotproof builds the image of the nodes. */
  packages?: readonly string[];
  /** The image of the nodes: its name, or an archive `FILE.tar`. It may contain settings: `postgres:{tag}`. */
  image?: string;
  /**
   * The folder of a Dockerfile that builds the image of the nodes. Each run builds it with your own `docker` command, so your cached
   * layers, your logins and BuildKit apply. The latest builds of 20 folders are kept as images named `ballotproof-build`. The build
   * argument `BASE` names a local Debian image. A Dockerfile that begins with `ARG BASE` and `FROM ${BASE}` needs no registry.
   */
  dockerfile?: string;
  /**
   * The quorums of a Paxos system, as a quorum file or as sizes. `5/3/3/4` means 5 nodes, with quorums of 3 in phase 1, 3 in classic
   * rounds and 4 in fast rounds. It replaces `nodes` and `needs`. `--quorums` overrides it. The settings then have `phase1`, `classic`
   * and `fast` (the sizes), and `quorums` (the content of a quorum file).
   */
  quorums?: string;
  /**
   * Names for the ports of a node other than the client port, such as `{ raft: 2380 }`. A local process gets free ports instead, so
   * use `{port:raft}` and `{address:raft}`, or in a module `namedPorts` and `advertised` of the node.
   */
  ports?: Readonly<Record<string, number>>;
  /**
   * The folders in which a container keeps its state. The faults `power` and `disk` hit them, and a hunt kills no node without a data
   * folder. A folder that the image lacks is created, but in a pod only if the user of the image may do that.
   */
  data?: readonly string[];
}>;

/** A definition file as its schema reads it. */
export type YamlDefinition = DefinitionData &
  Readonly<{
    port?: number;
    command?: string | readonly string[];
    process?: string;
    processes?: Readonly<Record<string, string>>;
    proposers?: Readonly<{
      nodes?: number;
      services?: readonly string[];
      command?: string | readonly string[];
      process?: string;
    }>;
    environment?: Readonly<Record<string, string>>;
    files?: Readonly<Record<string, string | Readonly<{ from?: string; template?: string }>>>;
    once?: string;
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
    speaks?:
      | 'etcd'
      | 'mongodb'
      | 'mysql'
      | 'nats'
      | 'nats-core'
      | 'postgres'
      | 'rabbitmq'
      | 'redis'
      | 'zookeeper'
      | Readonly<{
          system: 'etcd' | 'mongodb' | 'mysql' | 'nats' | 'nats-core' | 'postgres' | 'rabbitmq' | 'redis' | 'zookeeper';
          ports?: readonly number[];
          user?: string;
          password?: string;
          database?: string;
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
    leases?: Readonly<{
      grant: YamlRequest;
      attach: YamlRequest;
      renew?: YamlRequest;
      revoke?: YamlRequest;
      read: YamlRequest;
      value?: string;
      term?: string;
    }>;
    look?: boolean;
    operations?: Readonly<
      Record<
        string,
        | string
        | Readonly<{
            request?: string;
            headers?: Readonly<Record<string, string>>;
            key?: string;
            value?: unknown;
            read?: boolean;
            statusBelow?: number;
            weight?: number;
          }>
      >
    >;
    marks?: Readonly<{ write: string; read?: string }>;
    eventually?: string | Readonly<{ command: string; within?: number }>;
    ready?: YamlProbe;
    leader?: YamlProbe;
    term?: YamlProbe;
    digest?: Readonly<{
      request?: YamlRequest;
      command?: string;
      ask?: string;
      port?: string;
      applied: string;
      hash: string;
    }>;
    localRead?: YamlProbe;
    headers?: Readonly<Record<string, string>>;
    tls?: Readonly<{ ca: string; cert?: string; key?: string }>;
    fail?: readonly number[];
    notLeader?: readonly number[] | Readonly<{ status?: readonly number[]; text?: string }>;
    missing?: readonly number[] | Readonly<{ status?: readonly number[]; text?: string }>;
    client?: string;
    workloads?: readonly string[];
    keys?: 'strings' | 'numbers';
    actions?: Readonly<Record<string, string | Readonly<{ request?: string; command?: string; at?: 'leader' }>>>;
    members?: Readonly<{
      remove: string | Readonly<{ request?: string; command?: string }>;
      add?: string | Readonly<{ request?: string; command?: string }>;
      learner?: Readonly<{
        add: string | Readonly<{ request?: string; command?: string }>;
        promote: string | Readonly<{ request?: string; command?: string }>;
      }>;
      join?: Readonly<Record<string, string>>;
      startFirst?: boolean;
    }>;
    $schema?: string;
    roles?: Readonly<
      Record<
        string,
        Readonly<{
          count?: number;
          clients?: boolean;
          after?: readonly string[];
          restart?: 'always' | 'on-failure' | 'never';
          port?: 'none' | number;
          needs?: 'majority' | number;
          faults?: readonly string[];
          services?: readonly string[];
          imageHasVolume?: boolean;
          packages?: readonly string[];
          image?: string;
          dockerfile?: string;
          quorums?: string;
          ports?: Readonly<Record<string, number>>;
          data?: readonly string[];
          command?: string | readonly string[];
          process?: string;
          environment?: Readonly<Record<string, string>>;
          files?: Readonly<Record<string, string | Readonly<{ from?: string; template?: string }>>>;
          once?: string;
          prepare?: readonly (
            | string
            | Readonly<{ request?: string; command?: string; at?: 'leader' | 'all' | 'others' }>
          )[];
          speaks?:
            | 'etcd'
            | 'mongodb'
            | 'mysql'
            | 'nats'
            | 'nats-core'
            | 'postgres'
            | 'rabbitmq'
            | 'redis'
            | 'zookeeper'
            | Readonly<{
                system:
                  | 'etcd'
                  | 'mongodb'
                  | 'mysql'
                  | 'nats'
                  | 'nats-core'
                  | 'postgres'
                  | 'rabbitmq'
                  | 'redis'
                  | 'zookeeper';
                ports?: readonly number[];
                user?: string;
                password?: string;
                database?: string;
              }>;
          ready?: YamlProbe;
          leader?: YamlProbe;
          term?: YamlProbe;
          members?: Readonly<{
            remove: string | Readonly<{ request?: string; command?: string }>;
            add?: string | Readonly<{ request?: string; command?: string }>;
            learner?: Readonly<{
              add: string | Readonly<{ request?: string; command?: string }>;
              promote: string | Readonly<{ request?: string; command?: string }>;
            }>;
            join?: Readonly<Record<string, string>>;
            startFirst?: boolean;
          }>;
        }>
      >
    >;
  }>;

/** An HTTP request as one line, or with its own headers. */
export type YamlRequest = string | Readonly<{ request: string; headers?: Readonly<Record<string, string>> }>;

/** A question to one node: a request, a command, or an operation of the client program. */
export type YamlProbe =
  | string
  | Readonly<{
      request?: string;
      command?: string;
      ask?: string;
      port?: string;
      headers?: Readonly<Record<string, string>>;
      status?: readonly number[];
      statusBelow?: number;
      part?: string;
    }>;
