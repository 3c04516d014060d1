import type { NodeDigest } from '#checker';
import type { Cluster } from '#interfaces';
import { clientNodes } from '#nemesis';

const askTimeoutMs = 2000;
const askAgainMs = 200;

/**
 * Waits until all nodes have applied the same instance and returns their state digests. After `timeoutMs` it returns the last
 * digests of the nodes that answered.
 */
export async function waitForDigests(
  cluster: Pick<Cluster, 'nodes' | 'roles' | 'digest' | 'clock'>,
  timeoutMs: number,
  signal: AbortSignal,
): Promise<readonly NodeDigest[]> {
  const untilNs = cluster.clock.nowNs() + timeoutMs * 1e6;
  const nodes = clientNodes(cluster);
  for (;;) {
    const answers = await Promise.all(
      nodes.map(async (node) => {
        const answer = await cluster.digest(node, askTimeoutMs);
        return answer === null ? [] : [{ node, ...answer }];
      }),
    );
    const digests = answers.flat();
    const isComparable = digests.length === nodes.length && new Set(digests.map(({ applied }) => applied)).size === 1;
    if (isComparable || cluster.clock.nowNs() >= untilNs) return digests;
    await cluster.clock.sleep(askAgainMs, signal);
  }
}
