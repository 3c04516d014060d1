import { type QuorumPhase, quorumTest } from '../safety/quorum-side.ts';
import { usesFastRounds } from '../systems/fast-rounds.ts';
import { assertMeaningfulSystem } from '../systems/meaningful-system.ts';
import { nodeNames } from '../systems/nodes.ts';
import type { QuorumSystem } from '../systems/system.ts';
import type { QuorumPath } from './quorum-paths.ts';
import { quorumsBySize } from './quorums-by-size.ts';

/** The cost of one decision without lost or repeated messages and without heartbeats. */
export type MessageCosts = Readonly<{
  /** Messages between different nodes, if the client's home is not the leader, and if it is. */
  messages: Readonly<{ elsewhere: number; atLeader: number }>;
  /** Consecutive messages until the home knows the result. */
  delays: Readonly<{ elsewhere: number; atLeader: number }>;
  /**
   * Votes on disk: the minimum for a decision (null: too expensive to compute), and the final number, because all nodes are asked
   * to vote.
   */
  copies: Readonly<{ atDecision: number | null; inTheEnd: number }>;
}>;

/**
 * The cost of a decision on each path. A leader change is not a decision; its cost is that of 1a and 1b, which open all
 * instances. Null: the path exists only with fast rounds. Classic: forward, 2a, 2b, announcement. Fast: propose, 2b to the
 * coordinator and to the proposer, announcement. Recovery of a certain collision: the fast round, followed by another 2a,
 * and 2b to the coordinator and to the proposer. If the leader alone is a quorum, the answers of the others are sent but not awaited.
 * `leader` is a node's index; it matters only where nodes differ. protocol.md 3.2, 4.3.
 * @throws QuorumSettingError for an invalid system
 */
export function messageCosts(system: QuorumSystem, leader = 0): Readonly<Record<QuorumPath, MessageCosts | null>> {
  assertMeaningfulSystem(system);
  const nodes = nodeNames(system).length;
  const others = nodes - 1;
  /** A request and its answers, unless the leader's own answer is enough. */
  const roundTrip = (phase: QuorumPhase): number => (quorumTest({ system, phase })(1 << leader) ? 0 : 2);
  const vote = roundTrip('classic');
  const promise = roundTrip('phase1');
  /** A single node is the leader and the home of every client. */
  const byHome = (elsewhere: number, atLeader: number): Readonly<{ elsewhere: number; atLeader: number }> => ({
    elsewhere: others === 0 ? atLeader : elsewhere,
    atLeader,
  });
  const classicCopies = smallestSize(system, 'classic');
  const classic: MessageCosts = {
    messages: byHome(3 * others + 1, 3 * others),
    delays: byHome(2 + vote, vote),
    copies: { atDecision: classicCopies, inTheEnd: nodes },
  };
  const leaderChange: MessageCosts = {
    messages: byHome(2 * others, 2 * others),
    delays: byHome(promise, promise),
    copies: { atDecision: 0, inTheEnd: 0 },
  };
  const isFast = usesFastRounds(system);
  return {
    classic,
    leaderChange,
    fast: isFast
      ? {
          messages: byHome(4 * others, 3 * others),
          delays: byHome(2, roundTrip('fast')),
          copies: { atDecision: smallestSize(system, 'fast'), inTheEnd: nodes },
        }
      : null,
    collisionRecovery: isFast
      ? {
          messages: byHome(7 * others, 5 * others),
          delays: byHome(Math.min(3 + vote, 4), 2 + vote),
          // The votes of the failed fast round are also written.
          copies: { atDecision: classicCopies === null ? null : nodes + classicCopies, inTheEnd: 2 * nodes },
        }
      : null,
  };
}

/** The size of the smallest quorum; null if too expensive to compute. */
function smallestSize(system: QuorumSystem, phase: 'classic' | 'fast'): number | null {
  if (system.kind === 'explicit') return Math.min(...(system[phase] ?? []).map((quorum) => quorum.length));
  return quorumsBySize({ system, phase })?.findIndex((count) => count > 0) ?? null;
}
