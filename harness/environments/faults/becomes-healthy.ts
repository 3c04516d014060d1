import { waitUntil } from '#foundation';
import type { FaultyNode } from './faulty-node.ts';

const electionMs = 5000;

/**
 * Whether a running node is ready. Many systems serve no requests during an election, which healing another node may have
 * triggered.
 */
export function becomesHealthy(node: Pick<FaultyNode, 'isHealthy'>): Promise<boolean> {
  return waitUntil(() => node.isHealthy(), { timeoutMs: electionMs, everyMs: 100 });
}
