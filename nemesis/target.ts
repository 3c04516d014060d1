import { assertNever } from '#foundation';
import type { Rng } from '#interfaces';
import type { Zone } from '#quorums';
import { majoritySize } from './grudge.ts';

/** Targets of a fault, besides a single node by name. `leader` is resolved at injection. */
export const targetWords = ['one', 'minority', 'majority', 'all', 'leader'] as const;

export type TargetWord = (typeof targetWords)[number];

/** The target of a fault on the command line: a word, the name of a node, or one of some zones. */
export type Target =
  | Readonly<{ kind: 'word'; word: TargetWord }>
  | Readonly<{ kind: 'node'; node: string }>
  | Readonly<{ kind: 'zone'; among: readonly Zone[] }>;

/** A link in one direction, which only link faults can hit: `n1>n2`. */
export type LinkTarget = Readonly<{ kind: 'link'; from: string; to: string }>;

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
      return target.word;
    case 'node':
      return target.node;
    case 'zone':
      return ['zone', ...(target.among.length === 1 ? target.among.map(({ name }) => name) : [])].join(' ');
    case 'link':
      return `${target.from}>${target.to}`;
    default:
      return assertNever(target);
  }
}

/** Draws the nodes of `target`, in the order of `nodes`. A minority has at least one node. */
export function drawVictims(target: Target, nodes: readonly string[], rng: Rng): Victims {
  if (target.kind === 'node') return [target.node];
  if (target.kind === 'zone') return rng.pick(target.among).nodes;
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
