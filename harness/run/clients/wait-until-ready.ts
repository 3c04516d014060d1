import { OperatingError } from '#foundation';
import { NodeNotReady } from '#harness/cluster';
import type { RunObservations } from '#harness/stored';
import type { Cluster } from '#interfaces';

/**
 * Waits until every node is ready. Returns the node that is not, and why. This is not an error: a node that stays
 * down is a finding, and the run continues.
 */
export async function waitUntilReady(
  cluster: Pick<Cluster, 'ready' | 'clock'>,
  timeoutMs: number,
  signal: AbortSignal,
): Promise<Pick<RunObservations, 'notReady' | 'unreadyNode' | 'unreadyMs'>> {
  const startNs = cluster.clock.nowNs();
  try {
    await cluster.ready(timeoutMs, signal);
    return { notReady: null };
  } catch (error) {
    const unreadyMs = Math.round((cluster.clock.nowNs() - startNs) / 1e6);
    if (error instanceof NodeNotReady) return { notReady: error.message, unreadyNode: error.node, unreadyMs };
    if (error instanceof OperatingError) return { notReady: error.message };
    throw error;
  }
}
