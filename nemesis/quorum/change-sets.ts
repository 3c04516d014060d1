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

function hold(quorums: NamedQuorums, paths: readonly QuorumPath[], set: Nodes): boolean {
  const members = set.filter((node) => quorums.nodes.includes(node));
  return paths.every((path) => quorums.hold(path, members));
}

function setsOf(nodes: Nodes): readonly Nodes[] {
  if (nodes.length > searchedNodesMax)
    return nodes.flatMap((_, first) => nodes.map((_node, more) => [...nodes, ...nodes].slice(first, first + more + 1)));
  return Array.from({ length: 2 ** nodes.length }, (_, bits) => nodes.filter((_node, place) => (bits >> place) & 1));
}
