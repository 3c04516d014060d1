import type { JournalClaim, RoundKind, TimedClaim, TraceClaim } from '#checker';
import { assertNever, invariant } from '#foundation';
import { PackedList } from './packed-list.ts';

/** The first number of a row. */
const code = { classic: 0, fast: 1, learned: 2, other: 3 } as const;

/** Makes the lists for the claims of one run. They share their values, because each value is in many journals and traces. */
export class PackedClaims {
  readonly #values = new Numbered<string>((value) => value);
  readonly #nodeLists = new Numbered<readonly string[]>((nodes) => JSON.stringify(nodes));

  journal(): PackedList<JournalClaim> {
    const values = this.#values;
    // Starts and promises are few.
    const others: JournalClaim[] = [];
    return new PackedList<JournalClaim>({
      rowOf: (claim) => {
        switch (claim.kind) {
          case 'vote':
            return [code[claim.roundKind], claim.record, claim.instance, values.numberOf(claim.value), claim.round];
          case 'chosen':
            return [code.learned, claim.record, claim.instance, values.numberOf(claim.value), 0];
          case 'start':
          case 'promise':
          case 'promise-instance':
            return [code.other, claim.record, 0, others.push(claim) - 1, 0];
          default:
            return assertNever(claim);
        }
      },
      itemOf: ({ 0: kind, 1: record = 0, 2: instance = 0, 3: number = 0, 4: round = 0 }) => {
        if (kind === code.other) return itemAt(others, number);
        const value = values.at(number);
        if (kind === code.learned) return { record, kind: 'chosen', instance, value };
        return { record, kind: 'vote', instance, round, roundKind: roundKindOf(kind), value };
      },
    });
  }

  trace(): PackedList<TraceClaim> {
    return new PackedList<TraceClaim>({
      rowOf: (claim) => {
        const value = this.#values.numberOf(claim.value);
        return claim.kind === 'applied'
          ? [code.learned, claim.instance, value, 0, 0]
          : [code[claim.roundKind], claim.instance, value, claim.round, this.#nodeLists.numberOf(claim.voters)];
      },
      itemOf: ({ 0: kind, 1: instance = 0, 2: number = 0, 3: round = 0, 4: nodes = 0 }) => {
        const value = this.#values.at(number);
        if (kind === code.learned) return { kind: 'applied', instance, value };
        const voters = this.#nodeLists.at(nodes);
        return { kind: 'decided', instance, round, roundKind: roundKindOf(kind), value, voters };
      },
    });
  }

  timed(): PackedList<TimedClaim> {
    return new PackedList<TimedClaim>({
      rowOf: (claim) => {
        const { instance, round, atNs } = claim;
        if (claim.kind === 'pick')
          return [code.other, instance, 0, round, this.#nodeLists.numberOf(claim.reporters), atNs];
        const voters = this.#nodeLists.numberOf(claim.voters);
        return [code[claim.roundKind], instance, this.#values.numberOf(claim.value), round, voters, atNs];
      },
      itemOf: ({ 0: kind, 1: instance = 0, 2: number = 0, 3: round = 0, 4: nodeList = 0, 5: atNs = 0 }) => {
        const nodes = this.#nodeLists.at(nodeList);
        if (kind === code.other) return { kind: 'pick', instance, round, reporters: nodes, atNs };
        const value = this.#values.at(number);
        return { kind: 'decided', instance, round, roundKind: roundKindOf(kind), value, voters: nodes, atNs };
      },
    });
  }

  /** Frees the memory that is needed only while the lists grow. */
  end(): void {
    this.#values.forgetNumbers();
  }
}

function roundKindOf(kind: number | undefined): RoundKind {
  return kind === code.fast ? 'fast' : 'classic';
}

/** Gives equal items the same number. */
class Numbered<Item> {
  readonly #items: Item[] = [];
  readonly #numbers = new Map<string, number>();
  readonly #keyOf: (item: Item) => string;

  constructor(keyOf: (item: Item) => string) {
    this.#keyOf = keyOf;
  }

  numberOf(item: Item): number {
    const key = this.#keyOf(item);
    const known = this.#numbers.get(key);
    if (known !== undefined) return known;
    this.#numbers.set(key, this.#items.length);
    return this.#items.push(item) - 1;
  }

  at(number: number): Item {
    return itemAt(this.#items, number);
  }

  /** Later items get new numbers. */
  forgetNumbers(): void {
    this.#numbers.clear();
  }
}

function itemAt<Item>(items: readonly Item[], number: number): Item {
  const item = items[number];
  invariant(item !== undefined, 'a packed claim names an item that was stored');
  return item;
}
