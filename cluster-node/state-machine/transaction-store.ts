import type { Held, ListElement, MicroOperation, MicroResult } from '../client-protocol.ts';
import type { CommandOutcome } from '../protocol/state-machine.ts';
import { type DataRules, dataRules } from './data-rules.ts';

/** The maximum length of a list. A full list rejects further elements, so a workload must switch to new keys. */
export const listLengthMax = 1024;
/** The maximum number of elements in one answer, so that it fits into a frame for clients. */
export const answeredElementsMax = 2048;

/**
 * The replicated data of transactions: each key holds a list or a scalar. Lists are replaced instead of modified, so that an answer
 * can keep a reference to the list that it read.
 */
export class TransactionStore {
  readonly #rules: DataRules;
  readonly #held = new Map<string, Held>();

  constructor(rules: DataRules = dataRules) {
    this.#rules = rules;
  }

  /**
   * Executes all of `micros` atomically and in order. Beyond a limit, or if a condition is not met, the transaction is rejected without
   * any effect.
   */
  execute(micros: readonly MicroOperation[]): CommandOutcome {
    const changes = new Map<string, Held>();
    const results: MicroResult[] = [];
    let answered = 0;
    for (const micro of micros) {
      const [f, key] = micro;
      const held = (changes.has(key) ? changes.get(key) : this.#held.get(key)) ?? null;
      const step = this.#step(micro, held);
      if (typeof step === 'string') return this.#rejected(step, changes);
      if (f === 'r' && isList(held)) answered += held.length;
      if (answered > answeredElementsMax) return this.#rejected('answer-too-long', changes);
      if (step.held !== held) changes.set(key, step.held);
      results.push([f, key, step.result]);
    }
    this.#keep(changes, false);
    return { kind: 'ok', value: results };
  }

  restore(entries: readonly (readonly [key: string, held: Held])[]): void {
    for (const [key, held] of entries) this.#held.set(key, held);
  }

  /** All keys with their values, in an order that is the same on every replica. */
  entries(): readonly (readonly [key: string, held: Held])[] {
    return [...this.#held].sort(([a], [b]) => (a < b ? -1 : 1));
  }

  /** Returns the key's value after `micro` together with the result, or the reason for a rejection. */
  #step([f, , value]: MicroOperation, held: Held): Readonly<{ held: Held; result: Held }> | string {
    switch (f) {
      case 'r':
        return { held, result: held };
      case 'w':
        return { held: value, result: value };
      case 'append': {
        if (held !== null && !isList(held)) return 'not-a-list';
        if (held !== null && held.length >= listLengthMax) return 'list-full';
        return { held: this.#rules.appended(held ?? [], value), result: value };
      }
      case 'take': {
        if (held !== null && !isList(held)) return 'not-a-list';
        const [first = null, ...rest] = held ?? [];
        return { held: rest.length === 0 ? null : rest, result: first };
      }
      case 'add': {
        const number = held ?? 0;
        if (typeof number !== 'number') return 'not-a-number';
        const sum = this.#rules.sum(number, value);
        return { held: sum, result: sum };
      }
      case '=':
      case '<=':
      case '>=':
        return this.#rules.meets(held, f, value) ? { held, result: value } : 'condition-not-met';
    }
  }

  #rejected(reason: string, changes: ReadonlyMap<string, Held>): CommandOutcome {
    this.#keep(changes, true);
    return { kind: 'rejected', reason, value: null };
  }

  #keep(changes: ReadonlyMap<string, Held>, isRejected: boolean): void {
    for (const [key, held] of this.#rules.kept(changes, isRejected)) {
      if (held === null) this.#held.delete(key);
      else this.#held.set(key, held);
    }
  }
}

function isList(held: Held): held is readonly ListElement[] {
  return Array.isArray(held);
}
