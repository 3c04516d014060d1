import type { Cluster } from '#interfaces';

/** The load: each client writes again as soon as it has its answer. */
export const throughputClients = 32;

const loadMs = 2_000;
/** Ends the load early. Without delays, simulated nodes answer so many writes that the simulation would take minutes. */
const writesMax = 1_000;
const opTimeoutMs = 2_000;

/**
 * The writes per second that a cluster answers when clients write to all `homes` concurrently. In fast rounds some of them
 * collide.
 */
export async function measureThroughput(
  cluster: Cluster,
  homes: readonly string[],
  signal: AbortSignal,
): Promise<number> {
  const { clock } = cluster;
  const startNs = clock.nowNs();
  let untilNs = startNs + loadMs * 1e6;
  let answered = 0;
  const write = async (number: number): Promise<void> => {
    const client = `load/${number}`;
    await using endpoint = cluster.connect(homes[number % homes.length] ?? '');
    for (let sequence = 1; clock.nowNs() < untilNs && !signal.aborted; sequence += 1) {
      const attempt = { client, sequence, acknowledged: sequence, f: 'write', key: client, value: sequence };
      if ((await endpoint.attempt(attempt, opTimeoutMs)).kind !== 'ok') return;
      if (clock.nowNs() > untilNs) return;
      answered += 1;
      if (answered === writesMax) untilNs = clock.nowNs();
    }
  };
  await Promise.all(Array.from({ length: throughputClients }, (_, number) => write(number)));
  signal.throwIfAborted();
  return answered / ((untilNs - startNs) / 1e9);
}
