import type { ClusterNode } from '#interfaces';
import { askServer } from './connect.ts';

/** `members` are names of nodes, which all listen on `port`. */
export type ReplicaSet = Readonly<{ name: string; port: number; members: readonly string[]; isConfig?: boolean }>;

/** The vendor's image has a volume here. */
export const dataDirectory = '/data/db';

/** MongoDB refuses more members that vote. */
const votersMax = 7;

/** The shell command that runs a member. `role` is an option such as `--shardsvr`. */
export function memberCommand({ name, port }: ReplicaSet, role = ''): string {
  const directory = `${dataDirectory}/${name}`;
  return [
    `mkdir -p ${directory} && exec mongod ${role} --replSet ${name} --port ${port} --dbpath ${directory}`,
    '--bind_ip_all --nounixsocket --quiet --wiredTigerCacheSizeGB 0.25 --oplogSize 128',
    // A transaction whose client is gone blocks its lists until then. The default is 60.
    '--setParameter transactionLifetimeLimitSeconds=20',
  ].join(' ');
}

/** The address of the set, as routers take it. */
export function seedList({ name, port, members }: ReplicaSet): string {
  return `${name}/${members.map((member) => `${member}:${port}`).join(',')}`;
}

/**
 * Whether this member follows a primary or is one. The first member initiates a set that is new: this needs a client, and not every
 * distribution has a shell for MongoDB.
 */
export async function joinSet(at: ClusterNode, set: ReplicaSet): Promise<boolean> {
  const { setName, ismaster, secondary, primary } = await askServer(at, set.port, { isMaster: 1 });
  if (setName === undefined && at.name === set.members[0]) {
    await askServer(at, set.port, { replSetInitiate: configurationOf(set) });
  }
  return ismaster === true || (secondary === true && primary !== undefined);
}

function configurationOf({ name, port, members, isConfig = false }: ReplicaSet): object {
  return {
    _id: name,
    configsvr: isConfig,
    members: members.map((member, index) => ({
      _id: index,
      host: `${member}:${port}`,
      ...(index >= votersMax && { votes: 0, priority: 0 }),
    })),
    // With the defaults, a failover takes over 10 seconds, and most faults would end before it.
    settings: { electionTimeoutMillis: 1000, heartbeatIntervalMillis: 250, catchUpTimeoutMillis: 500 },
  };
}
