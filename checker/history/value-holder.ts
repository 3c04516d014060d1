import { HistoryError } from './history-error.ts';
import { InexactNumber } from './inexact-number.ts';
import { depthMax } from './value-interner.ts';

/** Matches digits that may be an integer beyond 2^53 - 1. */
const longInteger = /^-?\d{16,}$/;

/**
 * Converts parsed values to JSON values. Integers beyond 2^53 - 1 become strings of digits, because JSON numbers would
 * round them. A history with the same digits as both a number and a string is rejected, so the two never compare equal.
 */
export class ValueHolder {
  readonly #integers = new Set<string>();
  readonly #texts = new Set<string>();

  /** A note about such numbers; empty if there were none. */
  get notes(): readonly string[] {
    return this.#integers.size === 0 ? [] : ['Whole numbers beyond 2^53 - 1 are shown as strings.'];
  }

  /** @throws HistoryError HISTORY_MALFORMED for an inexact number, or for digits that occur as both number and string */
  hold(value: unknown, depth = 0): unknown {
    if (typeof value === 'string') return this.#text(value);
    if (typeof value === 'bigint') return this.#integer(String(value));
    if (typeof value !== 'object' || value === null) return value;
    if (value instanceof InexactNumber) {
      throw new HistoryError('HISTORY_MALFORMED', `expected an exactly representable number, found ${value.text}`);
    }
    if (depth > depthMax) return value; // the table rejects it later
    return Array.isArray(value) ? this.#list(value, depth + 1) : this.#map(value, depth + 1);
  }

  /** The same list if nothing in it changes, so that most lists are not copied. */
  #list(list: readonly unknown[], depth: number): readonly unknown[] {
    let held: unknown[] | null = null;
    for (let at = 0; at < list.length; at += 1) {
      const element = this.hold(list[at], depth);
      if (element === list[at]) continue;
      held ??= [...list];
      held[at] = element;
    }
    return held ?? list;
  }

  #map(map: object, depth: number): object {
    const fields: [string, unknown][] = Object.entries(map);
    const held = fields.map(([name, field]): [string, unknown] => [name, this.hold(field, depth)]);
    return held.some(([, field], at) => field !== fields[at]?.[1]) ? Object.fromEntries(held) : map;
  }

  #text(text: string): string {
    if (text.length < 16 || !longInteger.test(text)) return text;
    this.#texts.add(text);
    if (this.#integers.has(text)) throw ambiguous(text);
    return text;
  }

  #integer(digits: string): string {
    this.#integers.add(digits);
    if (this.#texts.has(digits)) throw ambiguous(digits);
    return digits;
  }
}

function ambiguous(digits: string): HistoryError {
  return new HistoryError(
    'HISTORY_MALFORMED',
    `expected one type for each value, found ${digits} as a number and as a string; record it as a string everywhere`,
  );
}
