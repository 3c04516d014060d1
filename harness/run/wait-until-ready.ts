import { OperatingError } from '#foundation';
import type { Cluster } from '#interfaces';

/**
 * Waits until every node is ready. Returns null, or the reason why a node is not ready. This is not an error: a node that stays
 * down is a finding, and the run continues.
 */
export async function waitUntilReady(
  cluster: Pick<Cluster, 'ready'>,
  timeoutMs: number,
  signal: AbortSignal,
): Promise<string | null> {
  try {
    await cluster.ready(timeoutMs, signal);
    return null;
  } catch (error) {
    if (error instanceof OperatingError) return error.message;
    throw error;
  }
}
