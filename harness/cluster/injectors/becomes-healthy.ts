import { SystemClock } from '#foundation';
import type { Clock } from '#interfaces';
import type { FaultyNode } from './faulty-node.ts';
import { waitOnClock } from './wait-on-clock.ts';

const electionMs = 5000;

/**
 * Whether a running node is ready. Many systems serve no requests during an election, which healing another node may have
 * triggered.
 */
export function becomesHealthy(
  node: Pick<FaultyNode, 'isHealthy'>,
  clock: Clock = new SystemClock(),
): Promise<boolean> {
  return waitOnClock(clock, () => node.isHealthy(), { timeoutMs: electionMs, everyMs: 100 });
}
