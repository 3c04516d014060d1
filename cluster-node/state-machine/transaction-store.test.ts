import { expect, test } from 'vitest';
import type { MicroOperation } from '../client-protocol.ts';
import { dataBugs } from './data-bugs.ts';
import { dataRules } from './data-rules.ts';
import { answeredElementsMax, listLengthMax, TransactionStore } from './transaction-store.ts';

/** A store of lists with the given lengths. */
function storeOf(lengths: Readonly<Record<string, number>>): TransactionStore {
  const lists = new TransactionStore();
  for (const [key, length] of Object.entries(lengths))
    for (let element = 1; element <= length; element++) lists.execute([['append', key, element]]);
  return lists;
}

const read = (key: string): MicroOperation => ['r', key, null];
const heldBy = (store: TransactionStore, key: string): unknown => store.entries().find(([name]) => name === key)?.[1];
const lengthOf = (store: TransactionStore, key: string): number => {
  const held = heldBy(store, key);
  return Array.isArray(held) ? held.length : 0;
};

test('an empty list reads as null', () => {
  expect(new TransactionStore().execute([read('x')])).toEqual({ kind: 'ok', value: [['r', 'x', null]] });
});

test('a transaction reads its own appends and earlier ones', () => {
  const lists = storeOf({ x: 1, y: 2 });
  expect(lists.execute([read('x'), ['append', 'x', 9], read('x'), read('y')])).toEqual({
    kind: 'ok',
    value: [
      ['r', 'x', [1]],
      ['append', 'x', 9],
      ['r', 'x', [1, 9]],
      ['r', 'y', [1, 2]],
    ],
  });
  expect(lists.execute([read('x')])).toEqual({ kind: 'ok', value: [['r', 'x', [1, 9]]] });
});

test('an answer does not change when the list grows', () => {
  const lists = storeOf({ x: 1 });
  const before = lists.execute([read('x')]);
  lists.execute([['append', 'x', 2]]);
  expect(before).toEqual({ kind: 'ok', value: [['r', 'x', [1]]] });
});

test('a transaction that appends to a full list has no effect', () => {
  const lists = storeOf({ full: listLengthMax });
  const outcome = lists.execute([
    ['append', 'x', 1],
    ['append', 'full', 1],
  ]);
  expect(outcome).toEqual({ kind: 'rejected', reason: 'list-full', value: null });
  expect([lengthOf(lists, 'x'), lengthOf(lists, 'full')]).toEqual([0, listLengthMax]);
});

test('a transaction whose answer is too long is rejected, and none of its appends take effect', () => {
  const lists = storeOf({ x: answeredElementsMax / 4 });
  expect(lists.execute(Array<MicroOperation>(4).fill(read('x'))).kind).toBe('ok');
  expect(lists.execute([['append', 'x', 9], ...Array<MicroOperation>(4).fill(read('x'))])).toEqual({
    kind: 'rejected',
    reason: 'answer-too-long',
    value: null,
  });
  expect(lengthOf(lists, 'x')).toBe(answeredElementsMax / 4);
});

test('entries do not depend on the order of the first appends', () => {
  expect(storeOf({ a: 1, b: 2 }).entries()).toEqual(storeOf({ b: 2, a: 1 }).entries());
});

/** The results of a transaction without functions and keys, or the reason for its rejection. */
function resultsOf(store: TransactionStore, ...micros: readonly MicroOperation[]): unknown {
  const outcome = store.execute(micros);
  if (outcome.kind !== 'ok') return outcome.reason;
  return Array.isArray(outcome.value) ? outcome.value.map(([, , result]) => result) : outcome.value;
}

test('a scalar is written, read, added to and removed', () => {
  const store = new TransactionStore();
  expect(resultsOf(store, ['add', 'x', 2], ['add', 'x', 3], read('x'))).toEqual([2, 5, 5]);
  expect(resultsOf(store, ['w', 'x', 'text'], read('x'))).toEqual(['text', 'text']);
  expect(resultsOf(store, ['w', 'x', null], read('x'))).toEqual([null, null]);
  expect(store.entries()).toEqual([]);
});

test('the elements of a list are taken in order', () => {
  const store = storeOf({ x: 2 });
  expect(resultsOf(store, ['take', 'x', null], ['take', 'x', null], ['take', 'x', null])).toEqual([1, 2, null]);
  expect(store.entries()).toEqual([]);
});

test.each<readonly [MicroOperation, boolean]>([
  [['=', 'x', 5], true],
  [['=', 'x', 4], false],
  [['<=', 'x', 5], true],
  [['<=', 'x', 4], false],
  [['>=', 'x', 5], true],
  [['>=', 'x', 6], false],
  [['=', 'nothing', null], true],
  [['=', 'nothing', 0], false],
  [['<=', 'nothing', 0], true],
  [['>=', 'nothing', 1], false],
  [['>=', 'list', 0], false],
])('a transaction takes effect only if its condition %j is met', (condition, isMet) => {
  const store = storeOf({ list: 1 });
  store.execute([['w', 'x', 5]]);
  const result = resultsOf(store, ['add', 'y', 1], condition, ['add', 'z', 1]);
  expect(result).toEqual(isMet ? [1, condition[2], 1] : 'condition-not-met');
  expect([heldBy(store, 'y'), heldBy(store, 'z')]).toEqual(isMet ? [1, 1] : [undefined, undefined]);
});

test('a list cannot be used as a number, nor a number as a list', () => {
  const store = storeOf({ list: 1 });
  store.execute([['w', 'number', 5]]);
  expect(resultsOf(store, ['add', 'list', 1])).toBe('not-a-number');
  expect(resultsOf(store, ['append', 'number', 1])).toBe('not-a-list');
  expect(resultsOf(store, ['take', 'number', null])).toBe('not-a-list');
});

const ofTransactions = [...dataBugs].filter(([, { rules }]) => rules.written === undefined);

test.each(ofTransactions)('the data bug %s changes the result', (_name, { rules }) => {
  const entriesWith = (bug: typeof rules): unknown => {
    const store = new TransactionStore({ ...dataRules, ...bug });
    for (let number = 1; number <= 120; number++) {
      store.execute([
        ['add', 'sum', 1],
        ['append', 'list', number],
      ]);
      store.execute([
        ['add', 'debt', -1],
        ['>=', 'debt', 0],
      ]);
    }
    return store.entries();
  };
  expect(entriesWith(rules)).not.toEqual(entriesWith({}));
});
