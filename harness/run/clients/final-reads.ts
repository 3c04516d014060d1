import type { Op } from '#checker';
import type { RunObservations } from '#harness/stored';
import type { Generator } from '#interfaces';
import { clientNodes } from '#nemesis';
import { stagger, until } from '#workloads';
import { timeouts } from '../run-execution.ts';
import { interpret } from './interpret.ts';
import type { RunStage } from './run-stage.ts';

const readsPerSecond = 500;

type FinalReads = Readonly<{
  processes: readonly number[];
  /** For each batch of reads. */
  timeLimitMs: number;
  /** For a batch whose reads ask for more time. */
  longestMs: number;
  /** After it has aborted, no further batch begins, and the present one gets only the time of an interrupted run. */
  stop: AbortSignal;
  /** Whether a node that only fails gets fewer and fewer reads, as in every dense run (default: false). */
  backsOff?: boolean;
  /** The nodes that are known to be dead. Their reads count as missing (default: none). */
  skipped?: readonly string[];
  signal: AbortSignal;
}>;

/** Reads everything through every node, and then performs the ending of the workload. Returns the number of planned reads and the time they took. */
export async function readAllKeys(
  stage: RunStage,
  { processes, timeLimitMs, longestMs, backsOff = false, skipped = [], stop, signal }: FinalReads,
): Promise<NonNullable<RunObservations['final']>> {
  const { cluster, workload, recorder, receipts, clients, rng, keys } = stage;
  const { clock } = cluster;
  const nodes = clientNodes(cluster);
  const startNs = clock.nowNs();
  const shared = { clients, recorder, receipts, clock, rng: rng.fork('final reads'), signal };
  let idle = processes;
  let endNs = startNs;
  const asked = nodes.filter((node) => !skipped.includes(node));
  const haveAllExited = (): boolean => nodes.every((node) => cluster.hasExitedForGood?.(node) === true);
  for (const batch of workload.finalReads([...keys], asked, backsOff)) {
    let batchEndNs = clock.nowNs() + timeLimitMs * 1e6;
    const latestNs = clock.nowNs() + Math.max(timeLimitMs, longestMs) * 1e6;
    const reads = watched(stagger(readsPerSecond, batch), (event) => {
      if (!stop.aborted && workload.parts.some(({ asksForTime }) => asksForTime?.(event) === true))
        batchEndNs = Math.min(latestNs, clock.nowNs() + timeLimitMs * 1e6);
      // One read has to fail first, because the server may have outlived the script that started it.
      if ((event.type === 'fail' || event.type === 'info') && haveAllExited()) endNs = batchEndNs = clock.nowNs();
    });
    const endOfBatch = (): number => {
      if (stop.aborted) batchEndNs = Math.min(batchEndNs, clock.nowNs() + timeouts.interrupted.finalReadsMs * 1e6);
      return batchEndNs;
    };
    endNs += timeLimitMs * 1e6;
    idle = await interpret({
      ...shared,
      generator: until(endOfBatch, reads),
      processes: idle,
    });
    if (stop.aborted) endNs = batchEndNs;
    // A node that does not answer would use up the time of every later batch too.
    if (stop.aborted || clock.nowNs() >= batchEndNs) break;
  }
  if (stage.ending !== undefined)
    await interpret({ ...shared, generator: until(endNs, stage.ending), processes: idle });
  return { wanted: workload.finalReadCount([...keys], nodes), waitedMs: (clock.nowNs() - startNs) / 1e6 };
}

function watched(source: Generator, see: (event: Op) => void): Generator {
  return {
    next(context) {
      const next = source.next(context);
      return next.kind === 'done' ? next : { ...next, generator: watched(next.generator, see) };
    },
    update(event, context) {
      see(event);
      return watched(source.update(event, context), see);
    },
  };
}
