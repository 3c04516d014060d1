import type { Held, ListElement, MicroOperation, Scalar } from '../client-protocol.ts';

/** The values that a transaction has written, by key. */
export type Changes = ReadonlyMap<string, Held>;

/** How operations treat data. A data bug replaces one of these rules. */
export type DataRules = Readonly<{
  /** The number after an `add`. */
  sum(before: number, added: number): number;
  /** The list after an `append`. */
  appended(before: readonly ListElement[], element: ListElement): readonly ListElement[];
  /** Whether a key that holds `held` meets a condition. */
  meets(held: Held, condition: '=' | '<=' | '>=', wanted: MicroOperation[2]): boolean;
  /** The changes that a transaction leaves behind. */
  kept(changes: Changes, isRejected: boolean): Changes;
  /** The value of a register after a write of `value`. */
  written(before: Scalar, value: Scalar): Scalar;
}>;

export const dataRules: DataRules = {
  sum: (before, added) => before + added,
  appended: (before, element) => [...before, element],
  meets: (held, condition, wanted) => {
    if (condition === '=') return held === wanted;
    const number = held ?? 0;
    if (typeof number !== 'number' || typeof wanted !== 'number') return false;
    return condition === '<=' ? number <= wanted : number >= wanted;
  },
  kept: (changes, isRejected) => (isRejected ? new Map() : changes),
  written: (_before, value) => value,
};
