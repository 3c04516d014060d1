/** The targets of a step, in words that hold for any seed. A dense plan names a stand-in in place of the node at which it is aimed. */
import { nearestWord, UsageError } from '#foundation';
import type { Grudge, NodesInRoles } from '#interfaces';
import {
  aimedGrudge,
  allLinkSides,
  type CutPort,
  clientsSender,
  type FaultStep,
  grudgeLinks,
  hasSeveralRoles,
  type Link,
  namedRoles,
  namesLinks,
  peersOf,
  type Side,
  wordsOfTarget,
} from '#nemesis';

export type Aim = FaultStep['aim'];

/** `round` counts from 0, and turns `node1` into another node each time. `standIn`: as in `FaultStep`. */
export type Cast = NodesInRoles & Readonly<{ round: number; standIn?: string | undefined }>;

/** The word for a node of a plan with this aim. A node of another role than the anchor keeps its name. */
export function positionOf(node: string, aim: Aim, cast: Omit<Cast, 'round'>): string {
  const order = fromAnchor(cast);
  const place = order.indexOf(node);
  const peers = peersOf(cast, order[0] ?? '');
  if (!peers.includes(node) || (hasSeveralRoles(cast) && (aim === undefined || peers.length === 1))) return node;
  if (aim === undefined) return `node${place + 1}`;
  if (place === 0) return aim === 'cue' ? 'that' : aim;
  return `${aim === 'leader' && !hasSeveralRoles(cast) ? 'follower' : 'other'}${place}`;
}

/** The stand-in, the other nodes of its role, and then all others. */
function fromAnchor(cast: Omit<Cast, 'round'>): readonly string[] {
  const { nodes, standIn } = cast;
  return standIn === undefined ? nodes : [...new Set([standIn, ...peersOf(cast, standIn), ...nodes])];
}

/** The nodes of a plan for a word: those of a whole role such as `api:all`, or one. @throws UsageError */
export function nodesOf(word: string, cast: Cast): readonly string[] {
  return namedRoles(cast).find(({ name }) => word === `${name}:all`)?.nodes ?? [nodeOf(word, cast)];
}

/** The node of a plan for a position such as `leader`, for a role, or for its own name. @throws UsageError */
export function nodeOf(word: string, cast: Cast): string {
  const { nodes, round } = cast;
  const roles = namedRoles(cast);
  if (nodes.includes(word)) return word;
  const role = roles.find(({ name }) => word === name || word === `${name}:one`);
  const [, name, digits] = /^(follower|other|node)([1-9]\d*)?$/.exec(word) ?? [];
  const number = Number(digits ?? 1);
  const turned = number > nodes.length ? -1 : (number - 1 + round) % nodes.length;
  const place = name === undefined ? (aimOf([word]) === undefined ? -1 : 0) : number;
  const node = role?.nodes[round % role.nodes.length] ?? (name === 'node' ? nodes[turned] : fromAnchor(cast)[place]);
  if (node !== undefined) return node;
  const nearest =
    nearestWord(
      word,
      roles.flatMap((one) => [one.name, `${one.name}:all`]),
    ) ?? null;
  const remedy =
    nearest === null
      ? 'write one of them, or a word such as leader, follower1, that, same, other1 or node1.'
      : `did you mean "${nearest}"?`;
  throw new UsageError(`"${word}" is none of the nodes ${nodes.join(', ')}; ${remedy}`);
}

/** Whether the word names a node or a role, and so does not depend on the anchor. */
export function isName(word: string, cluster: NodesInRoles): boolean {
  return cluster.nodes.includes(word) || namedRoles(cluster).some(({ name }) => name === word.split(':')[0]);
}

/** The aim that some positions imply. */
export function aimOf(words: readonly string[]): Aim {
  if (words.some((word) => /^(leader|follower\d*)$/.test(word))) return 'leader';
  if (words.includes('that')) return 'cue';
  return words.some((word) => /^(same|other\d*)$/.test(word)) ? 'same' : undefined;
}

export const wordsOf: (target: string) => readonly string[] = wordsOfTarget;

/**
 * The links of a target: `a>b` is one, `a<>b` two, `*` stands for each other node, and a role for all its nodes. Plain nodes give
 * their links to the rest.
 * @throws UsageError, FaultPlanError
 */
