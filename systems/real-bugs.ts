import { jepsen, type PublishedBug } from './published-bug.ts';

/** A bug that its makers have fixed. `published` is the upstream report. Both versions run with the same `options`. */
type RealBug = Pick<PublishedBug, 'name' | 'sentence' | 'symptoms' | 'published' | 'workload' | 'options'> &
  Readonly<{
    program: string;
    broken: string;
    /** A release with the fix. If none can be installed: the settings of a control that avoids the bug. */
    fixed: string | Readonly<{ set: readonly string[]; sentence: string }>;
  }>;

const pairs: readonly RealBug[] = [
  {
    name: 'etcd-lost-write',
    sentence: 'A single node acknowledges a write before it is in its log, and loses it in a crash.',
    published: { title: 'etcd #14370', url: 'https://github.com/etcd-io/etcd/issues/14370' },
    program: 'etcd',
    broken: '3.4.16',
    fixed: '3.4.23',
    symptoms: ['Lost write', 'Lost update', 'Stale read', 'Revision went back'],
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
    symptoms: ['G2-item'],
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
    symptoms: ['Watch went back in time'],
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
    name: 'etcd-early-progress',
    sentence: 'A notice of progress overtakes events that its stream still has to send.',
    published: { title: 'etcd #15220', url: 'https://github.com/etcd-io/etcd/issues/15220' },
    program: 'etcd',
    broken: '3.4.23',
    fixed: '3.5.16',
    symptoms: ['Progress ahead of events'],
    workload: 'watch',
    options: {
      system: 'etcd',
      set: ['progress=yes'],
      environment: 'sim',
      nemesis: 'none',
      rate: '20',
      'time-limit': '10',
    },
  },
  {
    name: 'etcd-missed-delete',
    sentence: 'A watch that starts at the revision of a compaction misses the delete at that revision.',
    published: { title: 'etcd #18089', url: 'https://github.com/etcd-io/etcd/issues/18089' },
    program: 'etcd',
    broken: '3.4.23',
    fixed: '3.5.16',
    symptoms: ['Missed event'],
    workload: 'watch',
    options: {
      system: 'etcd',
      set: ['deletes=yes'],
      environment: 'sim',
      nemesis: 'compact',
      'nemesis-interval': '3',
      // A single subscriber goes from node to node, and sometimes back to before a compaction.
      concurrency: '2',
      rate: '30',
      'time-limit': '30',
    },
  },
  {
    name: 'etcd-defragment-panic',
    sentence: 'A member dereferences a nil transaction after its disk was full in a defragmentation.',
    published: { title: 'etcd #18810', url: 'https://github.com/etcd-io/etcd/issues/18810' },
    program: 'etcd',
    broken: '3.4.23',
    fixed: '3.5.30',
    symptoms: ['nil pointer dereference'],
    workload: 'register',
    options: {
      system: 'etcd',
      environment: 'sim',
      nodes: '1',
      nemesis: 'error:write-enospc,defragment',
      when: 'function=defragdb',
      rate: '10',
      'time-limit': '10',
    },
  },
  {
    name: 'etcd-repeated-revision',
    sentence: 'A revision is given out again after a crash in a compaction that ends at a delete.',
    published: { title: 'etcd #17780', url: 'https://github.com/etcd-io/etcd/issues/17780' },
    program: 'etcd',
    broken: '3.4.23',
    fixed: '3.5.16',
    symptoms: ['Revision given twice', 'Revision went back'],
    workload: 'ranges',
    options: {
      system: 'etcd',
      set: ['compaction-batch=1'],
      environment: 'sim',
      nodes: '1',
      nemesis: 'crash:after-sync,compact',
      when: 'function=scheduleCompaction',
      // The action has compacted all revisions that a client could ask for.
      omit: 'compact',
      // No write may come between the delete and the crash.
      rate: '2',
      'time-limit': '180',
    },
  },
  {
    name: 'etcd-early-expiry',
    sentence: 'A leader that is stuck in a sync revokes leases which its successor has renewed.',
    published: { title: 'etcd #15247', url: 'https://github.com/etcd-io/etcd/issues/15247' },
    program: 'etcd',
    broken: '3.4.23',
    fixed: '3.5.16',
    symptoms: ['Lease ended early'],
    workload: 'leases',
    options: {
      system: 'etcd',
      environment: 'sim',
      nemesis: 'stall:sync@leader',
      'nemesis-interval': '20',
      rate: '10',
      'time-limit': '40',
    },
  },
  {
    name: 'etcd-refused-write',
    sentence: 'A transaction that reads a compacted revision is refused, but the other members apply its writes.',
    published: { title: 'etcd #18667', url: 'https://github.com/etcd-io/etcd/issues/18667' },
    program: 'etcd',
    broken: '3.5.30',
    fixed: {
      set: ['version=3.5.30', 'old-reads=no'],
      sentence: 'No package has the fix, so the comparison run reads no old revision in a transaction that writes.',
    },
    symptoms: ['Refused write took effect'],
    workload: 'ranges',
    options: {
      system: 'etcd',
      set: ['old-reads=yes'],
      environment: 'sim',
      nemesis: 'none',
      rate: '30',
      'time-limit': '10',
    },
  },
  {
    name: 'mongodb-aborted-commits',
    sentence: 'A transaction over two shards is reported as aborted, although it has committed (G1a).',
    published: { title: 'SERVER-48307', url: 'https://jira.mongodb.org/browse/SERVER-48307' },
    program: 'MongoDB',
    broken: '4.2.6',
    fixed: '4.2.8',
    symptoms: ['G1a'],
    workload: 'append',
    options: {
      system: 'mongodb-sharded',
      // Commits wait at the paused shard, while the other shard forgets that it took part in them.
      nemesis: 'pause@shard:n2+kill@shard:n1',
      'op-timeout': '30',
      'time-limit': '60',
    },
  },
  {
    name: 'nats-diverged-log',
    sentence: 'A leader that was cut off keeps a message that the others replaced, and the replicas differ for good.',
    published: { title: 'NATS #5506', url: 'https://github.com/nats-io/nats-server/pull/5506' },
    program: 'NATS',
    broken: '2.9.10',
    fixed: '2.10.27',
    symptoms: ['Lost write'],
    workload: 'set',
    options: {
      system: 'nats',
      environment: 'sim',
      nemesis: 'partition:isolate@leader',
      // An election takes up to 9 s, and the control has to serve writes during each partition.
      'nemesis-interval': '30',
      rate: '5',
      'time-limit': '120',
    },
  },
  {
    name: 'zookeeper-sync-thread',
    sentence: "A follower's sync thread dies of a null pointer if the leader hangs up during a sync.",
    published: { title: 'ZOOKEEPER-4409', url: 'https://github.com/apache/zookeeper/pull/1774' },
    program: 'ZooKeeper',
    broken: '3.8.0',
    fixed: '3.9.3',
    symptoms: ['NullPointerException'],
    workload: 'register',
    options: {
      system: 'zookeeper',
      set: ['sync=write'],
      environment: 'sim',
      // n1 is rarely the first leader. A leader drops a follower that acknowledges nothing for 2 s.
      nemesis: 'stall:sync@n1',
      'nemesis-interval': '8',
      rate: '10',
      'time-limit': '16',
    },
  },
];

/** The bugs of the track record that their makers have fixed. */
export const realBugs: readonly PublishedBug[] = pairs.map(findingOf);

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
    options: { system, set: withVersion(broken), ...others },
    ...(typeof fixed === 'string'
      ? { fixed, control: { set: withVersion(fixed) }, controlSentence: `${program} ${fixed} has the fix.` }
      : { control: { set: fixed.set }, controlSentence: fixed.sentence }),
  };
}
