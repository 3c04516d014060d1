import { defineSystem, type SystemDefinition } from '#definitions';
import type { ClusterNode } from '#interfaces';
import { askServer, clientPort, databaseName } from '../mongodb/connect.ts';
import { mongodbBasics } from '../mongodb/mongodb.ts';
import { joinSet, memberCommand, type ReplicaSet, seedList } from '../mongodb/replica-set.ts';
import { collectionNames, sessions } from '../mongodb/sessions.ts';

const shardOf = (node: string): ReplicaSet => ({ name: `shard-${node}`, port: 27_018, members: [node] });
const configOf = ({ all }: ClusterNode): ReplicaSet => ({ name: 'cfg', port: 27_019, members: all, isConfig: true });

/** Each node has a router, a shard of one member, and a config server. https://www.mongodb.com/docs/manual/sharding/ */
export const mongodbSharded: SystemDefinition = defineSystem({
  ...mongodbBasics,
  nodes: 2,
  // Few transactions conflict, so a fault finds many of them in their commit.
  load: { concurrency: '20', rate: '300', lists: { keysInUse: 100, appendsPerKey: 32, microsMax: 4, keys: 'even' } },
  command: (at) =>
    `exec mongos --configdb ${seedList(configOf(at))} --port ${clientPort} --bind_ip_all --nounixsocket --quiet`,
  processes: {
    shard: ({ name }) => memberCommand(shardOf(name), '--shardsvr'),
    config: (at) => memberCommand(configOf(at), '--configsvr'),
  },
  ready: async (at) => {
    const joined = await Promise.all([joinSet(at, configOf(at)), joinSet(at, shardOf(at.name))]);
    return joined.every(Boolean) && askServer(at, clientPort, { ping: 1 });
  },
  prepare: async (at) => {
    const commands = [
      ...at.all.map((node) => ({ addShard: seedList(shardOf(node)) })),
      { enableSharding: databaseName },
      ...collectionNames.map((name) => ({ shardCollection: `${databaseName}.${name}`, key: { _id: 'hashed' } })),
    ];
    for (const command of commands) await askServer(at, clientPort, command);
  },
  workloads: sessions({}),
});
