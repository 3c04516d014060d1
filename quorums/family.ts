import { invariant } from '#foundation';
import { assertMeaningful, type CardinalitySetting } from './cardinality.ts';
import { fullNodeSet, type NodeSet, nodeSetSize } from './node-set.ts';

/**
 * Decides which sets of nodes are quorums. Every superset of a quorum is a quorum. This is the only interface between the
 * protocol and quorum systems.
 */
export interface QuorumFamily {
  readonly nodes: number;
  /** How many of the first nodes serve clients. They never vote, but a quorum can act only with one of them. Absent: each node does both. */
  readonly frontNodes?: number;
  isPhase1(set: NodeSet): boolean;
  /** Phase 2 of a classic round. */
  isClassic(set: NodeSet): boolean;
  /** Phase 2 of a fast round; always false without fast rounds. */
  isFast(set: NodeSet): boolean;
}

/** Whether a set of nodes is a quorum of one phase. */
export type QuorumTest = (set: NodeSet) => boolean;

/**
 * The family of a setting, safe or not, because negative controls use unsafe ones.
 * @throws QuorumSettingError for invalid sizes
 * @throws InvariantViolation when there are more than 31 nodes, or a set names a node that does not exist
 */
export function cardinalityFamily(setting: CardinalitySetting): QuorumFamily {
  assertMeaningful(setting);
  const { nodes, phase1, classic, fast } = setting;
  const atLeast =
    (size: number): QuorumTest =>
    (set) =>
      nodeSetSize(set) >= size;
  return familyOf(nodes, {
    phase1: atLeast(phase1),
    classic: atLeast(classic),
    fast: fast === null ? null : atLeast(fast),
  });
}

/** The sets of a cluster that begins with `frontNodes` nodes that do not vote. Each set has one of them, and a quorum of `acceptors`. */
export function withFrontNodes(acceptors: QuorumFamily, frontNodes: number): QuorumFamily {
  if (frontNodes === 0) return acceptors;
  const withOne =
    (isQuorum: QuorumTest): QuorumTest =>
    (set) =>
      (set & fullNodeSet(frontNodes)) !== 0 && isQuorum(set >>> frontNodes);
  const family = familyOf(frontNodes + acceptors.nodes, {
    phase1: withOne((set) => acceptors.isPhase1(set)),
    classic: withOne((set) => acceptors.isClassic(set)),
    fast: withOne((set) => acceptors.isFast(set)),
  });
  return { ...family, frontNodes };
}

/** The sets that are a quorum of `one` or of `other`, which have the same nodes. */
export function eitherFamily(one: QuorumFamily, other: QuorumFamily): QuorumFamily {
  return familyOf(one.nodes, {
    phase1: (set) => one.isPhase1(set) || other.isPhase1(set),
    classic: (set) => one.isClassic(set) || other.isClassic(set),
    fast: (set) => one.isFast(set) || other.isFast(set),
  });
}

/**
 * The family with one test per phase; `fast: null`: no fast rounds.
 * @throws InvariantViolation when there are more than 31 nodes, or a set names a node that does not exist
 */
export function familyOf(
  nodes: number,
  tests: Readonly<{ phase1: QuorumTest; classic: QuorumTest; fast: QuorumTest | null }>,
): QuorumFamily {
  const outside = ~fullNodeSet(nodes);
  const guarded =
    (isQuorum: QuorumTest): QuorumTest =>
    (set) => {
      invariant((set & outside) === 0, 'a node set names only nodes of the cluster');
      return isQuorum(set);
    };
  return {
    nodes,
    isPhase1: guarded(tests.phase1),
    isClassic: guarded(tests.classic),
    isFast: guarded(tests.fast ?? (() => false)),
  };
}
