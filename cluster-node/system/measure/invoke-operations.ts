import type { Cluster } from '#interfaces';
import { clientOf } from './decided-operations.ts';

export type Invocations = Readonly<{
  cluster: Pick<Cluster, 'connect' | 'clock'>;
  /** The name of the time window, which becomes part of each operation's client. */
  window: string;
  /** The nodes that get the operations, each over its own connection. */
  homes: readonly string[];
  /** Whether all homes get operations at the same time, so that these collide. Otherwise they alternate. */
  atOnce: boolean;
  forMs: number;
  /** Called before each burst. */
  before: () => Promise<void>;
  signal: AbortSignal;
}>;

const pauseMs = 20;
/** The time that a client waits for its response. It is short, because only the decision of an operation matters. */
const opTimeoutMs = 250;

/** Writes through `homes` in bursts for `forMs`. Returns the number of invoked operations. */
export async function invokeOperations(invocations: Invocations): Promise<number> {
  const { cluster, window, homes, atOnce, forMs, before, signal } = invocations;
  const { clock } = cluster;
  const endpoints = homes.map((home) => cluster.connect(home));
  const untilNs = clock.nowNs() + forMs * 1e6;
  let count = 0;
  try {
    for (let burst = 0; homes.length > 0 && clock.nowNs() < untilNs; burst += 1) {
      await before();
      const chosen = atOnce ? endpoints : endpoints.slice(burst % homes.length, (burst % homes.length) + 1);
      await Promise.all(
        chosen.map((endpoint) => {
          count += 1;
          const client = clientOf(window, count);
          const attempt = { client, sequence: 1, acknowledged: 1, f: 'write', key: endpoint.node, value: count };
          return endpoint.attempt(attempt, opTimeoutMs);
        }),
      );
      await clock.sleep(pauseMs, signal);
    }
  } finally {
    await Promise.all(endpoints.map((endpoint) => endpoint[Symbol.asyncDispose]()));
  }
  return count;
}