export function linksOf(target: string, cast: Cast): Grudge {
  if (!namesLinks(target))
    return aimedGrudge(
      'isolate',
      cast.nodes,
      wordsOf(target).flatMap((word) => endsOf(word, cast)),
    );
  const links = allLinkSides(target).flatMap(({ from: one, to: other, isMutual }): readonly Link[] => {
    const forth = sideOf(one, cast).flatMap((from) =>
      sideOf(other, cast).flatMap((to) => (from === to ? [] : { from, to })),
    );
    const isSame = one.words.join() === other.words.join();
    if (isSame && (forth.length === 0 || one.words.includes('*')))
      throw new UsageError(`"${target}" is not a link; write one such as leader>follower1.`);
    return isMutual ? [...forth, ...forth.map(({ from, to }) => ({ from: to, to: from }))] : forth;
  });
  const byReceiver = [...Map.groupBy(links, ({ to }) => to)];
  return Object.fromEntries(byReceiver.map(([to, own]) => [to, [...new Set(own.map(({ from }) => from))]]));
}

/** The port that a target with links names; undefined: none. @throws UsageError, FaultPlanError */
export function portOf(target: string, cast: Cast): CutPort | undefined {
  const sides = allLinkSides(target).flatMap(({ from, to }) => [from, to].filter(({ port }) => port !== null));
  const name = sides[0]?.port ?? null;
  if (name === null) return undefined;
  if (wordsOf(target).includes(clientsSender)) throw new UsageError(`"${target}": a port works only between nodes.`);
  return { name, of: [...new Set(sides.flatMap((side) => sideOf(side, cast)))] };
}

function sideOf({ words }: Side, cast: Cast): readonly string[] {
  return words.flatMap((word) => namedRoles(cast).find(({ name }) => name === word)?.nodes ?? endsOf(word, cast));
}

function endsOf(word: string, cast: Cast): readonly string[] {
  return word === '*' ? cast.nodes : word === clientsSender ? [word] : nodesOf(word, cast);
}

export const shapes = ['isolate', 'deaf', 'mute', 'clients'] as const;

/** The shape of partition that has exactly these links, with the fewest victims; null: there is none. */
export function shapeOf(
  grudge: Grudge,
  nodes: readonly string[],
): Readonly<{ shape: (typeof shapes)[number]; victims: readonly string[] }> | null {
  const key = (some: Grudge): string =>
    grudgeLinks(some)
      .map(({ from, to }) => `${from}>${to}`)
      .toSorted()
      .join();
  const groups = [nodes.filter((node) => (grudge[node] ?? []).length > 0), ...Object.values(grudge)];
  for (const victims of groups.toSorted((one, other) => one.length - other.length)) {
    const shape = shapes.find((one) => key(aimedGrudge(one, nodes, victims)) === key(grudge));
    if (shape !== undefined && victims.length > 0) return { shape, victims };
  }
  return null;
}

/** The words for some nodes, with `api:all` for a whole role. */
export function wordsFor(
  some: readonly string[],
  cluster: NodesInRoles,
  wordOf: (node: string) => string,
): readonly string[] {
  const whole = namedRoles(cluster).filter(
    ({ nodes }) => nodes.length > 1 && nodes.every((node) => some.includes(node)),
  );
  const words = some.map((node) => {
    const role = whole.find(({ nodes }) => nodes.includes(node));
    return role === undefined ? wordOf(node) : `${role.name}:all`;
  });
  return [...new Set(words)];
}

/** The text that `linksOf` reads. */
export function linksText(
  grudge: Grudge,
  cluster: NodesInRoles,
  wordOf: (node: string) => string,
  port?: CutPort,
): string {
  const { shape, victims = [] } = (port === undefined && shapeOf(grudge, cluster.nodes)) || {};
  const named = (): string => wordsFor(victims, cluster, wordOf).join(' ');
  if (shape === 'isolate') return named();
  if (victims.length === 1 && shape !== 'clients') return shape === 'deaf' ? `*>${named()}` : `${named()}>*`;
  const isCut = (from: string, to: string): boolean => grudge[to]?.includes(from) === true;
  const portAt = (node: string): string => (port?.of.includes(node) === true ? `:${port.name}` : '');
  // The nodes of a role that have the same links are one end.
  const endOf = (node: string): string => {
    const isAlike = (peer: string): boolean =>
      portAt(peer) === portAt(node) &&
      [clientsSender, ...cluster.nodes].every(
        (end) => isCut(end, peer) === isCut(end, node) && isCut(peer, end) === isCut(node, end),
      );
    const role = namedRoles(cluster).find(
      ({ nodes }) => nodes.length > 1 && nodes.includes(node) && nodes.every(isAlike),
    );
    return `${role?.name ?? wordOf(node)}${portAt(node)}`;
  };
  const texts = grudgeLinks(grudge).flatMap(({ from, to }) => {
    const isMutual = isCut(to, from);
    return isMutual && from > to ? [] : `${endOf(from)}${isMutual ? '<>' : '>'}${endOf(to)}`;
  });
  return [...new Set(texts)].join(' ');
}
