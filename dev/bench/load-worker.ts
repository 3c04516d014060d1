import { parentPort, workerData } from 'node:worker_threads';
import { closedLoop, type LoadTimes } from './closed-loop.ts';
import type { Connection } from './connection.ts';
import { connectEtcd } from './etcd-connection.ts';
import { connectionsPerNodeMax, type LoadTarget } from './load.ts';
import { connectPaxos } from './paxos-connection.ts';

// Connects to the given cluster. After that, each message starts a load, and the worker replies with the result.

const target = workerData as LoadTarget;
const connections = await connectAll(target);
parentPort?.on('message', (times: LoadTimes) => void load(times));

async function load(times: LoadTimes): Promise<void> {
  parentPort?.postMessage(await closedLoop(connections, target.clients, times));
}

/** Orders connections so that successive ones go to different nodes. */
function connectAll({ kind, clientPorts, clients }: LoadTarget): Promise<Connection[]> {
  const count = Math.min(clients, clientPorts.length * connectionsPerNodeMax);
  return Promise.all(
    Array.from({ length: count }, (_, index) => {
      const port = clientPorts[index % clientPorts.length] ?? 0;
      // Client names are never reused, because one cluster gets several loads.
      return kind === 'etcd' ? connectEtcd(port) : connectPaxos(port, `bench-${clients}-${index}`);
    }),
  );
}
