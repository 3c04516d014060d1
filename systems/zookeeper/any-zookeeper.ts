import type { BundledClient, Server } from '#definitions';
import { registerSession } from './register-session.ts';
import { setSession } from './set-session.ts';
import { leads } from './zookeeper.ts';
import { askServer, ZooKeeperClient } from './zookeeper-client.ts';

/** ZooKeeper in a Compose file. Of the four-letter words it needs only `srvr`, which a server adds to every list of allowed ones. */
export const anyZookeeper: BundledClient = {
  usualPort: 2181,
  dataFolders: (settings) => [
    ...settings.values(String.raw`(?:zoo\w*-)?data-?(?:log-?)?dir`),
    '/data',
    '/datalog',
    '/var/lib/zookeeper',
  ],
  logins: () => [{}],
  promises: (settings) => ({
    faults: ['power'],
    ...(!settings.mentions(/observer|\bgroup\.\d|_GROUPS/) && { needs: 'majority' }),
    recovers: true,
    untested: ['reads that follow no write, because ZooKeeper allows them to be stale'],
  }),
  ready: async ({ address, port }) => /^Mode: (?!read-only)/m.test(await askServer(address, port)),
  areJoined: async (all) => {
    for (const first of all.slice(0, 1)) await withClient(first, (client) => client.create('/joined', ''));
    return !(await Promise.all(all.map((at) => withClient(at, (client) => client.get('/joined'))))).includes(null);
  },
  leader: leads,
  workloads: { set: setSession, register: (at) => registerSession(at, { sync: 'write' }) },
};

async function withClient<T>({ address, port }: Server, use: (client: ZooKeeperClient) => Promise<T>): Promise<T> {
  const client = await ZooKeeperClient.connect(address, port);
  return use(client).finally(() => client.close());
}
