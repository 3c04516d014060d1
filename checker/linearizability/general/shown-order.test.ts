import { expect, inject, test } from 'vitest';
import type { Op } from '../../history/op.ts';
import { pairOps } from '../../history/pair-ops.ts';
import { defineModel } from '../../models/define-model.ts';
import type { AnyModel } from '../../models/model.ts';
import { shuffled } from '../../self-test/shuffled.ts';
import { isLinearizableByBruteForce } from '../../testing/brute-force.ts';
import { randomNumbers } from '../../testing/random-numbers.ts';
import { checkLinearizability } from '../check-linearizability.ts';

type Items = readonly unknown[];
/** An object whose state is all that was written and not taken. `written` makes the value of write number n. */
type Store = Readonly<{
  written: (n: number) => unknown;
  shown: (items: Items) => unknown;
  taken?: (items: Items) => Items;
}>;

const name = (n: number): string => `v${n}`;
const stores: Readonly<Record<string, Store>> = {
  'newest first': { written: name, shown: (items) => items.toReversed() },
  'records in an object': {
    written: (n) => ({ by: n % 3, id: n }),
    shown: (items) => ({ items, count: items.length }),
  },
  'one text': { written: name, shown: (items) => items.join('') },
  'repeated values': { written: (n) => n % 6, shown: (items) => items },
  'the last five': { written: name, shown: (items) => items.slice(-5) },
  'two lists': {
    written: (n) => n,
    shown: (items) => ({
      even: items.filter((n) => Number(n) % 2 === 0),
      odd: items.filter((n) => Number(n) % 2 === 1),
    }),
  },
  'numbered records': { written: (n) => n, shown: (items) => items.map((value, at) => ({ at, value })) },
  'values by their places': { written: name, shown: (items) => Object.fromEntries(items.entries()) },
  'places by their values': { written: name, shown: (items) => Object.fromEntries(items.map((one, at) => [one, at])) },
  queue: { written: name, shown: (items) => items[0] ?? null, taken: (items) => items.slice(1) },
  stack: { written: name, shown: (items) => items.at(-1) ?? null, taken: (items) => items.slice(0, -1) },
};

function modelOf({ shown, taken }: Store): AnyModel {
  return defineModel<Items, Readonly<{ f: string; value: unknown }>, unknown>({
    name: 'opaque',
    initial: [],
    parse: ({ f, input, output }) => ({ input: { f, value: input }, output }),
    step: (items, { f, value }, output) => {
      if (f === 'put') return [...items, value];
      if (output !== undefined && JSON.stringify(output) !== JSON.stringify(shown(items))) return null;
      return taken?.(items) ?? items;
    },
    observes: ({ f }) => f === 'get' && taken === undefined,
  });
}

type Load = Readonly<{ seed: number; writers: number; rounds: number; sabotage?: (items: Items) => Items }>;

/** In each round all clients write at once, and one answer may get lost. Then one client reads. */
function historyOf({ written, shown, taken }: Store, { seed, writers, rounds, sabotage }: Load): readonly Op[] {
  const random = randomNumbers(seed);
  const ops: Op[] = [];
  const record = (process: number, type: Op['type'], f: string, value: unknown): void =>
    void ops.push({ index: ops.length, timeNs: ops.length, process, type, f, value });
  let items: Items = [];
  for (let round = 0; round < rounds; round++) {
    const all = Array.from({ length: writers }, (_, n) => 1 + round * writers + n);
    const lost = all[random(2 * writers)];
    for (const n of all) record(n, 'invoke', 'put', written(n));
    for (const n of shuffled(all, random)) record(n, n === lost ? 'info' : 'ok', 'put', written(n));
    items = [...items, ...Array.from(shuffled(all, random), written)];
    items = sabotage?.(items) ?? items;
    for (let read = 0; read < (taken ? writers : 1); read++) {
      record(0, 'invoke', 'get', null);
      record(0, 'ok', 'get', shown(items));
      items = taken?.(items) ?? items;
    }
  }
  return ops;
}

/** A clock that counts its readings, which is once for each step of the model. */
function withinSteps(steps: number): Readonly<{ now: () => number; timeLimitMs: number }> {
  let readings = 0;
  return { now: () => readings++, timeLimitMs: steps };
}

test.each(Object.entries(stores))('later results show the order of twenty concurrent writes: %s', (_, store) => {
  for (let seed = 1; seed <= inject('effort'); seed++) {
    const history = historyOf(store, { seed, writers: 20, rounds: 3 });
    expect(checkLinearizability(history, modelOf(store), withinSteps(20_000)).kind, `seed ${seed}`).toBe('valid');
  }
});

test('a lost write among too many orders is unknown, and the answer names the read', () => {
  const store: Store = { written: name, shown: (items) => items };
  const history = historyOf(store, { seed: 1, writers: 12, rounds: 2 });
  const lossy = history.map((op, at) => (at === history.length - 1 ? { ...op, value: ['v1'] } : op));
  expect(checkLinearizability(lossy, modelOf(store), withinSteps(10_000))).toMatchObject({
    kind: 'unknown',
    reasons: [expect.stringMatching(/No order that was tried explains .*"get".* -> \["v1"\]/)],
  });
});

const sabotages: readonly ((items: Items) => Items)[] = [
  (items) => items.slice(0, -1),
  (items) => [...items, items.at(-2)],
  (items) => items.with(-1, items.at(-2)),
];

test.each(Object.entries(stores))('a guess never changes the verdict of brute force: %s', (kind, store) => {
  // Seven writes have enough orders for the search to ask the guides.
  for (let seed = kind.length; seed < kind.length + inject('effort'); seed++) {
    const sabotage = sabotages[seed % (sabotages.length + 1)];
    const history = historyOf(store, { seed, writers: 7, rounds: 1, ...(sabotage && { sabotage }) });
    const expected = isLinearizableByBruteForce(pairOps(history), modelOf(store)) ? 'valid' : 'invalid';
    expect(checkLinearizability(history, modelOf(store)).kind, `seed ${seed}`).toBe(expected);
  }
});
