import { DefiniteFailure, type Session, type Settings } from '#definitions';
import type { ClusterNode } from '#interfaces';
import { type FoundNode, ZooKeeperClient } from './zookeeper-client.ts';

/** A session in which each register is a znode. With `deletes`, each change also replaces a child of it, and reads go to that child. */
export async function registerSession({ address, port }: ClusterNode, { sync, deletes }: Settings): Promise<Session> {
  const client = await ZooKeeperClient.connect(address, port);
  return {
    close: () => client.close(),
    perform: async (f, value, key) => {
      const path = `/${key}`;
      const register = { client, path, copy: deletes === 'yes' ? `${path}/copy` : null };
      if (f === 'read') {
        if (sync === 'yes') await client.sync(path);
        if (sync === 'write') await client.catchUp();
        return valueOf(await client.get(register.copy ?? path));
      }
      if (f === 'write') return write(register, JSON.stringify(value));
      const [from, to] = value as readonly [unknown, unknown];
      if (!(await exchange(register, from, JSON.stringify(to)))) throw new DefiniteFailure('another value');
      return value;
    },
  };
}

type Register = Readonly<{ client: ZooKeeperClient; path: string; copy: string | null }>;

function valueOf(found: FoundNode | null): unknown {
  return found === null ? null : JSON.parse(found.data.toString());
}

/** The znode itself is never deleted, so an existing one can always be updated, and its versions never repeat. */
async function write(register: Register, data: string): Promise<void> {
  const isDone = (await set(register, data)) || (await create(register, data)) || (await set(register, data));
  if (!isDone) throw new Error(`${register.path} does not exist and cannot be created`);
}

/** False: the register had another value, or another client was faster. */
async function exchange(register: Register, from: unknown, data: string): Promise<boolean> {
  const found = await register.client.get(register.path);
  if (valueOf(found) !== from) return false;
  return found === null ? create(register, data) : set(register, data, found.version);
}

function set({ client, path, copy }: Register, data: string, version?: number): Promise<boolean> {
  if (copy === null) return client.set(path, data, version);
  return client.multi([
    { kind: 'setData', path, data, version },
    { kind: 'delete', path: copy },
    { kind: 'create', path: copy, data },
  ]);
}

function create({ client, path, copy }: Register, data: string): Promise<boolean> {
  if (copy === null) return client.create(path, data);
  return client.multi([path, copy].map((each) => ({ kind: 'create', path: each, data })));
}
