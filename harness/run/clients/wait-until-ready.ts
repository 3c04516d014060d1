import { OperatingError } from '#foundation';
import { NodeNotReady } from '#harness/cluster';
import type { RunObservations } from '#harness/stored';
import type { Cluster } from '#interfaces';
import { timeouts } from '../run-execution.ts';

/**
 * Waits until every node is ready. Returns the node that is not, and why. This is not an error: a node that stays
 * down is a finding, and the run continues. After `stop`, the nodes get only the time of an interrupted run.
 */
export async function waitUntilReady(
  cluster: Pick<Cluster, 'ready' | 'clock'>,
  timeoutMs: number,
  { stop, signal }: Readonly<Record<'stop' | 'signal', AbortSignal>>,
): Promise<Pick<RunObservations, 'notReady' | 'unreadyNode' | 'unreadyMs'>> {
  const startNs = cluster.clock.nowNs();
  try {
    if (stop.aborted) await cluster.ready(timeoutMs, signal);
    else
      await cluster.ready(timeoutMs, AbortSignal.any([signal, stop])).catch((error: unknown) => {
        if (!stop.aborted || signal.aborted) throw error;
        return cluster.ready(Math.min(timeoutMs, timeouts.interrupted.readyMs), signal);
      });
    return { notReady: null };
  } catch (error) {
    const unreadyMs = Math.round((cluster.clock.nowNs() - startNs) / 1e6);
    if (error instanceof NodeNotReady) return { notReady: error.message, unreadyNode: error.node, unreadyMs };
    if (error instanceof OperatingError) return { notReady: error.message };
    throw error;
  }
}
