import { open } from 'node:fs/promises';
import { join } from 'node:path';
import { summarize, type Throughput } from './latencies.ts';

/**
 * Appends and syncs `sizeBytes` repeatedly for `seconds`. Returns appends per second: the upper limit for a single
 * journal on this disk. One append can contain many writes.
 */
export async function diskCeiling(directory: string, sizeBytes: number, seconds: number): Promise<Throughput> {
  await using file = await open(join(directory, 'ceiling'), 'a');
  const bytes = Buffer.alloc(sizeBytes, 'x');
  const latenciesMs: number[] = [];
  const startMs = performance.now();
  while (performance.now() - startMs < seconds * 1_000) {
    const appendMs = performance.now();
    await file.write(bytes);
    await file.datasync();
    latenciesMs.push(performance.now() - appendMs);
  }
  return summarize(latenciesMs, (performance.now() - startMs) / 1_000, 0);
}
