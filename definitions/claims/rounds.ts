/** A round as a node writes it: `7`, `[7, "n2"]` or `"7.1.2"`. */
export type WrittenRound = number | string | readonly (number | string)[];

type Part = bigint | string;

/** The counter of a round, and the parts that break ties; null if it is no round. */
export function roundParts(round: unknown): readonly Part[] | null {
  const parts: Part[] = [];
  for (const item of Array.isArray(round) ? (round as readonly unknown[]) : [round]) {
    if (typeof item === 'number' && Number.isSafeInteger(item) && item >= 0) parts.push(BigInt(item));
    else if (typeof item !== 'string' || /^\W*-\d/.test(item)) return null;
    else parts.push(...(item.match(/[\p{L}\d]+/gu) ?? []).map((word) => (/^\d+$/.test(word) ? BigInt(word) : word)));
  }
  return typeof parts[0] === 'bigint' ? parts : null;
}

/** Numbers the rounds of a run from 1, in their order. They are compared part by part. */
export class Rounds {
  /** Why the order is not known; null: it is. */
  readonly ambiguity: string | null = null;
  readonly #numbers = new Map<string, number>();
  readonly #texts: string[] = [];

  constructor(rounds: Iterable<WrittenRound>) {
    const distinct = new Map<string, readonly Part[]>();
    for (const round of rounds) {
      const text = textOf(round);
      if (!distinct.has(text)) distinct.set(text, roundParts(round) ?? []);
    }
    let previous: readonly Part[] | null = null;
    for (const [text, parts] of [...distinct].toSorted(([, one], [, other]) => compare(one, other))) {
      if (previous !== null && isAmbiguous(previous, parts)) {
        this.ambiguity ??= `The order of the rounds ${this.#texts.at(-1)} and ${text} depends on how the nodes compare names. Log the node of a round as a number.`;
      }
      if (previous === null || compare(previous, parts) !== 0) this.#texts.push(text);
      this.#numbers.set(text, this.#texts.length);
      previous = parts;
    }
  }

  numberOf(round: WrittenRound): number {
    return this.#numbers.get(textOf(round)) ?? 0;
  }

  /** The round with this number, as the nodes wrote it. */
  readonly text = (number: number, kind?: string): string =>
    `${kind === undefined ? '' : `${kind} `}round ${this.#texts[number - 1]}`;
}

function textOf(round: WrittenRound): string {
  return typeof round === 'object' ? `[${round.map((part) => JSON.stringify(part)).join(', ')}]` : String(round);
}

function firstDifference(one: readonly Part[], other: readonly Part[]): readonly (Part | undefined)[] {
  const place = (one.length > other.length ? one : other).findIndex((_, at) => one[at] !== other[at]);
  return [one[place], other[place]];
}

function compare(one: readonly Part[], other: readonly Part[]): number {
  const [a, b] = firstDifference(one, other);
  if (a === undefined || b === undefined) return Number(a !== undefined) - Number(b !== undefined);
  if (typeof a !== typeof b) return typeof a === 'bigint' ? -1 : 1;
  return a < b ? -1 : 1;
}

const natural = new Intl.Collator('en', { numeric: true });

/** As text, `n10` comes before `n2`. The nodes may order them either way. */
function isAmbiguous(lower: readonly Part[], higher: readonly Part[]): boolean {
  const [a, b] = firstDifference(lower, higher);
  return a !== undefined && typeof b === 'string' && (typeof a !== 'string' || natural.compare(a, b) > 0);
}
