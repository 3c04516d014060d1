import type { QuorumTest } from '../family.ts';
import { usesFastRounds } from '../systems/fast-rounds.ts';
import { membersOf, nodeNames } from '../systems/nodes.ts';
import { quorumFamily } from '../systems/quorum-family.ts';
import type { ExplicitSystem, QuorumSystem } from '../systems/system.ts';
import { minimalSets } from './minimal-sets.ts';

const setsMax = 5_000;

/** The sets that are quorums of all these systems, as lists. The systems must have the same nodes. Null if there are too many. */
export function asListed(first: QuorumSystem, ...others: readonly QuorumSystem[]): ExplicitSystem | null {
  const nodes = nodeNames(first);
  const families = [first, ...others].map(quorumFamily);
  const listed = (isQuorum: QuorumTest): ExplicitSystem['phase1'] | undefined =>
    minimalSets(nodes.length, isQuorum, setsMax)?.map((set) => membersOf(set, nodes));
  const phase1 = listed((set) => families.every((family) => family.isPhase1(set)));
  const classic = listed((set) => families.every((family) => family.isClassic(set)));
  const fast = [first, ...others].every(usesFastRounds)
    ? listed((set) => families.every((family) => family.isFast(set)))
    : null;
  if (phase1 === undefined || classic === undefined || fast === undefined) return null;
  return { kind: 'explicit', nodes, phase1, classic, fast };
}
