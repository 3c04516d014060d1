import { leaveOutsOf } from '../safety/leave-out.ts';
import type { QuorumSide } from '../safety/quorum-side.ts';
import { usesFastRounds } from '../systems/fast-rounds.ts';
import { quorumFamily } from '../systems/quorum-family.ts';
import type { QuorumSystem } from '../systems/system.ts';
import { type NodeChoice, overStates } from './over-states.ts';
import { quorumsBySize } from './quorums-by-size.ts';

/**
 * The probability that two simultaneous proposals for one instance collide, if all acceptors answer, and each is equally likely
 * to receive either proposal first. For sizes: 1 - 2 sum(C(N, m), m >= F) / 2^N. Null without fast rounds, or if too expensive to
 * compute. protocol.md 3.2.
 * @throws QuorumSettingError for an invalid system
 */
export function collisionProbability(system: QuorumSystem): number | null {
  const { nodes } = quorumFamily(system);
  if (!usesFastRounds(system)) return null;
  const side = { system, phase: 'fast' } as const;
  const quorums = quorumsBySize(side)?.reduce((sum, count) => sum + count, 0);
  const splits = splitsIntoTwo(side);
  if (quorums === undefined || splits === null) return null;
  // Either proposal may win. With disjoint fast quorums, both can win.
  return 1 - (2 * quorums - splits) / 2 ** nodes;
}

/** The number of quorums whose complement is also a quorum. */
function splitsIntoTwo(side: QuorumSide): number | null {
  const one: NodeChoice<number> = { leftOut: [false, true], after: (count) => count };
  const other: NodeChoice<number> = { leftOut: [true, false], after: (count) => count };
  const counts = overStates(
    leaveOutsOf([side, side]),
    1,
    () => [one, other],
    (a, b) => a + b,
  );
  return counts?.reduce((sum, count) => sum + count, 0) ?? null;
}
