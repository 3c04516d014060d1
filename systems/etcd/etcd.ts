import {
  advertisedAddress,
  defineSystem,
  listeningPort,
  requireProgram,
  type Settings,
  type SystemDefinition,
} from '#definitions';
import { scriptQuoted } from '#foundation';
import type { ClusterNode, LocalNode } from '#interfaces';
import { askEtcd, encoded } from './ask-etcd.ts';
import { etcdActions } from './etcd-actions.ts';
import { etcdMembers } from './etcd-members.ts';
import { leaseSession } from './lease-session.ts';
import { lockSession } from './lock-session.ts';
import { rangeSession } from './range-session.ts';
import { registerSession } from './register-session.ts';
import { stateHash } from './state-hash.ts';
import { watchClient } from './watch-client.ts';

type Status = Readonly<{ leader?: string; header: Readonly<{ member_id: string }> }>;

/** https://etcd.io */
export const etcd: SystemDefinition = defineSystem({
  packages: ['etcd-server'],
  versions: { conda: ['etcd'], debian: ['etcd-server'] },
  nodes: 3,
  // `serializable` reads are answered by one node alone, and may be stale. `lease`: how long a lock outlives its client, in seconds.
  // `renewal=no`: clients do not renew their leases, as if they were paused.
  // `snapshot-count`: the entries between two snapshots, after which a leader drops all but the last 5,000.
  // `deletes=yes`: the workload `watch` publishes every second value as a delete. `progress=yes`: its streams ask for notices of progress.
  // `old-reads=yes`: the transactions of `ranges` also read old revisions. `ballast`: the megabytes that its clients add to the log.
  // `compaction-batch`: the revisions that a compaction removes in one transaction; 0: as etcd likes.
  settings: {
    reads: 'linearizable',
    lease: '2',
    renewal: 'yes',
    upgrade: '',
    'snapshot-count': '100000',
    deletes: 'no',
    progress: 'no',
    'old-reads': 'no',
    ballast: '0',
    'compaction-batch': '0',
  },
  choices: {
    'snapshot-count': 'number',
    deletes: ['yes', 'no'],
    progress: ['yes', 'no'],
    'old-reads': ['yes', 'no'],
    ballast: 'number',
    'compaction-batch': 'number',
  },
  // A lease may expire while its holder is cut off, so etcd does not promise that a lock has only one holder under faults.
  hunt: {
    faults: ['power', 'error'],
    without: ['lock'],
    settings: {
      'snapshot-count': ['10', '100'],
      'compaction-batch': ['0', '1'],
      deletes: ['yes'],
      progress: ['no', 'yes'],
      'old-reads': ['no', 'yes'],
      // etcd begins a new file of its log after 64 MB, which takes long to write.
      ballast: ['0', '0', '0', '0', '0', '66'],
    },
    nodes: [3, 3, 3, 1],
  },
  command: ({ name, all, hasShell }, { 'snapshot-count': snapshots, 'cluster-state': state }, occasion) => {
    const command = [
      `etcd --name ${name} --data-dir /var/lib/etcd/data`,
      '--listen-peer-urls http://0.0.0.0:2380 --listen-client-urls http://0.0.0.0:2379',
      `--advertise-client-urls http://${name}:2379 --initial-advertise-peer-urls http://${name}:2380`,
      `--initial-cluster ${all.map((node) => `${node}=http://${node}:2380`).join(',')}`,
      // A definition that extends this one may replace its settings.
      ...(snapshots === undefined ? [] : [`--snapshot-count ${snapshots}`]),
      ...(state === undefined ? [] : [`--initial-cluster-state ${state}`]),
    ].join(' ');
    if (hasShell === false) return command.split(' ');
    if (occasion === 'replacement')
      return `rm -rf /var/lib/etcd/data; exec ${command} --initial-cluster-state existing`;
    return `exec ${command}`;
  },
  process: etcdProcess,
  // Versions before 3.4 would refuse the option, but only warn of the variable.
  environment: ({ 'compaction-batch': batch = '0' }) =>
    batch === '0' ? {} : { ETCD_EXPERIMENTAL_COMPACTION_BATCH_LIMIT: batch },
  ports: { peer: 2380 },
  data: ['/var/lib/etcd'],
  ready: (at) => askEtcd(at, 'kv/range', { key: encoded('ready') }),
  leader: leads,
  // The status has the term of the last applied entry, which a new leader shares with the old one.
  leaderLog: 'became leader at term',
  digest: stateHash,
  needs: 'majority',
  quorumModel: { rounds: 'elected', settable: 'members', catchesUp: true },
  promisesRecovery: true,
  actions: etcdActions,
  members: etcdMembers,
  workloads: {
    register: registerSession,
    lock: lockSession,
    watch: watchClient,
    ranges: rangeSession,
    leases: leaseSession,
  },
});

export async function leads(at: ClusterNode): Promise<boolean> {
  const { leader, header } = (await askEtcd(at, 'maintenance/status', {}, 500)) as Status;
  return leader === header.member_id;
}

/** The shell command that runs a member as a local process. */
function etcdProcess(at: LocalNode, { 'snapshot-count': snapshots, 'cluster-state': state }: Settings): string {
  const clients = `http://${at.address}:${at.port}`;
  const peerUrl = (node: string): string => `http://${advertisedAddress(at, 'peer', node)}`;
  const command = [
    `exec etcd --name ${at.name} --data-dir ${scriptQuoted(`${at.data}/etcd`)}`,
    `--listen-peer-urls http://${at.address}:${listeningPort(at, 'peer')} --listen-client-urls ${clients}`,
    `--advertise-client-urls ${clients} --initial-advertise-peer-urls ${peerUrl(at.name)}`,
    `--initial-cluster ${at.all.map((node) => `${node}=${peerUrl(node)}`).join(',')}`,
    ...(snapshots === undefined ? [] : [`--snapshot-count ${snapshots}`]),
    ...(state === undefined ? [] : [`--initial-cluster-state ${state}`]),
  ];
  return [requireProgram('etcd', 'the Debian package etcd-server'), command.join(' ')].join('\n');
}
