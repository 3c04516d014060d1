import type { Budget } from '../budget.ts';
import type { Calls, Decider, Decision } from '../decider.ts';
import type { Family } from '../family.ts';
import { type Action, modelCalls, modelCallsBytesPerRow } from '../general/model-calls.ts';
import { MinHeap } from '../min-heap.ts';
import { eventsOf } from './events.ts';

/** `a` is the amount of a change, or the value that a read saw. Numbers that do not fit in 32 bits have the kind `beyond`. */
const change = 0;
const read = 1;
const beyond = 2;

/**
 * Decides counters whose changes all have the same amount. Changes are interchangeable, so only the number of changes
 * before a read matters. Going from return to return, it is exact to change the counter only when a return requires it
 * (the return of a change, or of a read that saw more), using the open changes that return first. A read is linearized
 * as soon as the counter has the value it saw.
 */
export const counterSteps: Decider = {
  name: 'counter-steps',
  complexity: 'O(n log n)',
  source: 'the earliest deadline first among equal changes; argument in docs/contributing/checker.md',
  decide,
};

/** The counter family. Its calls hold the actual numbers instead of value indices. */
export const counterFamily: Family = {
  deciders: [counterSteps],
  bytesPerRow: modelCallsBytesPerRow,
  reader: (table, model) => ({
    callsOf: (rows) => {
      const { calls, actions } = modelCalls(table, rows, model);
      const words = actions.map(wordOf);
      return {
        ...calls,
        kind: Uint8Array.from(calls.a, (action) => words[action]?.kind ?? beyond),
        a: calls.a.map((action) => words[action]?.number ?? 0),
      };
    },
  }),
};

function wordOf({ input, output }: Action): Readonly<{ kind: number; number: number }> {
  const isChange = typeof input === 'object' && input !== null && 'delta' in input;
  const number = Number(isChange ? input.delta : output);
  return (number | 0) === number ? { kind: isChange ? change : read, number } : { kind: beyond, number: 0 };
}

function decide(calls: Calls, budget: Budget): Decision {
  const deltas = calls.a.filter((_, each) => calls.kind[each] === change);
  const delta = deltas[0] ?? 1;
  if (calls.kind.includes(beyond)) return { kind: 'declined', why: 'numbers do not fit into 32 bits' };
  if (delta === 0 || deltas.some((each) => each !== delta)) {
    return { kind: 'declined', why: 'the counter is changed by different amounts' };
  }
  const bytes = 128 * calls.size;
  if (!budget.reserve(bytes)) return { kind: 'exhausted', limit: 'memory', linearizedMax: 0 };
  try {
    return new Counting(calls, delta).decide();
  } finally {
    budget.release(bytes);
  }
}

class Counting {
  readonly #calls: Calls;
  readonly #delta: number;
  readonly #isDone: Uint8Array;
  readonly #openChanges: MinHeap;
  /** Open reads, by the value they saw. */
  readonly #openReads = new Map<number, number[]>();
  #count = 0;

  constructor(calls: Calls, delta: number) {
    this.#calls = calls;
    this.#delta = delta;
    this.#isDone = new Uint8Array(calls.size);
    this.#openChanges = new MinHeap(calls.ret);
  }

  decide(): Decision {
    for (const event of eventsOf(this.#calls)) {
      if (event >= 0) this.#open(event);
      else {
        const why = this.#return(-event - 1);
        if (why !== null) return { kind: 'not-linearizable', conflict: [-event - 1], why };
      }
    }
    return { kind: 'linearizable' };
  }

  #open(each: number): void {
    const seen = this.#calls.a[each] ?? 0;
    if (this.#calls.kind[each] === change) this.#openChanges.push(each);
    else if (seen === this.#count) this.#isDone[each] = 1;
    else this.#openReads.set(seen, [...(this.#openReads.get(seen) ?? []), each]);
  }

  /** Processes a return. Gives the reason if it is illegal, else null. */
  #return(each: number): string | null {
    if (this.#isDone[each] === 1) return null;
    if (this.#calls.kind[each] === change) {
      this.#change(); // no open change returns before this one
      return null;
    }
    const steps = ((this.#calls.a[each] ?? 0) - this.#count) / this.#delta;
    if (steps < 0) return 'it read a value that the counter had already passed';
    if (!Number.isInteger(steps) || steps > this.#openChanges.size)
      return 'too few changes had begun to reach this value';
    for (let step = 0; step < steps; step++) this.#change();
    return null;
  }

  #change(): void {
    const each = this.#openChanges.pop();
    if (each === undefined) return;
    this.#isDone[each] = 1;
    this.#count += this.#delta;
    for (const reader of this.#openReads.get(this.#count) ?? []) this.#isDone[reader] = 1;
    this.#openReads.delete(this.#count);
  }
}
