import { type BundledClient, findPrimary, type Reported, type Server, type Session } from '#definitions';
import { acknowledged, asList } from './redis.ts';
import { RedisClient } from './redis-client.ts';
import { redisPromises } from './redis-promises.ts';
import { Refusal } from './reply.ts';

/** For each key, the number of replicas that have to confirm an operation. */
type Replicas = Map<string, number>;

/** In a cluster the set has several parts, which lie in different ranges of slots. */
const shardedKeys = ['set:0', 'set:1', 'set:2', 'set:3'];

/** Redis or Valkey in a Compose file: alone, with replicas, with sentinels, or as a cluster. */
export function anyRedis(): BundledClient {
  const replicas: Replicas = new Map();
  return {
    usualPort: 6379,
    dataFolders: (settings) => [...settings.values('dir'), '/data'],
    logins: (settings) => [
      ...settings.ofProject
        .values('requirepass', '(?:redis|valkey)-password', 'rediscli-auth', 'masterauth')
        .map((password) => ({ password })),
      ...settings
        .values('user')
        .flatMap((user) =>
          settings.values(String.raw`on\b[^>\n]*(?= >)`).map((rule) => ({ user, password: rule.slice(1) })),
        ),
      {},
    ],
    promises: redisPromises,
    askSettings,
    ready: async (at) => {
      const info = await infoOf(at);
      if (/^(?:loading:1|master_link_status:down)/m.test(info)) return false;
      if (!info.includes('cluster_enabled:1')) return true;
      return /^cluster_(?:state:ok|slots_assigned:0)/m.test(
        await withClient(at, (client) => text(client, 'CLUSTER', 'INFO')),
      );
    },
    areJoined: async (all) => {
      const primaries = (await Promise.all(all.map(infoOf))).filter(isPrimary);
      const joined = primaries.reduce((sum, info) => sum + 1 + onlineReplicas(info), 0);
      if (joined < all.length) return false;
      if (all[0]?.traits.includes('sharded') !== true) return primaries.length === 1;
      const shards = await Promise.all(all.map((at) => withClient(at, (client) => text(client, 'CLUSTER', 'INFO'))));
      return shards.every(
        (info) => info.includes('cluster_state:ok') && info.includes(`cluster_size:${primaries.length}\r`),
      );
    },
    prepare: async (at) => {
      for (const key of at.traits.includes('failover') ? keysOf(at) : [])
        replicas.set(key, onlineReplicas(await infoOf(await ownerOf(at, key))));
    },
    tryWork: async (at) => {
      // The tag puts it into the slot of the set.
      const [key = ''] = keysOf(at);
      await withClient(await ownerOf(at, key), async (client) => {
        await client.ask('SADD', `{${key}}:login`, 1);
        await members(client, `{${key}}:login`);
      });
    },
    leader: (at) => owns(at, 'set'),
    ownSet: (at) => withClient(at, (client) => members(client, 'set')),
    workloads: { set: (at) => setSession(at, replicas) },
  };
}

/** An operator may have disabled CONFIG. Then INFO tells a part, and the Compose file has to tell the rest. */
async function askSettings(at: Server): Promise<Reported> {
  const info = await infoOf(at);
  const flag = (name: string): string => (info.includes(`${name}:1`) ? 'yes' : 'no');
  const reported: Record<string, string> = {
    appendonly: flag('aof_enabled'),
    'cluster-enabled': flag('cluster_enabled'),
    role: isPrimary(info) ? 'primary' : 'replica',
  };
  try {
    for (const name of ['appendfsync', 'save', 'dir'])
      reported[name] = String(asList(await withClient(at, (client) => client.ask('CONFIG', 'GET', name)))[1]);
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
  }
  return reported;
}

async function setSession(at: Server, replicas: Replicas): Promise<Session> {
  const parts: Readonly<{ key: string; node: string; client: RedisClient }>[] = [];
  const close = (): void => {
    for (const { client } of parts) client.close();
  };
  try {
    for (const key of keysOf(at)) {
      const owner = await ownerOf(at, key);
      parts.push({ key, node: owner.name, client: await connect(owner) });
    }
  } catch (error) {
    close();
    throw error;
  }
  let answeredBy: string | undefined;
  return {
    get answeredBy() {
      return answeredBy;
    },
    close,
    perform: async (f, value: number) => {
      const elements: (readonly number[])[] = [];
      try {
        for (const { key, node, client } of parts.filter(
          (_, index) => f === 'read' || index === value % parts.length,
        )) {
          answeredBy = node;
          if (f === 'read') elements.push(await members(client, key));
          else await client.ask('SADD', key, value);
          const count = replicas.get(key) ?? 0;
          // A read may show elements that a failover can still take away. WAIT covers them only after a write.
          if (f === 'read' && count > 0) await client.ask('INCR', `{${key}}:reads`);
          await acknowledged(client, count);
          if (at.traits.includes('late-log')) await logged(client);
        }
      } catch (error) {
        // A definite failure would keep the session at a former primary, and a refusal of WAIT undoes no write.
        throw new Error('not confirmed', { cause: error });
      }
      return f === 'read' ? elements.flat() : value;
    },
  };
}

/** With `appendfsync everysec`, a server keeps new commands in memory while a sync runs. @throws Error if it does so now */
async function logged(client: RedisClient): Promise<void> {
  const isWaiting = async (): Promise<boolean> =>
    /^aof_buffer_length:[1-9]/m.test(await text(client, 'INFO', 'persistence'));
  // The buffer also has the commands that other clients have sent at the same moment.
  if ((await isWaiting()) && (await isWaiting())) throw new Error('the server has not written its log yet');
}

function keysOf({ traits }: Server): readonly string[] {
  return traits.includes('sharded') ? shardedKeys : ['set'];
}

function ownerOf(at: Server, key: string): Promise<Server> {
  return findPrimary(at, (server) => owns(server, key));
}

/** The primary of another shard refuses the key. */
function owns(at: Server, key: string): Promise<boolean> {
  return withClient(at, async (client) => {
    if (!isPrimary(await text(client, 'INFO', 'replication'))) return false;
    return client.ask('EXISTS', key).then(
      () => true,
      (error: unknown) => {
        if (error instanceof Refusal) return false;
        throw error;
      },
    );
  });
}

function isPrimary(info: string): boolean {
  return info.includes('role:master');
}

function onlineReplicas(info: string): number {
  return info.split('state=online').length - 1;
}

function infoOf(at: Server): Promise<string> {
  return withClient(at, (client) => text(client, 'INFO'));
}

async function text(client: RedisClient, ...command: readonly string[]): Promise<string> {
  return String(await client.ask(...command));
}

async function members(client: RedisClient, key: string): Promise<readonly number[]> {
  return asList(await client.ask('SMEMBERS', key)).map(Number);
}

async function connect({ address, port, login: { user, password } }: Server): Promise<RedisClient> {
  const client = await RedisClient.connect(address, port);
  try {
    if (password !== undefined) await client.ask('AUTH', ...(user === undefined ? [] : [user]), password);
    return client;
  } catch (error) {
    client.close();
    throw error;
  }
}

async function withClient<T>(at: Server, use: (client: RedisClient) => Promise<T>): Promise<T> {
  const client = await connect(at);
  return use(client).finally(() => client.close());
}
