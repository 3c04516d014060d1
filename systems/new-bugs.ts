import type { FindingOptions, PublishedBug } from './published-bug.ts';

const etcdServer = 'go.etcd.io/etcd/server';
/** The place at which a new member syncs the folder of its first log. */
const etcdFolderSync = [
  'sync',
  'data/etcd/member',
  ...['wal.Create', 'etcdserver.startNode', 'etcdserver.NewServer', 'embed.StartEtcd'].map(
    (name) => `${etcdServer}/${name}`,
  ),
].join('|');
const notDense: FindingOptions = { when: [], episodes: [] };

/** The bugs that hunts have found, and that their makers have not confirmed. No release has a fix, so each control avoids the trigger. */
export const newBugs: readonly PublishedBug[] = [
  {
    name: 'dqlite-truncation',
    sentence: 'A node that is killed while it truncates its log never starts again.',
    kind: 'new bug',
    version: 'dqlite 1.18.7',
    symptoms: ['unexpected closed segment', 'is past last snapshot'],
    workload: 'register',
    options: {
      system: 'dqlite',
      set: ['version=1.18.7'],
      environment: 'sim',
      nemesis: 'partition:isolate,crash',
      when: 'any',
      // A leader that was cut off has entries which its successor replaces. It dies before it removes the old segment.
      episodes: 'chase@crash-before@unlink|data/*:*/*',
      'nemesis-interval': '5',
      'link-delay': '30',
      rate: '1',
      'op-timeout': '12',
      'time-limit': '120',
    },
    control: { ...notDense, nemesis: 'partition:isolate@leader', 'nemesis-interval': '40', 'time-limit': '80' },
    controlSentence: 'No release has a fix, so the comparison run cuts off the leader, but kills no node.',
  },
  {
    name: 'dqlite-no-leader',
    sentence: 'After interrupted elections, two of three nodes elect no leader for as long as the third is away.',
    kind: 'new bug',
    version: 'dqlite 1.18.7',
    symptoms: ['although they were up and connected'],
    workload: 'register',
    options: {
      system: 'dqlite',
      set: ['version=1.18.7'],
      environment: 'sim',
      nemesis: 'partition:isolate,crash',
      when: 'any',
      // The files of the metadata hold the term and the vote.
      episodes: 'chase@crash-after@sync|data/*:*/metadata*',
      'nemesis-interval': '6',
      'link-delay': '100',
      rate: '1',
      'op-timeout': '12',
      'time-limit': '400',
    },
    control: { ...notDense, nemesis: 'partition:isolate@leader', 'nemesis-interval': '40', 'time-limit': '80' },
    controlSentence: 'No release has a fix, so the comparison run cuts off the leader, but interrupts no election.',
  },
  {
    name: 'etcd-swallowed-sync',
    sentence: 'A new member ignores a failed sync while it creates its log, and then dereferences nil.',
    kind: 'new bug',
    version: 'etcd 3.5.30',
    symptoms: ['nil pointer dereference'],
    workload: 'register',
    options: {
      system: 'etcd',
      set: ['version=3.5.30'],
      environment: 'sim',
      nemesis: 'replace-member,error',
      when: 'any',
      episodes: `members>members@eio@${etcdFolderSync}`,
      'nemesis-interval': '3',
      rate: '2',
      'time-limit': '20',
    },
    control: { ...notDense, nemesis: 'replace-member', 'nemesis-interval': '20' },
    controlSentence: 'No release has a fix, so the comparison run replaces a member on a disk that works.',
  },
  {
    name: 'ovsdb-early-compaction',
    sentence: 'A server dies of a segmentation fault if it is told to compact while it joins the cluster.',
    kind: 'new bug',
    version: 'Open vSwitch 4.0.0',
    symptoms: ['SIGSEGV'],
    workload: 'register',
    options: {
      system: 'ovsdb',
      set: ['version=4.0.0'],
      environment: 'sim',
      // The compaction comes when the new member is ready, or after 10 s. The partition keeps it from joining until then.
      nemesis: 'partition:isolate@n3+replace-member:dead@n3+compact@n3',
      'nemesis-interval': '30',
      rate: '1',
      'time-limit': '30',
    },
    control: { nemesis: 'replace-member:dead@n3+compact@n3' },
    controlSentence: 'No release has a fix, so the comparison run lets the server join before it compacts.',
  },
];
