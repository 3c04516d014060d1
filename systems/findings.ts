/** The relevant options of `run`, by their command-line names. */
export type FindingOptions = Readonly<Record<string, string | readonly string[]>>;

/** A published finding that one command reproduces: plain data. */
export type PublishedBug = Readonly<{
  name: string;
  /** The problem, in one sentence. */
  sentence: string;
  /** The original publication. */
  published: Readonly<{ title: string; url: string }>;
  /**
   * `real bug`: a later release fixed it, and is the control; `same version`: as in the report; `same mechanism`: the same problem in
   * another version; `documented`: the vendor's documentation admits it.
   */
  kind: 'real bug' | 'same version' | 'same mechanism' | 'documented';
  /** The program and the version that shows the problem. */
  version: string;
  /** For a real bug, the version of the control. */
  fixed?: string;
  workload: string;
  options: FindingOptions;
  /** The options that differ in the control (the configuration that must stay valid), and why it is correct. */
  control: FindingOptions;
  controlSentence: string;
}>;

const jepsen = (title: string, page: string): PublishedBug['published'] => ({
  title: `Jepsen: ${title}`,
  url: `https://jepsen.io/analyses/${page}`,
});

/** A bug that a later release fixed. `published` is the upstream report. Both versions run with the same `options`. */
type RealBug = Pick<PublishedBug, 'name' | 'sentence' | 'published' | 'workload' | 'options'> &
  Readonly<{ program: string; broken: string; fixed: string }>;

const realBugs: readonly RealBug[] = [
  {
    name: 'etcd-lost-write',
    sentence: 'A single node acknowledges a write before it is in its log, and loses it in a crash.',
    published: { title: 'etcd #14370', url: 'https://github.com/etcd-io/etcd/issues/14370' },
    program: 'etcd',
    broken: '3.4.16',
    fixed: '3.4.23',
    workload: 'register',
    options: {
      system: 'etcd',
      nodes: '1',
      concurrency: '20',
      nemesis: 'delay:write=wal+kill',
      'nemesis-interval': '6',
      'time-limit': '60',
    },
  },
  {
    name: 'postgres-serializable',
    sentence: 'Serializable transactions each miss a row that the other one inserts (G2-item).',
    published: jepsen('PostgreSQL 12.3', 'postgresql-12.3'),
    program: 'PostgreSQL',
    broken: '12.3',
    fixed: '13.2',
    workload: 'append',
    options: { system: 'postgres', nemesis: 'none', rate: '1500', 'time-limit': '30' },
  },
  {
    name: 'etcd-watch',
    sentence: 'A watch goes back in time and repeats old events when its node catches up from a snapshot.',
    published: { title: 'etcd #15271', url: 'https://github.com/etcd-io/etcd/issues/15271' },
    program: 'etcd',
    broken: '3.4.23',
    fixed: '3.5.16',
    workload: 'watch',
    options: {
      system: 'etcd',
      // The isolated node needs a snapshot only if it misses over 5,000 writes.
      set: ['snapshot-count=100'],
      nemesis: 'partition:isolate',
      'nemesis-interval': '100',
      concurrency: '15n',
      rate: '400',
      'time-limit': '100',
    },
  },
  {
    name: 'mongodb-aborted-commits',
    sentence: 'A transaction over two shards is reported as aborted, although it has committed (G1a).',
    published: { title: 'SERVER-48307', url: 'https://jira.mongodb.org/browse/SERVER-48307' },
    program: 'MongoDB',
    broken: '4.2.6',
    fixed: '4.2.8',
    workload: 'append',
    options: {
      system: 'mongodb-sharded',
      // Commits wait at the paused shard, while the other shard forgets that it took part in them.
      nemesis: 'pause@shard:n2+kill@shard:n1',
      'op-timeout': '30',
      'time-limit': '60',
    },
  },
];

