import { invariant } from '#foundation';
import type { Grudge, Rng } from '#interfaces';

/** The sender name that stands for all workload clients in a `Grudge`. */
export const clientsSender = 'clients';

/** A directed link: `to` drops messages from `from`. */
export type Link = Readonly<{ from: string; to: string }>;

/** All directed links that `grudge` cuts. */
export function grudgeLinks(grudge: Grudge): readonly Link[] {
  return Object.entries(grudge).flatMap(([to, senders]) => senders.map((from) => ({ from, to })));
}

/** Cuts all links between different groups. */
export function completeGrudge(groups: readonly (readonly string[])[]): Grudge {
  const nodes = groups.flat();
  return grudgeOf(groups.flatMap((group) => group.map((node) => [node, without(nodes, group)] as const)));
}

/** Cuts `victims` off from the other nodes in both directions. If they are all nodes, each node is isolated. */
export function isolate(nodes: readonly string[], victims: readonly string[]): Grudge {
  const others = without(nodes, victims);
  return completeGrudge(others.length > 0 ? [victims, others] : victims.map((node) => [node]));
}

/** Separates the largest minority (the first nodes) from a majority. */
export function halves(nodes: readonly string[]): Grudge {
  return split(nodes, Math.floor((nodes.length - 1) / 2));
}

/** Two random halves. With an even number of nodes neither is a majority. */
export function randomHalves(nodes: readonly string[], rng: Rng): Grudge {
  return split(rng.shuffled(nodes), Math.floor(nodes.length / 2));
}

/**
 * Jepsen's majorities ring, in both directions: the nodes form a random ring, and each node sees just enough nearest
 * neighbours on each side for a majority. No two nodes see the same majority. Needs four nodes.
 */
export function majoritiesRing(nodes: readonly string[], rng: Rng): Grudge {
  invariant(nodes.length >= 4, 'a majorities ring has at least four nodes', { nodes });
  const ring = rng.shuffled(nodes);
  const neighboursPerSide = Math.ceil(Math.floor(nodes.length / 2) / 2);
  return grudgeOf(
    ring.map((node, place) => [
      node,
      ring.filter((_, other) => ringDistance(place, other, ring.length) > neighboursPerSide),
    ]),
  );
}

/** Two halves that cannot reach each other, and one node that reaches both. Needs three nodes. */
export function bridge(nodes: readonly string[], rng: Rng): Grudge {
  invariant(nodes.length >= 3, 'a bridge needs at least three nodes', { nodes });
  const [middle, ...banks] = rng.shuffled(nodes);
  invariant(middle !== undefined, 'there is a middle node', { nodes });
  return { ...split(banks, Math.floor(banks.length / 2)), [middle]: [] };
}

/**
 * One-way: `victims` receive nothing from other nodes, but can send to them. If they are all nodes, every link is cut.
 */
export function deafen(nodes: readonly string[], victims: readonly string[]): Grudge {
  return grudgeOf(victims.map((node) => [node, outsiders(nodes, victims, node)]));
}

/**
 * One-way: other nodes receive nothing from `victims`, but can send to them. If they are all nodes, every link is cut.
 */
export function mute(nodes: readonly string[], victims: readonly string[]): Grudge {
  return grudgeOf(
    nodes.map((node) => [node, victims.filter((victim) => outsiders(nodes, victims, victim).includes(node))]),
  );
}

/** The links, and those in the opposite direction. */
export function bothWays(links: Grudge, nodes: readonly string[]): Grudge {
  const isCut = (from: string, to: string): boolean => links[to]?.includes(from) === true;
  return grudgeOf(nodes.map((node) => [node, nodes.filter((other) => isCut(node, other) || isCut(other, node))]));
}

/** Cuts the links from clients to `victims`. Links between nodes stay. */
export function cutClients(victims: readonly string[]): Grudge {
  return grudgeOf(victims.map((node) => [node, [clientsSender]]));
}

export function majoritySize(count: number): number {
  return Math.floor(count / 2) + 1;
}

function split(nodes: readonly string[], firstSize: number): Grudge {
  return completeGrudge([nodes.slice(0, firstSize), nodes.slice(firstSize)]);
}

function outsiders(nodes: readonly string[], victims: readonly string[], node: string): readonly string[] {
  const others = without(nodes, victims);
  return others.length > 0 ? others : without(nodes, [node]);
}

function ringDistance(a: number, b: number, size: number): number {
  const apart = Math.abs(a - b);
  return Math.min(apart, size - apart);
}

export function without(nodes: readonly string[], dropped: readonly string[]): readonly string[] {
  return nodes.filter((node) => !dropped.includes(node));
}

export function grudgeOf(entries: readonly (readonly [string, readonly string[]])[]): Grudge {
  return Object.fromEntries(entries);
}

/** The senders and receivers of the links of a grudge. */
export function grudgeEnds(grudge: Grudge): readonly string[] {
  return [...new Set(grudgeLinks(grudge).flatMap(({ from, to }) => [from, to]))];
}

/** For example `n2<-n1,n3`: n2 no longer receives from n1 and n3. */
export function grudgeText(grudge: Grudge): string {
  const heardBy = Object.entries(grudge).filter(([, senders]) => senders.length > 0);
  return heardBy.map(([node, senders]) => `${node}<-${senders.join(',')}`).join(' ');
}
