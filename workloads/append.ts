import type { Generator, Rng } from '#ports';
import { type Intent, opFor } from './generator/each.ts';
import { onNodes } from './generator/on-nodes.ts';
import { skewed } from './generator/skewed.ts';
import { untilOk } from './generator/until-ok.ts';

export type AppendOptions = Readonly<{
  /** Number of lists in use at the same time. */
  keysInUse: number;
  /** Number of appends after which a list is replaced by a new one. Limits the size of a response. */
  appendsPerKey: number;
  /** Maximum number of micro-operations in a transaction. */
  microsMax: number;
  /**
   * The share of transactions that read every list in use. The others then only append, to all lists equally often. Absent: all
   * transactions read and append.
   */
  scanFraction?: number;
}>;

/**
 * Jepsen's list-append: transactions with equal shares of appends and reads over a few lists. The first list gets half
 * of the micro-operations, the next half of the rest, and so on, so that some lists are contended and others live long.
 * No element is appended to a list twice, so a read identifies every earlier append. The generator never ends.
 */
export function appendOps(options: AppendOptions): Generator {
  return transactionsOn({ prefix: 'a', write: 'append' }, options);
}

/** The same transactions over registers, which they write instead of appending. No value is written to a register twice. */
export function registerTransactionOps(options: AppendOptions): Generator {
  return transactionsOn({ prefix: 'x', write: 'w' }, options);
}

/** A read of every list through every node, repeated until it succeeds. The caller limits the time. */
export function appendFinalReads(keys: readonly string[], nodes: readonly string[]): Generator {
  const reads = keys.map((key): Intent => ({ f: 'txn', value: [['r', key, null]], final: true }));
  return untilOk(finalAttemptsMax, onNodes(nodes, reads));
}

/** The lists that a transaction uses. */
export function keysOfTransaction(value: unknown): readonly string[] {
  if (!Array.isArray(value)) return [];
  return value.flatMap((micro: unknown) => (Array.isArray(micro) && typeof micro[1] === 'string' ? [micro[1]] : []));
}

const finalAttemptsMax = 1000;

type List = Readonly<{ key: string; appends: number }>;

type Objects = Readonly<{ prefix: string; write: 'append' | 'w' }>;

type State = Readonly<{
  objects: Objects;
  options: AppendOptions;
  lists: readonly List[];
  listsBegun: number;
  opsIssued: number;
}>;

type Micro = readonly ['append' | 'w', string, number] | readonly ['r', string, null];

function transactionsOn(objects: Objects, options: AppendOptions): Generator {
  const lists = Array.from({ length: options.keysInUse }, (_, number) => newList(objects, number));
  return appendOpsWith({ objects, options, lists, listsBegun: options.keysInUse, opsIssued: 0 });
}

function newList({ prefix }: Objects, number: number): List {
  return { key: `${prefix}${number}`, appends: 0 };
}

function appendOpsWith(state: State): Generator {
  const generator: Generator = {
    next(context) {
      // Each op has its own random stream, so that it does not depend on which processes were free before.
      const { micros, state: next } = transaction(state, context.rng.fork(`op ${state.opsIssued}`));
      const op = opFor({ f: 'txn', value: micros }, context);
      if (op === null) return { kind: 'pending', untilNs: null, generator };
      return { kind: 'op', op, generator: appendOpsWith({ ...next, opsIssued: state.opsIssued + 1 }) };
    },
    update: () => generator,
  };
  return generator;
}

function transaction(before: State, rng: Rng): Readonly<{ micros: readonly Micro[]; state: State }> {
  const { scanFraction = null } = before.options;
  if (scanFraction !== null && rng.fraction() < scanFraction) {
    return { micros: before.lists.map(({ key }): Micro => ['r', key, null]), state: before };
  }
  const micros: Micro[] = [];
  let state = before;
  for (let left = rng.int(1, before.options.microsMax); left > 0; left--) {
    const count = state.lists.length;
    const index = scanFraction === null ? skewed(count, rng) : rng.int(0, count - 1);
    const list = state.lists[index] ?? newList(state.objects, 0);
    if (scanFraction === null && rng.fraction() < 0.5) {
      micros.push(['r', list.key, null]);
    } else {
      micros.push([state.objects.write, list.key, list.appends + 1]);
      state = afterAppend(state, index, { ...list, appends: list.appends + 1 });
    }
  }
  return { micros, state };
}

function afterAppend(state: State, index: number, list: List): State {
  if (list.appends < state.options.appendsPerKey) return { ...state, lists: state.lists.with(index, list) };
  const lists = state.lists.with(index, newList(state.objects, state.listsBegun));
  return { ...state, lists, listsBegun: state.listsBegun + 1 };
}
