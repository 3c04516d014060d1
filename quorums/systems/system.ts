import type { CardinalitySetting } from '../cardinality.ts';

/**
 * A quorum system as plain data: which sets of nodes are phase-1 quorums, phase-2 quorums of classic rounds and phase-2
 * quorums of fast rounds. `fast: null` (and `fastColumns: null`): no fast rounds. Every superset of a quorum is a quorum.
 * `quorumFamily` converts it to predicates. protocol.md 3.3.
 */
export type QuorumSystem = CardinalitySystem | WeightedSystem | GridSystem | ExplicitSystem | ZoneSystem | GroupSystem;

/** Quorums by size, including majority, even-nodes, all-aboard and singleton. The nodes are named n1 to nN. */
export type CardinalitySystem = CardinalitySetting & Readonly<{ kind: 'cardinality' }>;

/** A set is a quorum if the weights of its members, whole numbers from 0, reach the threshold of the phase. */
export type WeightedSystem = Readonly<{
  kind: 'weighted';
  nodes: readonly string[];
  /** The weights of `nodes`, in the same order. */
  weights: readonly number[];
  phase1: number;
  classic: number;
  fast: number | null;
}>;

/**
 * Nodes n1 to nN, row by row. A phase-1 quorum contains a full row, a classic quorum a full column, and a fast quorum any
 * `fastColumns` full columns.
 */
export type GridSystem = Readonly<{ kind: 'grid'; rows: number; columns: number; fastColumns: number | null }>;

/** Explicitly listed quorums, each with the names of its nodes. */
export type ExplicitSystem = Readonly<{
  kind: 'explicit';
  nodes: readonly string[];
  phase1: readonly (readonly string[])[];
  classic: readonly (readonly string[])[];
  fast: readonly (readonly string[])[] | null;
}>;

/** Nodes in named groups, such as regions, with a rule per group. Nodes are numbered in the order of the zones. */
export type ZoneSystem = Readonly<{
  kind: 'zones';
  zones: readonly Readonly<{ name: string; nodes: readonly string[] }>[];
  phase1: ZoneRule;
  classic: ZoneRule;
  fast: ZoneRule | null;
}>;

/** A set is a quorum if, for at least `zones` zones, it contains at least their number of `members`. */
export type ZoneRule = Readonly<{ zones: number; members: readonly number[] }>;

/**
 * The quorums of ZooKeeper. In both phases, a quorum has more than half of the weight in more than half of the groups. A group of weight 0
 * does not count. Observers never vote, and only they may be in no group.
 */
export type GroupSystem = Readonly<{
  kind: 'groups';
  nodes: readonly string[];
  /** The weights of `nodes`, in the same order. */
  weights: readonly number[];
  groups: readonly Readonly<{ name: string; nodes: readonly string[] }>[];
  observers: readonly string[];
  fast: null;
}>;
