import { fullNodeSet, nodeSetSize } from '../node-set.ts';
import { oneGroup, simplestForm } from '../systems/groups.ts';
import { nodesOfBoth, overNodes } from '../systems/over-nodes.ts';
import { quorumFamily } from '../systems/quorum-family.ts';
import type { GroupSystem, QuorumSystem } from '../systems/system.ts';
import { triedWeights, weightsOver } from './tried-weights.ts';

/** The search looks at every set of nodes. */
const nodesMax = 15;

/**
 * The fewest weights and groups that lead from one setting to another that cannot run beside it, among those of `triedWeights`. Of several
 * ways it takes the one whose weakest steps survive the most crashes. `keepsSizes`: only majorities of the first nodes are allowed.
 * Null: there are too many nodes.
 */
export function weightsBetween(
  from: GroupSystem,
  to: GroupSystem,
  keepsSizes: boolean,
): readonly QuorumSystem[] | null {
  const nodes = nodesOfBoth(from, to);
  if (nodes.length > nodesMax) return null;
  const tried = keepsSizes
    ? nodes.map((_, last) =>
        oneGroup(
          nodes,
          nodes.map((__, place) => Number(place <= last)),
        ),
      )
    : triedWeights(from, to, nodes);
  const ends = [from, to].map((end) => weightsOver(end, nodes));
  const editsOf = ({ weights }: GroupSystem): number =>
    ends
      .flatMap((end) => weights.map((weight, place) => Math.abs(weight - (end[place] ?? 0))))
      .reduce((sum, edits) => sum + edits);
  // Among equal ways the first one wins, so light weights and early nodes come first.
  const bulkOf = ({ weights }: GroupSystem): number =>
    weights.reduce((sum, weight, place) => sum + weight * (nodes.length + place), 0);
  const steps = new Map<string, Step>();
  for (const system of tried.toSorted((one, other) => bulkOf(one) - bulkOf(other))) {
    const step = { system, edits: editsOf(system), ...setsOf(system) };
    const key = step.quorums.toString(32);
    if (step.edits < (steps.get(key)?.edits ?? Infinity)) steps.set(key, step);
  }
  const way = shortestWay(setsOf(overNodes(from, nodes)), setsOf(overNodes(to, nodes)), [...steps.values()]);
  return way && withoutIdleNodes(way, from, to).map(simplestForm);
}

/** One bit for each set of nodes. `quorums`: it is one. `spared`: the other nodes are one. */
type Sets = Readonly<{ quorums: bigint; spared: bigint; survived: number }>;
type Step = Sets & Readonly<{ system: GroupSystem; edits: number }>;
type Way = Readonly<{ last: Sets; systems: readonly GroupSystem[]; frailty: number; edits: number }>;

function setsOf(system: QuorumSystem): Sets {
  const family = quorumFamily(system);
  const bits = Array.from({ length: fullNodeSet(family.nodes) + 1 }, (_, set) => Number(family.isClassic(set)));
  const stuckMax = bits.reduce((most, bit, set) => (bit === 0 ? Math.max(most, nodeSetSize(set)) : most), 0);
  return {
    quorums: BigInt(`0b${bits.toReversed().join('')}`),
    spared: BigInt(`0b${bits.join('')}`),
    survived: family.nodes - stuckMax - 1,
  };
}

/** A breadth-first search. One step that survives a crash fewer outweighs many others. */
function shortestWay(from: Sets, to: Sets, steps: readonly Step[]): readonly GroupSystem[] | null {
  const unreached = new Set(steps);
  let ways: readonly Way[] = [{ last: from, systems: [], frailty: 0, edits: 0 }];
  const bestTo = ({ spared }: Sets): Way | undefined => ways.find(({ last }) => (last.quorums & spared) === 0n);
  while (ways.length > 0 && bestTo(to) === undefined) {
    const longer: Way[] = [];
    for (const step of unreached) {
      const way = bestTo(step);
      if (way === undefined) continue;
      unreached.delete(step);
      const frailty = way.frailty + 64 ** -step.survived;
      longer.push({ last: step, systems: [...way.systems, step.system], frailty, edits: way.edits + step.edits });
    }
    ways = longer.toSorted((one, other) => one.frailty - other.frailty || one.edits - other.edits);
  }
  return bestTo(to)?.systems ?? null;
}

/**
 * A node of weight 0 is an observer if it is one at either end. If only one end has it, it is left out, unless some nodes would then join in
 * the same step in which others leave.
 */
function withoutIdleNodes(way: readonly GroupSystem[], from: GroupSystem, to: GroupSystem): readonly GroupSystem[] {
  const ends = [from, to];
  const reduced = (step: GroupSystem, keepsAll: boolean): GroupSystem => {
    const idle = step.nodes.filter((_, place) => step.weights[place] === 0);
    const nodes = step.nodes.filter(
      (node) => keepsAll || !idle.includes(node) || ends.every((end) => end.nodes.includes(node)),
    );
    const watching = nodes.filter((node) => idle.includes(node) && ends.some((end) => end.observers.includes(node)));
    // ZooKeeper refuses observers beside a single voter.
    const observers = nodes.length - watching.length > 1 ? watching : [];
    const groups = step.groups
      .map((group) => ({
        ...group,
        nodes: group.nodes.filter((node) => nodes.includes(node) && !observers.includes(node)),
      }))
      .filter((group) => group.nodes.length > 0);
    return { ...step, nodes, weights: weightsOver(step, nodes), groups, observers };
  };
  const small = way.map((step) => reduced(step, false));
  const swapsNodes = [...small, to].some((step, place) => {
    const before = small[place - 1] ?? from;
    return nodesOfBoth(before, step).length > Math.max(before.nodes.length, step.nodes.length);
  });
  return swapsNodes ? way.map((step) => reduced(step, true)) : small;
}
