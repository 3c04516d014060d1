import { oneGroup } from '../systems/groups.ts';
import type { GroupSystem } from '../systems/system.ts';

/** For each number of nodes, all weights up to this one are tried. That takes about a second at most. */
const weightMaxByNodes = [0, 1, 4, 4, 4, 4, 3, 2, 1, 1, 1] as const;
/** The most single changes of weights that are tried between two settings. */
const walkMax = 64;

/**
 * The settings of `nodes` that a change may pass through: small weights, in one group and in the groups of either end. A change of one
 * weight by 1 is always safe. Such changes lead from both ends to equal weights in one group, so there always is a way.
 */
export function triedWeights(from: GroupSystem, to: GroupSystem, nodes: readonly string[]): readonly GroupSystem[] {
  const plain = oneGroup(
    nodes,
    nodes.map(() => 1),
  );
  const first = withAllVoting(from, to, nodes);
  const last = withAllVoting(to, from, nodes);
  const layouts = new Map([first, last, plain].map((layout) => [JSON.stringify(layout.groups), layout]));
  const lists = [...walk(first.weights, last.weights), ...smallWeights(nodes.length)];
  return [
    ...[...layouts.values()].flatMap((layout) => lists.map((weights) => ({ ...layout, weights }))),
    ...[first, last].flatMap((end) => wayToPlain(end, plain)),
  ];
}

/** The weights of these nodes; 0 for those that the system lacks. */
export function weightsOver(system: GroupSystem, nodes: readonly string[]): Weights {
  return nodes.map((node) => system.weights[system.nodes.indexOf(node)] ?? 0);
}

type Weights = readonly number[];

/** A node without a group joins the one that it has in `other`, or else the first. */
function withAllVoting(end: GroupSystem, other: GroupSystem, nodes: readonly string[]): GroupSystem {
  const known = [...end.groups, ...other.groups];
  const byName = Map.groupBy(nodes, (node) => (known.find((group) => group.nodes.includes(node)) ?? known[0])?.name);
  const groups = [...byName].map(([name = '1', members]) => ({ name, nodes: members }));
  return { ...end, nodes, weights: weightsOver(end, nodes), groups, observers: [] };
}

function smallWeights(count: number): readonly Weights[] {
  const base = (weightMaxByNodes[count] ?? 0) + 1;
  return Array.from({ length: base ** count - 1 }, (_, number) =>
    Array.from({ length: count }, (__, place) => Math.floor((number + 1) / base ** place) % base),
  );
}

/** Changes one weight by 1 at a time, and raises before it lowers. */
function walk(from: Weights, to: Weights): readonly Weights[] {
  const passed = [from];
  for (let weights = from; passed.length < walkMax; passed.push(weights)) {
    const gaps = weights.map((weight, place) => (to[place] ?? 0) - weight);
    const gap = Math.max(0, ...gaps) || Math.min(...gaps);
    if (gap === 0) break;
    weights = weights.map((weight, place) => (place === gaps.indexOf(gap) ? weight + Math.sign(gap) : weight));
  }
  return passed;
}

/** Halving even weights changes no quorum. Once all are 0 or 1, one group takes over, and the other nodes join it. */
function wayToPlain(end: GroupSystem, plain: GroupSystem): readonly GroupSystem[] {
  const passed: Weights[] = [];
  let { weights } = end;
  while (Math.max(...weights) > 1) {
    const even = weights.map((weight) => (weight === 1 ? 2 : weight - (weight % 2)));
    passed.push(...walk(weights, even));
    weights = even.map((weight) => weight / 2);
  }
  const [kept = weights] = end.groups
    .map((group) => end.nodes.map((node, place) => (group.nodes.includes(node) ? (weights[place] ?? 0) : 0)))
    .toSorted((one, other) => other.filter(Boolean).length - one.filter(Boolean).length);
  return [
    ...[...passed, ...walk(weights, kept)].map((step) => ({ ...end, weights: step })),
    ...walk(kept, plain.weights).map((step) => ({ ...plain, weights: step })),
  ];
}
