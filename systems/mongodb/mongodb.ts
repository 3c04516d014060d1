import { defineSystem, type Settings, type SystemDefinition } from '#definitions';
import type { ClusterNode } from '#interfaces';
import { askServer, clientPort, connect, databaseName } from './connect.ts';
import { dataDirectory, joinSet, memberCommand, type ReplicaSet } from './replica-set.ts';
import { collectionNames, sessions } from './sessions.ts';

const setName = 'rs';
const setOf = ({ all }: ClusterNode): ReplicaSet => ({ name: setName, port: clientPort, members: all });

/** The part of the definition that a replica set and a sharded cluster share. */
export const mongodbBasics: Omit<SystemDefinition, 'ready' | 'workloads'> = {
  versions: { conda: ['mongodb'] },
  settings: {
    version: '8.3.7',
    'write-concern': 'majority',
    'read-concern': 'linearizable',
    'transaction-read-concern': 'snapshot',
  },
  choices: {
    'write-concern': ['majority', '1', 'default'],
    'read-concern': ['linearizable', 'majority', 'local', 'default'],
    'transaction-read-concern': ['snapshot', 'majority', 'local', 'default'],
  },
  promises: promisedModel,
  data: [dataDirectory],
  startSeconds: 120,
};

/** A replica set. The driver finds the primary, starting from the client's node. https://www.mongodb.com/docs/manual/replication/ */
export const mongodb: SystemDefinition = defineSystem({
  ...mongodbBasics,
  nodes: 3,
  hunt: { faults: ['power', 'error'] },
  command: (at) => memberCommand(setOf(at)),
  ready: (at) => joinSet(at, setOf(at)),
  prepare: createCollections,
  leader: async (at) => (await askServer(at, clientPort, { isMaster: 1 }))['ismaster'] === true,
  // No `needs`: a secondary may keep fetching from a primary that is cut off, and majority writes then wait for it.
  workloads: sessions({ replicaSet: setName }),
});

/** MongoDB promises nothing about the reads of a transaction unless it commits with the write concern `majority`. */
function promisedModel({ 'write-concern': write, 'transaction-read-concern': read }: Settings): string {
  if (write !== 'majority') return 'read-uncommitted';
  if (read === 'snapshot') return 'snapshot-isolation';
  return read === 'majority' ? 'read-committed' : 'read-uncommitted';
}

async function createCollections(at: ClusterNode): Promise<void> {
  const patience = { serverSelectionTimeoutMS: 30_000, socketTimeoutMS: 60_000 };
  const client = await connect(at, clientPort, { replicaSet: setName, writeConcern: { w: 'majority' }, ...patience });
  try {
    for (const name of collectionNames) await client.db(databaseName).createCollection(name);
  } finally {
    await client.close();
  }
}
