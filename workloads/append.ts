import { type Op, plantLostAppend, plantStaleListRead, plantSwappedAppends } from '#checker';
import { itemsOf } from '#foundation';
import type { AppendOptions, Generator, Rng } from '#interfaces';
import { drawn } from './generator/drawn.ts';
import type { Intent } from './generator/intent.ts';
import { retiredPlace } from './generator/retirement.ts';
import { skewed } from './generator/skewed.ts';
import type { KeptState } from './kept-state.ts';
import { txn } from './operation-rules.ts';
import type { Workload } from './workload.ts';

export const append: Workload = {
  name: 'append',
  description: 'strict-serializable transactions (list appends and reads) under the same faults',
  operations: { txn },
  generator: ({ append: options, usesZero }) => appendOps(options, usesZero),
  hasReads: true,
  checksEveryWrite: true,
  hasIndependentOps: true,
  finalReads: readEachInTransaction,
  kept: { kind: 'growing', rewrite: rewriteBy('append'), isBlank: (list) => !Array.isArray(list) || list.length === 0 },
  check: { model: 'list-append', consistency: 'strict-serializable' },
  checker: 'transactions',
  plantings: {
    'stale read of a list': plantStaleListRead,
    'lost append': plantLostAppend,
    'swap of two appends': plantSwappedAppends,
  },
  realTimePlantings: ['stale read of a list', 'lost append'],
  writeOf: (value) => ({ f: 'txn', value: [['append', 'cut', value]] }),
  countsAppends: true,
};

/**
 * Jepsen's list-append: transactions with equal shares of appends and reads over a few lists. The first list gets half
 * of the micro-operations, the next half of the rest, and so on, so that some lists are contended and others live long.
 * No element is appended to a list twice, so a read identifies every earlier append. The generator never ends.
 */
export function appendOps(options: AppendOptions, usesZero: boolean = false): Generator {
  return transactionsOn({ prefix: 'a', write: 'append', zero: usesZero ? 'now' : 'never' }, options);
}

/** One transaction for each key, which reads it. */
export function readEachInTransaction(keys: readonly string[]): readonly Intent[] {
  return keys.map((key) => ({ f: 'txn', value: [['r', key, null]] }));
}

/** Turns a transaction into one that only writes an older key. */
export function rewriteBy(write: Objects['write']): NonNullable<KeptState['rewrite']> {
  return (key, number, { append: { appendsPerKey } }) => ({ value: [[write, key, appendsPerKey + number]] });
}

/** The lists that a transaction uses. */
export function keysOfTransaction(value: unknown): readonly string[] {
  if (!Array.isArray(value)) return [];
  return value.flatMap((micro: unknown) => (Array.isArray(micro) && typeof micro[1] === 'string' ? [micro[1]] : []));
}

type List = Readonly<{ key: string; appends: number; hasZero: boolean }>;

/** `zero`: from when on the next write of each object has the value 0. `after null`: once a read has shown that a missing object is not 0. */
type Objects = Readonly<{ prefix: string; write: 'append' | 'w'; zero: 'now' | 'after null' | 'never' }>;

type State = Readonly<{
  objects: Objects;
  options: AppendOptions;
  lists: readonly List[];
  listsBegun: number;
}>;

type Micro = readonly ['append' | 'w', string, number] | readonly ['r', string, null];

/** Transactions over lists or registers. The generator never ends. */
export function transactionsOn(objects: Objects, options: AppendOptions): Generator {
  const lists = Array.from({ length: options.keysInUse }, (_, number) => newList(objects, number));
  return drawn({ objects, options, lists, listsBegun: options.keysInUse }, { draw: transaction, update: afterEvent });
}

function afterEvent(state: State, event: Op): State {
  const { objects } = state;
  if (objects.zero === 'after null' && event.type === 'ok' && itemsOf(event.value).some(isReadOfNull))
    return { ...state, objects: { ...objects, zero: 'now' } };
  const retired = retiredPlace(event, () => state.lists.map(({ key }) => key));
  return retired === -1 ? state : replaced(state, retired);
}

function isReadOfNull(micro: unknown): boolean {
  return Array.isArray(micro) && micro[0] === 'r' && micro[2] === null;
}

function newList({ prefix }: Objects, number: number): List {
  return { key: `${prefix}${number}`, appends: 0, hasZero: false };
}

function transaction(before: State, rng: Rng): readonly [Intent, State] {
  const { scanFraction = null, keys = 'skewed' } = before.options;
  if (scanFraction !== null && rng.fraction() < scanFraction) {
    return [{ f: 'txn', value: before.lists.map(({ key }): Micro => ['r', key, null]) }, before];
  }
  const micros: Micro[] = [];
  let state = before;
  for (let left = rng.int(1, before.options.microsMax); left > 0; left--) {
    const count = state.lists.length;
    const index = scanFraction === null && keys === 'skewed' ? skewed(count, rng) : rng.int(0, count - 1);
    const list = state.lists[index] ?? newList(state.objects, 0);
    if (scanFraction === null && rng.fraction() < 0.5) {
      micros.push(['r', list.key, null]);
    } else {
      const hasZero = state.objects.zero === 'now';
      micros.push([state.objects.write, list.key, hasZero && !list.hasZero ? 0 : list.appends + 1]);
      state = afterAppend(state, index, { ...list, appends: list.appends + 1, hasZero });
    }
  }
  return [{ f: 'txn', value: micros }, state];
}

function afterAppend(state: State, index: number, list: List): State {
  if (list.appends < state.options.appendsPerKey) return { ...state, lists: state.lists.with(index, list) };
  return replaced(state, index);
}

function replaced(state: State, index: number): State {
  const lists = state.lists.with(index, newList(state.objects, state.listsBegun));
  return { ...state, lists, listsBegun: state.listsBegun + 1 };
}
