import { stagger, until } from '#workloads';
import { interpret } from './interpret.ts';
import type { RunObservations } from './run-observations.ts';
import type { RunStage } from './run-stage.ts';

const readsPerSecond = 500;

type FinalReads = Readonly<{ processes: readonly number[]; timeLimitMs: number; signal: AbortSignal }>;

/** Reads everything through every node. Returns the number of planned reads and the time they took. */
export async function readAllKeys(
  { cluster, workload, recorder, receipts, clients, rng, keys }: RunStage,
  { processes, timeLimitMs, signal }: FinalReads,
): Promise<NonNullable<RunObservations['final']>> {
  const { clock, nodes } = cluster;
  const startNs = clock.nowNs();
  const reads = stagger(readsPerSecond, workload.finalReads([...keys], nodes));
  const generator = until(startNs + timeLimitMs * 1e6, reads);
  await interpret({ generator, clients, recorder, receipts, clock, rng: rng.fork('final reads'), processes, signal });
  return { wanted: workload.finalReadCount([...keys], nodes), waitedMs: (clock.nowNs() - startNs) / 1e6 };
}
