import { defineSystem, type SystemDefinition } from '#definitions';
import { UsageError } from '#foundation';
import type { ClusterNode } from '#interfaces';
import { commonLines, keptFile, mainClass, reconfigLines, snapshotLines, syncLines } from './configuration.ts';
import { ensemble } from './ensemble.ts';
import { idSession } from './id-session.ts';
import { leaseSession } from './lease-session.ts';
import { reconfigure } from './reconfigure.ts';
import { registerSession } from './register-session.ts';
import { setSession } from './set-session.ts';
import { askServer } from './zookeeper-client.ts';
import { zookeeperProcess } from './zookeeper-process.ts';

const directory = '/data';
const inContainer = (node: string): string => `${node}:2888:3888`;

/** https://zookeeper.apache.org */
export const zookeeper: SystemDefinition = defineSystem({
  packages: ['zookeeper'],
  versions: { debian: ['zookeeper'] },
  nodes: 3,
  // A node answers reads alone and may lag behind. `sync` makes it catch up first, with the request `sync` or with a write.
  // `deletes=yes`: each write also deletes a znode.
  // `jars`: the folder with the jars of local processes, instead of Debian's.
  // `snapshot-count`: the greatest number of transactions between two snapshots.
  // `recovery=log`: a server depends on no snapshot, neither to start nor to catch up.
  // `reconfig=yes`: the servers have `reconfigEnabled`, and their quorums change by `reconfig`.
  settings: { sync: 'no', jars: '', 'snapshot-count': '', deletes: 'no', recovery: 'snapshot', reconfig: 'no' },
  choices: {
    sync: ['yes', 'no', 'write'],
    'snapshot-count': 'number',
    deletes: ['yes', 'no'],
    recovery: ['snapshot', 'log'],
    reconfig: ['yes', 'no'],
  },
  // ZooKeeper promises a fresh read only after a write.
  // It does not sync all its snapshots, so with `recovery=snapshot`, `power` would end each hunt with a known bug.
  // Under `error` a server repeats its election without a pause, and the simulation stalls.
  hunt: {
    settings: {
      sync: ['write'],
      'snapshot-count': ['10', '100'],
      deletes: ['yes', 'no'],
      recovery: ['log', 'snapshot'],
    },
    faults: ['power'],
    onlyWith: { power: ['recovery=log'] },
  },
  files: (at, settings) => ({
    '/etc/zookeeper.cfg': [
      ...commonLines,
      ...snapshotLines(settings),
      ...reconfigLines(settings),
      `dataDir=${directory}`,
      'clientPort=2181',
      ...ensemble(at, settings, inContainer).lines,
      '',
    ].join('\n'),
  }),
  command: (at, settings) => {
    const { jars = '', reconfig } = settings;
    const file = reconfig === 'yes' ? `${directory}/zoo.cfg` : '/etc/zookeeper.cfg';
    if (jars !== '')
      throw new UsageError('--set jars does not work in containers; use --environment process, or --image.');
    return [
      `mkdir -p ${directory} && echo ${ensemble(at, settings, inContainer).id} >${directory}/myid`,
      ...syncLines(settings, directory),
      ...(reconfig === 'yes' ? [keptFile('/etc/zookeeper.cfg', file)] : []),
      // The vendor's archive has its libraries beside its scripts. A distribution has them with those of other programs, among them
      // several loggers. The first one wins, and this one writes to standard error.
      'if script=$(command -v zkServer.sh); then jars="${script%/*}/../lib/*"',
      'else jars="/usr/share/java/slf4j-simple.jar:/usr/share/java/*"; fi',
      'exec java -Xmx256m -Dzookeeper.jmx.log4j.disable=true -cp "${ZOOCFGDIR:-/etc/zookeeper/conf}:$jars" ' +
        `${mainClass} ${file}`,
    ].join('\n');
  },
  process: zookeeperProcess,
  ports: { quorum: 2888, election: 3888 },
  data: [directory],
  ready: async ({ address, port }) => /^Mode: /m.test(await askServer(address, port)),
  leader: leads,
  needs: 'majority',
  quorumModel: { rounds: 'elected', settable: 'weights', catchesUp: true },
  changeQuorums: 'rolling-restart',
  reconfigure,
  promisesRecovery: true,
  // The servers lag only briefly, so clients must read and write often to see it.
  load: { concurrency: '4n', rate: '2000' },
  workloads: {
    register: registerSession,
    set: setSession,
    'keyed-set': setSession,
    leases: leaseSession,
    'unique-ids': idSession,
  },
});

export async function leads({ address, port }: ClusterNode): Promise<false | Readonly<{ term: bigint }>> {
  const [, zxid] = /^Zxid: (0x\w+)\nMode: leader/m.exec(await askServer(address, port)) ?? [];
  // The upper half of a transaction id is the epoch of its leader.
  return zxid !== undefined && { term: BigInt(zxid) >> 32n };
}
