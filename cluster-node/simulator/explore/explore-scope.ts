import type { Message, RoundKind, Rules } from '#cluster-node';
import type { QuorumSystem } from '#quorums';

/** `fast`: the node opens it as a fast round as soon as it can. `classic`: the round stays classic. */
export type PlannedRound = Readonly<{ node: number; kind: RoundKind }>;

/**
 * The bounds of an exhaustive exploration. Every order of events within them is tried. Nodes are identified by index.
 */
export type ExploreScope = Readonly<{
  system: QuorumSystem;
  rules: Rules;
  /**
   * The rounds that nodes may start. Each starts at any time or never, independently of the others, with a number above
   * all that its owner has seen. Rounds of the same owner start in this order.
   */
  rounds: readonly PlannedRound[];
  /**
   * The numbers of these rounds (`round-orders.ts`). null: each round takes the next number that its owner has not
   * seen.
   */
  numbers: readonly number[] | null;
  /** Nodes that receive one client command each, at any time. */
  homes: readonly number[];
  /** Maximum number of crashes of each node. */
  crashes: number;
  /** Nodes vote only in instances up to this one. Events that would cause a vote in a higher instance are dropped. */
  instances: number;
  /**
   * Merges equivalent states. Reports and votes are delivered together once they complete a quorum, and crashes that
   * lose nothing relevant are skipped (`harmless-crash.ts`). Much more is merged if `isNarrow(scope)`. Must be false
   * for broken protocols.
   */
  reduces: boolean;
  /** The kinds of messages that are delivered. All others are lost. */
  delivered: ReadonlySet<Message['kind']>;
}>;

/**
 * The kinds of messages that lead to a decision. By default an exploration loses the others (heartbeats, nacks, hints
 * about chosen values), as a network may. They only provide liveness and make leaders step down early.
 */
export const messagesThatChoose: readonly Message['kind'][] = [
  'phase1a',
  'phase1b',
  'phase2a',
  'phase2b',
  'phase1a-instance',
  'phase1b-instance',
  'any',
  'propose',
];

/** All kinds of messages that can be delivered. The remaining kinds concern reads. */
export const messageKinds: readonly Message['kind'][] = [
  ...messagesThatChoose,
  'forward',
  'chosen',
  'nack',
  'heartbeat',
  'learn',
];

/**
 * True if nodes follow the protocol, vote only in instance 1 and receive only messages that lead to a decision. Then
 * most of their state and most sent messages are irrelevant (`relevant-state.ts`, `obsolete-messages.ts`).
 */
export function isNarrow({ reduces, instances, delivered }: ExploreScope): boolean {
  return reduces && instances === 1 && [...delivered].every((kind) => messagesThatChoose.includes(kind));
}