/** Behaviour that comes with a weak setting or with the design. These run on the default versions. */
const weaknesses: readonly PublishedBug[] = [
  {
    name: 'etcd-stale-reads',
    sentence: 'A node that is cut off answers serializable reads with stale data.',
    published: jepsen('etcd 3.4.3', 'etcd-3.4.3'),
    kind: 'documented',
    version: 'etcd 3.4.23',
    workload: 'register',
    options: { system: 'etcd', set: ['reads=serializable'], nemesis: 'partition:isolate@leader', 'time-limit': '12' },
    control: { set: ['reads=linearizable'] },
    controlSentence: 'Linearizable reads, the default of etcd, are never stale.',
  },
  {
    name: 'etcd-locks',
    sentence:
      'A client that pauses for longer than its lease still acts as the lock holder while the next client holds the lock.',
    published: jepsen('etcd 3.4.3', 'etcd-3.4.3'),
    kind: 'same version',
    version: 'etcd 3.4.23',
    workload: 'lock',
    options: { system: 'etcd', set: ['renewal=no'], nemesis: 'none', concurrency: '3', 'time-limit': '20' },
    control: { set: ['renewal=yes'] },
    controlSentence:
      'Clients that always renew their lease in time keep the lock. No setting protects one that is paused.',
  },
  {
    name: 'mariadb-lost-updates',
    sentence: 'Under repeatable read, two transactions change the same row, and one change is lost.',
    published: jepsen('MySQL 8.0.34', 'mysql-8.0.34'),
    kind: 'same mechanism',
    version: 'MariaDB 10.11',
    workload: 'append',
    options: { system: 'mariadb', nemesis: 'none', 'time-limit': '5' },
    control: { set: ['isolation=serializable'] },
    controlSentence: 'Serializable transactions lose no updates. Neither does repeatable read with `snapshot=on`.',
  },
  {
    name: 'redis-failover',
    sentence: 'Writes that an isolated primary has acknowledged vanish when it comes back as a replica.',
    published: { title: 'Jepsen: Redis', url: 'https://aphyr.com/posts/283-jepsen-redis' },
    kind: 'same mechanism',
    version: 'Redis 7.0',
    workload: 'set',
    options: { system: 'redis', nemesis: 'partition:isolate@leader', 'nemesis-interval': '14', 'time-limit': '15' },
    control: { nemesis: 'none' },
    controlSentence: 'No setting prevents it, so the control is the same run without the fault.',
  },
  {
    name: 'redis-wait',
    sentence:
      'Writes vanish although `WAIT` confirmed them on a replica, if that replica is cut off together with the primary.',
    published: { title: 'Jepsen: Redis', url: 'https://aphyr.com/posts/283-jepsen-redis' },
    kind: 'same mechanism',
    version: 'Redis 7.0',
    workload: 'set',
    options: {
      system: 'redis',
      nodes: '5',
      set: ['wait=1'],
      nemesis: 'partition:halves',
      'nemesis-interval': '14',
      'time-limit': '15',
    },
    control: { set: ['wait=2'] },
    controlSentence:
      'With `WAIT 2`, each acknowledged write is on a majority of the five nodes. Redis does not promise this.',
  },
  {
    name: 'redis-restart',
    sentence: 'A primary that restarts before the sentinels notice has no data, and its replicas copy that.',
    published: { title: 'Jepsen: Redis', url: 'https://aphyr.com/posts/283-jepsen-redis' },
    kind: 'documented',
    version: 'Redis 7.0',
    workload: 'set',
    options: {
      system: 'redis',
      set: ['wait=1', 'down-after-milliseconds=10000'],
      nemesis: 'kill@leader',
      'nemesis-interval': '4',
      'time-limit': '10',
    },
    control: { set: ['wait=1', 'down-after-milliseconds=10000', 'appendonly=yes'] },
    controlSentence: 'With `appendonly yes` and a sync for each write, the primary still has its data.',
  },
  {
    name: 'zookeeper-stale-reads',
    sentence: 'A server answers reads locally, with stale data if it has not seen the latest writes.',
    published: {
      title: 'ZooKeeper: consistency guarantees',
      url: 'https://zookeeper.apache.org/doc/r3.8.0/zookeeperProgrammers.html#ch_zkGuarantees',
    },
    kind: 'documented',
    version: 'ZooKeeper 3.8',
    workload: 'register',
    options: {
      system: 'zookeeper',
      // n1 has the lowest id and does not win the first election. `sync` does not protect reads on an isolated leader.
      nemesis: 'partition:isolate@n1',
      // a server that is cut off serves reads for two more seconds, to clients that do not wait for a write
      'nemesis-interval': '5',
      concurrency: '10n',
      rate: '1000',
      'time-limit': '25',
    },
    control: { set: ['sync=yes'] },
    controlSentence: 'With `sync` before each read, no read is stale while the leader stays the same.',
  },
  {
    name: 'zookeeper-power',
    sentence: 'A server does not sync its first snapshot. If a power failure loses it, the server never starts again.',
    published: { title: 'ZOOKEEPER-2310', url: 'https://issues.apache.org/jira/browse/ZOOKEEPER-2310' },
    kind: 'same mechanism',
    // 3.8.0 has the same bug, but can also corrupt the log of a server that is only killed.
    version: 'ZooKeeper 3.9.3',
    workload: 'register',
    // The kernel writes the snapshot by itself after about 30 seconds, so the fault comes early. n1 does not win the first election.
    options: {
      system: 'zookeeper',
      set: ['version=3.9.3', 'sync=yes'],
      nemesis: 'power@n1',
      rate: '100',
      'time-limit': '10',
    },
    control: { nemesis: 'kill@n1' },
    controlSentence: 'A server that is only killed keeps its snapshot. No setting syncs the first one.',
  },
  {
    name: 'postgres-write-skew',
    sentence: 'Repeatable read lets two transactions each miss what the other one writes.',
    published: jepsen('PostgreSQL 12.3', 'postgresql-12.3'),
    kind: 'documented',
    version: 'PostgreSQL 15',
    workload: 'append',
    options: {
      system: 'postgres',
      set: ['isolation=repeatable read'],
      consistency: 'serializable',
      nemesis: 'none',
      'time-limit': '5',
    },
    control: { set: ['isolation=serializable'] },
    controlSentence:
      'Serializable transactions have no write skew. Repeatable read provides snapshot isolation, as PostgreSQL promises.',
  },
  {
    name: 'postgres-long-fork',
    sentence: 'Readers at the primary and at its synchronous standby see two commits in different orders.',
    published: jepsen('Amazon RDS for PostgreSQL 17.4', 'amazon-rds-for-postgresql-17.4'),
    kind: 'same mechanism',
    version: 'PostgreSQL 15',
    workload: 'append',
    options: { system: 'postgres-replicated', nemesis: 'none', 'time-limit': '40' },
    control: { set: ['reads=primary'] },
    controlSentence: 'Transactions are serializable if all clients read at the primary.',
  },
  {
    name: 'galera-lost-updates',
    sentence: 'In a healthy cluster, transactions at different nodes lose updates and read stale data.',
    published: jepsen('MariaDB Galera Cluster 12.1.2', 'mariadb-galera-cluster-12.1.2'),
    kind: 'same mechanism',
    version: 'MariaDB 10.11 with Galera 26.4',
    workload: 'append',
    options: { system: 'galera', nemesis: 'none', 'time-limit': '10' },
    control: { set: ['snapshot=on', 'sync-wait=7'] },
    controlSentence: 'With `innodb_snapshot_isolation=ON` and `wsrep_sync_wait=7`, strong snapshot isolation holds.',
  },
  {
    name: 'galera-crash',
    sentence: 'Committed transactions vanish when all nodes are killed, if logs are flushed only once a second.',
    published: jepsen('MariaDB Galera Cluster 12.1.2', 'mariadb-galera-cluster-12.1.2'),
    kind: 'same mechanism',
    version: 'MariaDB 10.11 with Galera 26.4',
    workload: 'set',
    options: {
      system: 'galera',
      set: ['flush=0'],
      nemesis: 'kill@all',
      'nemesis-interval': '5',
      'time-limit': '10',
    },
    control: { set: ['flush=1'] },
    controlSentence: 'With `innodb_flush_log_at_trx_commit=1`, every commit is on the disk before it is acknowledged.',
  },
  {
    name: 'mongodb-default-write-concern',
    sentence: 'With the default write concern, writes that an isolated primary has acknowledged are rolled back.',
    published: jepsen('MongoDB 4.2.6', 'mongodb-4.2.6'),
    kind: 'documented',
    version: 'MongoDB 4.2.6',
    workload: 'set',
    options: {
      system: 'mongodb',
      set: ['version=4.2.6', 'write-concern=default'],
      nemesis: 'partition:isolate@leader',
      'nemesis-interval': '16',
      'time-limit': '16',
    },
    control: { set: ['version=4.2.6', 'write-concern=majority'] },
    controlSentence: 'With the write concern `majority`, the default since MongoDB 5.0, no acknowledged write is lost.',
  },
  {
    name: 'nats-power',
    sentence: 'Acknowledged messages vanish, and their stream too, when the power of all nodes fails.',
    published: jepsen('NATS 2.12.1', 'nats-2.12.1'),
    kind: 'same mechanism',
    version: 'NATS 2.9',
    workload: 'set',
    options: { system: 'nats', nemesis: 'power@all', 'nemesis-interval': '8', 'time-limit': '8' },
    control: { nemesis: 'kill@all' },
    controlSentence:
      'This version has no setting that syncs each message. If all nodes are only killed, nothing is lost.',
  },
  {
    name: 'rabbitmq-partition',
    sentence: 'A mirrored queue loses confirmed messages when a partition ends.',
    published: { title: 'Jepsen: RabbitMQ', url: 'https://aphyr.com/posts/315-jepsen-rabbitmq' },
    kind: 'same mechanism',
    version: 'RabbitMQ 3.10',
    workload: 'queue',
    options: {
      system: 'rabbitmq',
      set: ['queue=classic'],
      nemesis: 'partition:isolate@leader',
      'nemesis-interval': '24',
      'time-limit': '24',
    },
    control: { set: ['queue=quorum'] },
    controlSentence: 'A quorum queue keeps all confirmed messages.',
  },
];

/** All findings, in the order of `ballotproof findings`. */
export const findings: readonly PublishedBug[] = [...realBugs.map(findingOf), ...weaknesses];

function findingOf({
  program,
  broken,
  fixed,
  options: { system = '', set = [], ...others },
  ...bug
}: RealBug): PublishedBug {
  const withVersion = (version: string): readonly string[] => [`version=${version}`, ...[set].flat()];
  return {
    ...bug,
    kind: 'real bug',
    version: `${program} ${broken}`,
    fixed,
    options: { system, set: withVersion(broken), ...others },
    control: { set: withVersion(fixed) },
    controlSentence: `${program} ${fixed} has the fix.`,
  };
}

/** The options that reproduce a finding, or those of its control. */
export function findingOptions({ options, control }: PublishedBug, isControl: boolean): FindingOptions {
  return isControl ? { ...options, ...control } : options;
}

/** The command line that reproduces a finding, or that of its control. */
export function findingArguments(finding: PublishedBug, isControl: boolean): readonly string[] {
  const given = Object.entries(findingOptions(finding, isControl)).flatMap(([name, values]) =>
    [values].flat().flatMap((value) => [`--${name}`, value]),
  );
  return ['run', finding.workload, ...given];
}
