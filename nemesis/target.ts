import { assertNever } from '#foundation';
import type { Grudge, Rng } from '#interfaces';
import type { Zone } from '#quorums';
import { grudgeEnds, majoritySize } from './grudge.ts';

/** Targets of a fault, besides a single node by name. `leader` is resolved at injection. */
export const targetWords = ['one', 'minority', 'majority', 'all', 'leader'] as const;

export type TargetWord = (typeof targetWords)[number];

/**
 * The target of a fault on the command line: a word, the name of a node, or one of some zones. A word counts `among` some nodes (default:
 * all), such as those of the `role` in `api:majority`.
 */
export type Target =
  | Readonly<{ kind: 'word'; word: TargetWord; among?: readonly string[]; role?: string }>
  | Readonly<{ kind: 'node'; node: string }>
  | Readonly<{ kind: 'zone'; among: readonly Zone[] }>;

/** The links between two sides: `n1>n2`, `api worker<>db:5432`. `isMutual`: in both directions. */
export type LinkTarget = Readonly<{ kind: 'link'; text: string; links: Grudge; isMutual: boolean; port?: CutPort }>;

/** The only port whose traffic is cut: its number or its name, and the nodes at which it counts. */
export type CutPort = Readonly<{ name: string; of: readonly string[] }>;

/** The nodes that a fault hits. `leader` is resolved in the running cluster. */
export type Victims = readonly string[] | 'leader';

export function target(word: TargetWord): Target {
  return { kind: 'word', word };
}

export function isWord(target: Target | LinkTarget | null, ...words: readonly TargetWord[]): boolean {
  return target?.kind === 'word' && words.includes(target.word);
}

export function printTarget(target: Target | LinkTarget): string {
  switch (target.kind) {
    case 'word':
      if (target.role === undefined) return target.word;
      return target.word === 'one' ? target.role : `${target.role}:${target.word}`;
    case 'node':
      return target.node;
    case 'zone':
      return ['zone', ...(target.among.length === 1 ? target.among.map(({ name }) => name) : [])].join(' ');
    case 'link':
      return target.text;
    default:
      return assertNever(target);
  }
}

/** The nodes that the target of an entry may stand for; null: it names no node, role or zone. */
export function namedNodes(target: Target | LinkTarget | null): readonly string[] | null {
  if (target === null || target.kind === 'word') return target?.among ?? null;
  if (target.kind === 'zone') return target.among.flatMap(({ nodes }) => nodes);
  return target.kind === 'node' ? [target.node] : grudgeEnds(target.links);
}

/** Draws the nodes of `target`, in the order of the cluster. A minority has at least one node. */
export function drawVictims(target: Target, all: readonly string[], rng: Rng): Victims {
  if (target.kind === 'node') return [target.node];
  if (target.kind === 'zone') return rng.pick(target.among).nodes;
  const nodes = target.among ?? all;
  switch (target.word) {
    case 'one':
      return sample(nodes, 1, rng);
    case 'minority':
      return sample(nodes, Math.max(1, nodes.length - majoritySize(nodes.length)), rng);
    case 'majority':
      return sample(nodes, majoritySize(nodes.length), rng);
    case 'all':
      return nodes;
    case 'leader':
      return 'leader';
    default:
      return assertNever(target.word);
  }
}

function sample(nodes: readonly string[], count: number, rng: Rng): readonly string[] {
  const drawn = rng.shuffled(nodes).slice(0, count);
  return nodes.filter((node) => drawn.includes(node));
}
