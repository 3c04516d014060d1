/** The targets of a step, in words that hold for any seed. A dense plan names the first node in place of the node at which it is aimed. */
import { UsageError } from '#foundation';
import type { Grudge } from '#interfaces';
import { aimedGrudge, clientsSender, type FaultStep, grudgeLinks, type Link } from '#nemesis';

export type Aim = FaultStep['aim'];

/** `round` counts from 0, and turns `node1` into another node each time. */
export type Cast = Readonly<{ nodes: readonly string[]; round: number }>;

/** The word for a node of a plan with this aim. */
export function roleOf(node: string, aim: Aim, nodes: readonly string[]): string {
  const place = nodes.indexOf(node);
  if (place < 0) return node;
  if (aim === undefined) return `node${place + 1}`;
  if (place === 0) return aim === 'cue' ? 'that' : aim;
  return `${aim === 'leader' ? 'follower' : 'other'}${place}`;
}

/** The node of a plan for a role, or for its own name. @throws UsageError */
export function nodeOf(word: string, { nodes, round }: Cast): string {
  if (nodes.includes(word)) return word;
  const [, name, digits] = /^(follower|other|node)([1-9]\d*)?$/.exec(word) ?? [];
  const number = Number(digits ?? 1);
  const turned = number > nodes.length ? -1 : (number - 1 + round) % nodes.length;
  const place = name === undefined ? (aimOf([word]) === undefined ? -1 : 0) : name === 'node' ? turned : number;
  const node = nodes[place];
  if (node !== undefined) return node;
  throw new UsageError(
    `"${word}" is none of the nodes ${nodes.join(', ')}; write one of them, or a role such as leader, follower1, that, same, other1 or node1.`,
  );
}

/** The aim that some roles imply. */
export function aimOf(words: readonly string[]): Aim {
  if (words.some((word) => /^(leader|follower\d*)$/.test(word))) return 'leader';
  if (words.includes('that')) return 'cue';
  return words.some((word) => /^(same|other\d*)$/.test(word)) ? 'same' : undefined;
}

export function wordsOf(target: string): readonly string[] {
  return target.split(/[\s<>]+/).filter((word) => word !== '');
}

/** The links of a target: `a>b` is one, `a<>b` two, and `*` stands for each other node. Plain nodes give their links to the rest. @throws UsageError */
export function linksOf(target: string, cast: Cast): Grudge {
  const { nodes } = cast;
  const ends = (word: string): readonly string[] =>
    word === '*' ? nodes : [word === clientsSender ? word : nodeOf(word, cast)];
  if (!target.includes('>')) return aimedGrudge('isolate', nodes, wordsOf(target).flatMap(ends));
  const links = target.split(/\s+/).flatMap((text): readonly Link[] => {
    const [, one, arrow, other] = /^([^<>]+)(<?>)([^<>]+)$/.exec(text) ?? [];
    if (one === undefined || other === undefined || one === other)
      throw new UsageError(`"${text}" is not a link; write one such as leader>follower1.`);
    const forth = ends(one).flatMap((from) => ends(other).flatMap((to) => (from === to ? [] : { from, to })));
    return arrow === '>' ? forth : [...forth, ...forth.map(({ from, to }) => ({ from: to, to: from }))];
  });
  const byReceiver = [...Map.groupBy(links, ({ to }) => to)];
  return Object.fromEntries(byReceiver.map(([to, own]) => [to, [...new Set(own.map(({ from }) => from))]]));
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

/** The text that `linksOf` reads. */
export function linksText(grudge: Grudge, nodes: readonly string[], wordOf: (node: string) => string): string {
  const { shape, victims = [] } = shapeOf(grudge, nodes) ?? {};
  const named = victims.map(wordOf).join(' ');
  if (shape === 'isolate') return named;
  if (victims.length === 1 && shape !== 'clients') return shape === 'deaf' ? `*>${named}` : `${named}>*`;
  return grudgeLinks(grudge)
    .flatMap(({ from, to }) => {
      const isMutual = grudge[from]?.includes(to) === true;
      return isMutual && from > to ? [] : `${wordOf(from)}${isMutual ? '<>' : '>'}${wordOf(to)}`;
    })
    .join(' ');
}
