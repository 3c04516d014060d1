/** The sets of nodes at which two settings differ. The settings may have different nodes. */

import { nodeNames, type QuorumSystem, quorumFamily, withFrontNodes } from '#quorums';
import { without } from '../grudge.ts';
import { NamedQuorums } from './named-quorums.ts';
import type { QuorumPath } from './quorum-variant.ts';

type Nodes = readonly string[];
type Settings = Readonly<Record<'old' | 'next', NamedQuorums>>;

const toWrite: readonly QuorumPath[] = ['leader-change', 'classic'];
/** A larger cluster has too many sets, so only those of neighbours are tried. */
const searchedNodesMax = 12;

/** The quorums of a cluster whose last nodes vote. */
export function quorumsOn(nodes: Nodes, quorums: QuorumSystem): NamedQuorums {
  return new NamedQuorums(nodes, withFrontNodes(quorumFamily(quorums), nodes.length - nodeNames(quorums).length));
}

/**
 * Nodes that can elect a leader with the next setting, while all others can with the old one. If possible, both sides can write too.
 * Null: there are none.
 */
export function rivalSide({ old, next }: Settings): Nodes | null {
  const splitsFor = (paths: readonly QuorumPath[]): Nodes | undefined =>
    setsOf(next.nodes).find((set) => hold(next, paths, set) && hold(old, paths, without(old.nodes, set)));
  return splitsFor(toWrite) ?? splitsFor(['leader-change']) ?? null;
}

/**
 * The sets that show which setting a cluster has. `enough` is a minimal set that writes with the next one. `tooFew` writes only with the
 * old one; null: `enough` already tells them apart, or no set of the remaining nodes does.
 */
export function tellingSets(
  { old, next }: Settings,
  leader: string | null,
): Readonly<{ enough: Nodes; tooFew: Nodes | null }> {
  const sets = setsOf(next.nodes);
  const hasLeader = (set: Nodes): boolean => set.some((node) => node === leader);
  const minimal = sets.filter(
    (set) => hold(next, toWrite, set) && !set.some((node) => hold(next, toWrite, without(set, [node]))),
  );
  const enough =
    best(minimal, [(set) => !mayChoose(old, set), (set) => without(set, old.nodes).length > 0, hasLeader]) ??
    next.nodes;
  const outvoted = sets.filter(
    (set) =>
      hold(old, toWrite, set) &&
      !mayChoose(next, set) &&
      !without(next.nodes, set).some((node) => mayChoose(next, [node])),
  );
  return { enough, tooFew: mayChoose(old, enough) ? best(outvoted, [hasLeader]) : null };
}

function hold(quorums: NamedQuorums, paths: readonly QuorumPath[], set: Nodes): boolean {
  const members = set.filter((node) => quorums.nodes.includes(node));
  return paths.every((path) => quorums.hold(path, members));
}

function mayChoose(quorums: NamedQuorums, set: Nodes): boolean {
  return hold(quorums, ['classic'], set) || hold(quorums, ['fast'], set);
}

/** An earlier wish outranks all later ones. */
function best(sets: readonly Nodes[], wishes: readonly ((set: Nodes) => boolean)[]): Nodes | null {
  return wishes.reduce((left, wish) => (left.some(wish) ? left.filter(wish) : left), sets)[0] ?? null;
}

function setsOf(nodes: Nodes): readonly Nodes[] {
  if (nodes.length > searchedNodesMax)
    return nodes.flatMap((_, first) => nodes.map((_node, more) => [...nodes, ...nodes].slice(first, first + more + 1)));
  return Array.from({ length: 2 ** nodes.length }, (_, bits) => nodes.filter((_node, place) => (bits >> place) & 1));
}
