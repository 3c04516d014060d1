import type { QuorumModel, QuorumSystem, WriteNeeds, Zone } from '#quorums';
import type { DelayTable } from './delay-table.ts';

/** The failure probabilities and delays that influence the costs of quorums. */
export type Circumstances = Readonly<{
  /** Probability that a node is down, from 0 to 1. */
  failure: number;
  /** Probability that a whole zone is down; null if zones do not fail as a whole. Only for zone systems. */
  zoneFailure: number | null;
  /** Delays between nodes; null: unknown. */
  delays: DelayTable | null;
  /** Groups of nodes that may fail together; null: those of the system, if it has some. */
  zones: readonly Zone[] | null;
  /** The quorums that the cluster has today, to compare with; null: unknown. */
  today: QuorumSystem | null;
  /** Absent: a leader runs phase 1 once for all its instances. */
  protocol?: Protocol;
  /** What the software does with its quorums. Absent: not stated. */
  model?: QuorumModel;
}>;

/** The quorums that an operation needs: those of `phase2`, those of `both` phases each time, or both once a prepared `window` is used up. */
export type NeededPhases = 'phase2' | 'both' | 'window';

/** How the nodes use their quorums. */
export type Protocol = Readonly<{ hasLeader: boolean; needs: NeededPhases }>;

/** The defaults. */
export const usualCircumstances: Circumstances = {
  failure: 0.01,
  zoneFailure: null,
  delays: null,
  zones: null,
  today: null,
};

/** What writes need with the protocol of the circumstances. */
export function writeNeeds({ protocol }: Circumstances): WriteNeeds {
  return { repeatsPhase1: protocol !== undefined && protocol.needs !== 'phase2' };
}

/** Whether all nodes are equivalent, so that it does not matter which ones lead or crash. */
export function hasLikeNodes(system: QuorumSystem): boolean {
  return system.kind === 'cardinality';
}
