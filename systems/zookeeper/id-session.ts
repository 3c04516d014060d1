import type { Session } from '#definitions';
import type { ClusterNode } from '#interfaces';
import { ZooKeeperClient } from './zookeeper-client.ts';

/** The workload `unique-ids`. An identifier is the name of a sequential znode. Every second one is deleted, so the names have gaps. */
export async function idSession({ address, port }: ClusterNode): Promise<Session> {
  const client = await ZooKeeperClient.connect(address, port);
  return {
    close: () => client.close(),
    perform: async (_f, _value, key) => {
      const prefix = `/${key}/`;
      let path = await client.createNext(prefix);
      if (path === null) {
        await client.create(`/${key}`, '');
        path = await client.createNext(prefix);
      }
      if (path === null) throw new Error(`/${key} does not exist and cannot be created`);
      const id = Number(path.slice(prefix.length));
      if (id % 2 === 1) await client.multi([{ kind: 'delete', path }]);
      return id;
    },
  };
}
