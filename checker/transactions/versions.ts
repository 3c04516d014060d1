import { canonicalJson } from '../models/json.ts';

/**
 * The versions of all keys, numbered from 0. A version is a key with a value: the written value for a register, the
 * last appended element for a list. The initial version of each key is separate: see `TransactionTable.initialOf`.
 */
export class Versions {
  readonly #ids: Map<unknown, number>[] = [];
  readonly #keyOf: number[] = [];
  readonly #valueOf: unknown[] = [];

  get size(): number {
    return this.#keyOf.length;
  }

  /** The number of the version of `key` with `value`. A new version gets a new number. */
  intern(key: number, value: unknown): number {
    const ids = this.#idsOf(key);
    const name = nameOf(value);
    const known = ids.get(name);
    if (known !== undefined) return known;
    const id = this.#keyOf.length;
    ids.set(name, id);
    this.#keyOf.push(key);
    this.#valueOf.push(value);
    return id;
  }

  /** The number of the version of `key` with `value`; -1 if it was neither written nor read. */
  find(key: number, value: unknown): number {
    return this.#ids[key]?.get(nameOf(value)) ?? -1;
  }

  keyOf(version: number): number {
    return this.#keyOf[version] ?? -1;
  }

  valueOf(version: number): unknown {
    return this.#valueOf[version];
  }

  #idsOf(key: number): Map<unknown, number> {
    const ids = this.#ids[key];
    if (ids) return ids;
    const made = new Map<unknown, number>();
    this.#ids[key] = made;
    return made;
  }
}

/** Whether two JSON values are equal. */
export function isSameValue(a: unknown, b: unknown): boolean {
  return a === b || (typeof a === 'object' && typeof b === 'object' && nameOf(a) === nameOf(b));
}

/** A key for a `Map`: equal JSON values have equal names. Lists and objects are marked, so that no string equals them. */
export function nameOf(value: unknown): unknown {
  return typeof value === 'object' && value !== null ? `\u0000${canonicalJson(value)}` : value;
}
