import { DefiniteFailure, defineSystem, type SystemDefinition } from '#definitions';
import { UsageError } from '#foundation';
import { commonLines, mainClass, snapshotLines } from './configuration.ts';
import { askServer, type FoundNode, ZooKeeperClient } from './zookeeper-client.ts';
import { zookeeperProcess } from './zookeeper-process.ts';

const directory = '/data';

/** https://zookeeper.apache.org */
export const zookeeper: SystemDefinition = defineSystem({
  packages: ['zookeeper'],
  versions: { debian: ['zookeeper'] },
  nodes: 3,
  // A node answers reads alone and may lag behind. `sync` makes it catch up first.
  // `jars`: the folder with the jars of local processes, instead of Debian's.
  // `snapshot-count`: the greatest number of transactions between two snapshots.
  settings: { sync: 'no', jars: '', 'snapshot-count': '' },
  choices: { sync: ['yes', 'no'], 'snapshot-count': 'number' },
  hunt: { settings: { 'snapshot-count': ['10', '100'] } },
  files: ({ all }, settings) => ({
    '/etc/zookeeper.cfg': [
      ...commonLines,
      ...snapshotLines(settings),
      `dataDir=${directory}`,
      'clientPort=2181',
      ...all.map((node, index) => `server.${index + 1}=${node}:2888:3888`),
      '',
    ].join('\n'),
  }),
  command: ({ index }, { jars = '' }) => {
    if (jars !== '')
      throw new UsageError('--set jars does not work in containers; use --environment process, or --image.');
    return [
      `mkdir -p ${directory} && echo ${index + 1} >${directory}/myid`,
      // The vendor's archive has its libraries beside its scripts. A distribution has them with those of other programs, among them
      // several loggers. The first one wins, and this one writes to standard error.
      'if script=$(command -v zkServer.sh); then jars="${script%/*}/../lib/*"',
      'else jars="/usr/share/java/slf4j-simple.jar:/usr/share/java/*"; fi',
      'exec java -Xmx256m -Dzookeeper.jmx.log4j.disable=true -cp "${ZOOCFGDIR:-/etc/zookeeper/conf}:$jars" ' +
        `${mainClass} /etc/zookeeper.cfg`,
    ].join('\n');
  },
  process: zookeeperProcess,
  ports: { quorum: 2888, election: 3888 },
  data: [directory],
  ready: async ({ address, port }) => /^Mode: /m.test(await askServer(address, port)),
  leader: async ({ address, port }) => /^Mode: leader/m.test(await askServer(address, port)),
  needs: 'majority',
  // The servers lag only briefly, so clients must read and write often to see it.
  load: { concurrency: '4n', rate: '2000' },
  workloads: {
    register: async ({ address, port }, { sync }) => {
      const client = await ZooKeeperClient.connect(address, port);
      return {
        close: () => client.close(),
        perform: async (f, value, key) => {
          const path = `/${key}`;
          if (f === 'read') {
            if (sync === 'yes') await client.sync(path);
            return valueOf(await client.get(path));
          }
          if (f === 'write') return write(client, path, JSON.stringify(value));
          const [from, to] = value as readonly [unknown, unknown];
          if (!(await exchange(client, path, from, JSON.stringify(to)))) throw new DefiniteFailure('another value');
          return value;
        },
      };
    },
  },
});

function valueOf(found: FoundNode | null): unknown {
  return found === null ? null : JSON.parse(found.data.toString());
}

/** Nodes are never deleted, so an existing node can always be updated. */
async function write(client: ZooKeeperClient, path: string, data: string): Promise<void> {
  const isDone = (await client.set(path, data)) || (await client.create(path, data)) || (await client.set(path, data));
  if (!isDone) throw new Error(`${path} does not exist and cannot be created`);
}

/** False: the register had another value, or another client was faster. */
async function exchange(client: ZooKeeperClient, path: string, from: unknown, data: string): Promise<boolean> {
  const found = await client.get(path);
  if (valueOf(found) !== from) return false;
  return found === null ? client.create(path, data) : client.set(path, data, found.version);
}
