import type { Op } from '../history/op.ts';
import { type Operation, precedes } from '../history/operation.ts';
import { pairOps } from '../history/pair-ops.ts';
import type { Planting } from './plant-violation.ts';
import { type Choice, shuffled } from './shuffled.ts';

/**
 * Copies a list-append history and removes the last element from one read, although that element's append was
 * acknowledged before the read began. The result is not strict-serializable; a checker that accepts it is broken.
 */
export function plantStaleListRead(ops: readonly Op[], choose: Choice): Planting {
  for (const { read, list } of shuffled(readsAlone(ops), choose)) {
    const last = read.list.at(-1);
    const append = list.appends.find(({ element }) => element === last);
    if (append === undefined || !isBefore(append, read)) continue;
    const sentence = `${describe(list, read)} lacks ${JSON.stringify(last)}, whose append was acknowledged at ${append.transaction.completeIndex}.`;
    return planted(ops, list, { reads: [read], change: (elements) => elements.slice(0, -1), sentence });
  }
  return { kind: 'no-place', reason: 'no read began after the append of its last element was acknowledged' };
}

/**
 * Copies a list-append history and makes an acknowledged append vanish: no read shows it, not even a longest read that
 * began after the acknowledgement. The result is not strict-serializable.
 */
export function plantLostAppend(ops: readonly Op[], choose: Choice): Planting {
  const appends = listsOf(ops).flatMap((list) => list.appends.map((append) => ({ append, list })));
  for (const { append, list } of shuffled(appends, choose)) {
    const { element, transaction, isAlone } = append;
    const longest = Math.max(0, ...list.reads.map((read) => read.list.length));
    const witness = list.reads.find((read) => read.list.length === longest && isBefore(append, read));
    const showing = list.reads.filter((read) => read.list.includes(element));
    if (!isAlone || witness === undefined || !showing.includes(witness)) continue;
    const sentence =
      `Key ${JSON.stringify(list.key)}: the append of ${JSON.stringify(element)}, acknowledged at ${transaction.completeIndex}, is lost:` +
      ` the read at ${witness.transaction.completeIndex} does not show it.`;
    const change = (elements: readonly unknown[]): readonly unknown[] => elements.filter((each) => each !== element);
    return planted(ops, list, { reads: showing, change, sentence });
  }
  return { kind: 'no-place', reason: 'no longest read of a list shows an append acknowledged before the read began' };
}

/**
 * Copies a list-append history and swaps the last two elements of one read, while another read keeps their original
 * order. No order of the transactions explains both.
 */
export function plantSwappedAppends(ops: readonly Op[], choose: Choice): Planting {
  for (const { read, list } of shuffled(readsAlone(ops), choose)) {
    const [last, before] = read.list.toReversed();
    const other = list.reads.find((each) => each !== read && each.list.length >= read.list.length);
    if (read.list.length < 2 || other === undefined) continue;
    const sentence = `${describe(list, read)} shows ${JSON.stringify(last)} before ${JSON.stringify(before)}, and the read at ${other.transaction.completeIndex} the other way round.`;
    const change = (elements: readonly unknown[]): readonly unknown[] => [...elements.slice(0, -2), last, before];
    return planted(ops, list, { reads: [read], change, sentence });
  }
  return { kind: 'no-place', reason: 'no two reads show the same two elements' };
}

function readsAlone(ops: readonly Op[]): readonly Readonly<{ read: ListRead; list: AppendedList }>[] {
  return listsOf(ops).flatMap((list) => list.reads.filter(({ isAlone }) => isAlone).map((read) => ({ read, list })));
}

function describe({ key }: AppendedList, { transaction }: ListRead): string {
  return `Key ${JSON.stringify(key)}: the read at ${transaction.completeIndex}`;
}

type Change = Readonly<{
  reads: readonly ListRead[];
  change: (list: readonly unknown[]) => readonly unknown[];
  sentence: string;
}>;

function planted(ops: readonly Op[], { key }: AppendedList, { reads, change, sentence }: Change): Planting {
  const changed = new Set(reads.flatMap(({ transaction }) => transaction.completeIndex ?? []));
  return {
    kind: 'planted',
    ops: ops.map((op) => (changed.has(op.index) ? { ...op, value: withReads(op.value, key, change) } : op)),
    sentence,
    key,
    changedIndices: [...changed],
  };
}

/** A successful transaction's access to one list. `isAlone`: it is the transaction's only access to that list. */
type ListRead = Readonly<{ transaction: Operation; list: readonly unknown[]; isAlone: boolean }>;
type ListAppend = Readonly<{ transaction: Operation; element: unknown; isAlone: boolean }>;

/** The appends and reads of one list in a transaction history, in invocation order. */
type AppendedList = Readonly<{
  key: string | number;
  appends: readonly ListAppend[];
  reads: readonly ListRead[];
}>;

/** The lists of a history. @throws HistoryError HISTORY_UNPAIRED */
function listsOf(ops: readonly Op[]): readonly AppendedList[] {
  const lists = new Map<string | number, { appends: ListAppend[]; reads: ListRead[] }>();
  for (const transaction of pairOps(ops)) {
    if (transaction.type !== 'ok') continue;
    for (const [key, micros] of Map.groupBy(microsOf(transaction.output), ([, name]) => name)) {
      const list = lists.get(key) ?? { appends: [], reads: [] };
      lists.set(key, list);
      const isAlone = micros.length === 1;
      for (const [f, , value] of micros) {
        if (f === 'append') list.appends.push({ transaction, element: value, isAlone });
        else list.reads.push({ transaction, list: Array.isArray(value) ? value : [], isAlone });
      }
    }
  }
  return [...lists].map(([key, list]) => ({ key, ...list }));
}

/** The value of a transaction, with `change` applied to every list it read from `key`. */
function withReads(
  value: unknown,
  key: string | number,
  change: (list: readonly unknown[]) => readonly unknown[],
): unknown {
  return microsOf(value).map((micro) => {
    const [f, name, list] = micro;
    return f === 'r' && name === key && Array.isArray(list) ? [f, name, change(list)] : micro;
  });
}

/** Whether the transaction of `one` completed before that of `other` began. */
function isBefore(one: ListAppend | ListRead, other: ListAppend | ListRead): boolean {
  return precedes(one.transaction, other.transaction);
}

type Micro = readonly [f: string, key: string | number, value: unknown];

function microsOf(value: unknown): readonly Micro[] {
  return Array.isArray(value) ? value.filter(isMicro) : [];
}

function isMicro(value: unknown): value is Micro {
  return Array.isArray(value) && (typeof value[1] === 'string' || typeof value[1] === 'number');
}
