import { Worker } from 'node:worker_threads';
import type { LoadResult, LoadTimes } from './closed-loop.ts';
import type { LoadedCluster } from './cluster.ts';
import type { Throughput } from './latencies.ts';

/**
 * The target of a load. Each client has one outstanding write. Clients are assigned to the nodes round-robin and share a
 * few connections per node.
 */
export type LoadTarget = Readonly<{
  kind: LoadedCluster['kind'];
  clientPorts: readonly number[];
  clients: number;
}>;

/** Maximum number of connections to one node, the same for all systems. */
export const connectionsPerNodeMax = 8;

/** Loads one cluster from its own thread. Connections stay open between loads. */
export class LoadGenerator implements AsyncDisposable {
  readonly #worker: Worker;

  constructor(target: LoadTarget) {
    this.#worker = new Worker(new URL('./load-worker.ts', import.meta.url), { workerData: target });
  }

  /** Runs a load and returns its result. Only one at a time. */
  run(times: LoadTimes): Promise<LoadResult> {
    return new Promise((resolve, reject) => {
      const exited = (): void => reject(new Error('the load generator ended without a result'));
      const failed = (error: Error): void => reject(error);
      this.#worker.once('error', failed);
      this.#worker.once('exit', exited);
      this.#worker.once('message', (result: LoadResult) => {
        this.#worker.off('error', failed);
        this.#worker.off('exit', exited);
        resolve(result);
      });
      this.#worker.postMessage(times);
    });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#worker.terminate();
  }
}

/** Runs one load and returns the result after the warm-up. */
export async function measure(load: LoadTarget & LoadTimes): Promise<Throughput> {
  await using generator = new LoadGenerator(load);
  return (await generator.run(load)).throughput;
}
