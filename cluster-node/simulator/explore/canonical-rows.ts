import type { LocalStates } from './local-states.ts';
import type { NodePermutation } from './node-symmetry.ts';
import type { Outboxes } from './outboxes.ts';

/** A permutation, with the ids that it gives to states and outboxes, and room for a permuted row. */
type Renaming = Readonly<{ permutation: NodePermutation; states: number[]; outboxes: number[]; row: Int32Array }>;

/** Finds the representative of cluster states that differ only by the names of nodes: the lexicographically smallest row. */
export class CanonicalRows {
  readonly #renamings: readonly Renaming[];
  readonly #locals: LocalStates;
  readonly #outboxes: Outboxes;

  /** `symmetries` begins with the identity. */
  constructor(symmetries: readonly NodePermutation[], locals: LocalStates, outboxes: Outboxes) {
    this.#renamings = symmetries
      .slice(1)
      .map((permutation) => ({ permutation, states: [], outboxes: [], row: new Int32Array(2 * permutation.length) }));
    this.#locals = locals;
    this.#outboxes = outboxes;
  }

  /** The result is valid until the next call. */
  of(row: Int32Array): Int32Array {
    let smallest = row;
    for (const { permutation, states, outboxes, row: permuted } of this.#renamings) {
      for (let node = 0; node < permutation.length; node += 1) {
        const at = 2 * (permutation[node] ?? node);
        const state = row[2 * node] ?? 0;
        const outbox = row[2 * node + 1] ?? 0;
        permuted[at] = states[state] ??= this.#locals.permuted(state, permutation);
        permuted[at + 1] = outboxes[outbox] ??= this.#outboxes.permuted(outbox, permutation);
      }
      if (isBefore(permuted, smallest)) smallest = permuted;
    }
    return smallest;
  }
}

function isBefore(one: Int32Array, other: Int32Array): boolean {
  for (let cell = 0; cell < one.length; cell += 1) {
    const difference = (one[cell] ?? 0) - (other[cell] ?? 0);
    if (difference !== 0) return difference < 0;
  }
  return false;
}
