import type { QuorumModel } from './model.ts';
import { type NodeSet } from './node-set.ts';
import { examineQuorums, type Witness } from './safety/examine-quorums.ts';
import { membersOf, nodeSetOf } from './systems/nodes.ts';
import type { ExplicitSystem } from './systems/system.ts';

/** Number of candidates to examine after each repair, and in total. */
const candidatesMax = { each: 20, total: 500 } as const;
/** Search steps for each candidate. */
const quickSteps = 20_000;

/**
 * A safe system with the same nodes, made by adding as few members to the listed quorums as a short search allows. Null if
 * the search finds none. For a safe system the result is the system itself.
 */
export function nearestSafeSets(system: ExplicitSystem, model: QuorumModel = {}): ExplicitSystem | null {
  let candidates: readonly ExplicitSystem[] = [system];
  for (let examined = 0; examined < candidatesMax.total; examined += candidates.length) {
    const repaired = new Map<string, ExplicitSystem>();
    for (const candidate of candidates) {
      const { safety, witness } = examineQuorums(candidate, { ...model, steps: quickSteps });
      if (safety === 'safe') return candidate;
      if (witness === null) return null;
      for (const repair of repairsOf(candidate, witness)) repaired.set(JSON.stringify(repair), repair);
    }
    candidates = [...repaired.values()]
      .toSorted((one, other) => membersInSum(one) - membersInSum(other))
      .slice(0, candidatesMax.each);
  }
  return null;
}

/** For each node, the system in which the quorums of the witness have this node in common. */
function repairsOf(system: ExplicitSystem, witness: Witness): readonly ExplicitSystem[] {
  const { nodes, phase1, classic, fast } = system;
  const apart = {
    phase1: 'phase1' in witness ? [witness.phase1, ...('otherPhase1' in witness ? [witness.otherPhase1] : [])] : [],
    classic: 'classic' in witness ? [witness.classic] : [],
    fast: 'fast' in witness ? [witness.fast, witness.otherFast] : [],
  };
  return nodes.map((node) => {
    const joined = (family: readonly (readonly string[])[], sets: readonly NodeSet[]): ExplicitSystem['phase1'] =>
      family.map((quorum) => {
        const set = nodeSetOf(quorum, nodes);
        return sets.includes(set) ? membersOf(set | nodeSetOf([node], nodes), nodes) : quorum;
      });
    return {
      ...system,
      phase1: joined(phase1, apart.phase1),
      classic: joined(classic, apart.classic),
      fast: fast === null ? null : joined(fast, apart.fast),
    };
  });
}

function membersInSum({ phase1, classic, fast }: ExplicitSystem): number {
  return [...phase1, ...classic, ...(fast ?? [])].reduce((sum, quorum) => sum + quorum.length, 0);
}
