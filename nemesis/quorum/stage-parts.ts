/** Parts of the stages for nodes whose rounds and timeouts are unknown. */
import type { Fault, FaultStage } from '#interfaces';

export const stageMs = {
  /** Long enough for requests to be voted on, and shorter than usual election timeouts. */
  votes: 300,
  /** Shorter than usual election timeouts: a node that is paused for this time resumes as a follower. */
  asleep: 200,
  /** Longer than usual election timeouts. */
  candidacy: 2_000,
  /** The limit of a wait for a leader. */
  election: 8_000,
} as const;

/** All open requests end, so that every node is at the same instance. */
export const quietStage: FaultStage = { name: 'the clients wait', faults: [], forMs: 700, clientsAt: [] };

/** A pause of these nodes, if there are any. */
export function asleep(nodes: readonly string[]): readonly Fault[] {
  return nodes.length === 0 ? [] : [{ kind: 'pause', nodes }];
}

/** The timing of a stage in which one of `nodes` is elected while the clients wait. */
export function untilLedBy(nodes: readonly string[]): Omit<FaultStage, 'name' | 'faults'> {
  return { forMs: stageMs.election, untilLedBy: nodes, clientsAt: [], readyWithinMs: 0 };
}
