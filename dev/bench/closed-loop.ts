import { setTimeout as sleep } from 'node:timers/promises';
import type { Connection } from './connection.ts';
import { summarize, type Throughput } from './latencies.ts';

/** The duration of a load, and of the warm-up before it. */
export type LoadTimes = Readonly<{ warmUpSeconds: number; seconds: number }>;

/** The result of a load. `writes`: all committed writes, including those of the warm-up and after the end. */
export type LoadResult = Readonly<{ throughput: Throughput; writes: number }>;

const value = 'v'.repeat(64);
const lastAnswersMs = 30_000;

/**
 * Each client has one outstanding write and its own key. Clients are assigned to `connections` round-robin. Returns after
 * the last answer.
 * @throws Error if some writes are not answered within half a minute after the end
 */
export async function closedLoop(
  connections: readonly Connection[],
  clients: number,
  { warmUpSeconds, seconds }: LoadTimes,
): Promise<LoadResult> {
  const latenciesMs: number[] = [];
  let writes = 0;
  let failed = 0;
  let isMeasuring = false;
  let isOver = false;

  async function client(connection: Connection, key: string): Promise<void> {
    while (!isOver) {
      const startMs = performance.now();
      const isCommitted = await connection.write(key, value);
      if (isCommitted) writes += 1;
      if (!isMeasuring) continue;
      if (isCommitted) latenciesMs.push(performance.now() - startMs);
      else failed += 1;
    }
  }

  const ended: Promise<void>[] = [];
  for (let index = 0; index < clients; index += 1) {
    const connection = connections[index % connections.length];
    if (connection !== undefined) ended.push(client(connection, `key-${index}`));
  }
  await sleep(warmUpSeconds * 1_000);
  const startMs = performance.now();
  isMeasuring = true;
  await sleep(seconds * 1_000);
  isMeasuring = false;
  isOver = true;
  const throughput = summarize(latenciesMs, (performance.now() - startMs) / 1_000, failed);
  const late = new AbortController();
  await Promise.race([
    Promise.all(ended),
    sleep(lastAnswersMs, undefined, { signal: late.signal }).then(() => {
      throw new Error(`not every write was answered within ${lastAnswersMs} ms`);
    }),
  ]);
  late.abort();
  return { throughput, writes };
}
