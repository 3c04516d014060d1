import type { LookupFunction } from 'node:net';
import type { Document, MongoClient, MongoClientOptions } from 'mongodb';
import { loadDriver } from '#definitions';
import type { ClusterNode } from '#interfaces';

/** The official driver. Its later versions refuse MongoDB 4.2. */
export const driver: typeof import('mongodb') = await loadDriver<typeof import('mongodb')>('mongodb@7.5.0');

/** The port for clients: of a member of the replica set, or of a router. */
export const clientPort = 27_017;

/** The database of the workloads. */
export const databaseName = 'test';

/** Connects a client that never sends a command twice. */
export function connect(at: ClusterNode, port: number, options: MongoClientOptions): Promise<MongoClient> {
  return new driver.MongoClient(`mongodb://${at.name}:${port}`, {
    lookup: lookupAmong([at, ...(at.cluster ?? [])]),
    retryReads: false,
    retryWrites: false,
    // This also ends the driver's own second attempt at a commit, which `retryWrites` does not.
    maxAdaptiveRetries: 0,
    connectTimeoutMS: 2000,
    serverSelectionTimeoutMS: 2000,
    serverMonitoringMode: 'poll',
    heartbeatFrequencyMS: 1000,
    ...options,
  }).connect();
}

/** Runs an administrative command on one server, with a new connection. */
export async function askServer(at: ClusterNode, port: number, command: Document): Promise<Document> {
  const client = await connect(at, port, { directConnection: true, socketTimeoutMS: 60_000 });
  try {
    return await client.db('admin').command(command);
  } finally {
    await client.close();
  }
}

/** Members name each other `n1`, `n2` and so on. Only the nodes can resolve these names, so the client looks them up here. */
function lookupAmong(nodes: readonly ClusterNode[]): LookupFunction {
  return (name, { all }, done) => {
    const address = nodes.find((node) => node.name === name)?.address;
    process.nextTick(() => {
      if (address === undefined) done(new Error(`${name} has no address`), '');
      else done(null, all === true ? [{ address, family: 4 }] : address, 4);
    });
  };
}
