import { invariant, itemsOf } from '#foundation';
import { canonicalJson } from '../../models/json.ts';
import type { AssumedOrder } from '../assumed-orders.ts';
import { areListsPrefixes, type Level } from '../isolation-levels.ts';
import type { Dependency, Write, WriteOrder } from './dependency-graph.ts';
import type { Transaction } from './transaction.ts';

/** What a few transactions show directly: the committed writes of each key, dependencies, and the order of some writes. */
export type Facts = Readonly<{
  writes: readonly (readonly Write[])[];
  dependencies: readonly Dependency[];
  orders: readonly WriteOrder[];
}>;

/** A read, with the writes that it shows. Those of a list may end with the reader's own. */
type Read = Readonly<{ by: number; index: number; key: string | number; shown: readonly Write[] }>;

/** The facts of a history that has the writer of each value that it reads. `spend` is called with the number of steps. */
export function factsOf(
  history: readonly Transaction[],
  level: Level,
  assumed: readonly AssumedOrder[],
  spend: (steps: number) => void,
): Facts {
  const written = history.map(lastWritesOf);
  const reads = readsOf(history, written);
  const seen = new Set(reads.flatMap(({ shown }) => shown.map(({ by }) => by)));
  const committed = [...history.keys()].filter((t) => history[t]?.type === 'ok' || seen.has(t));
  const writes = new Map<string | number, Write[]>();
  for (const write of committed.flatMap((t) => [...(written[t]?.values() ?? [])]))
    if (writes.get(write.key)?.push(write) === undefined) writes.set(write.key, [write]);

  const dependencies: Dependency[] = [];
  const orders: WriteOrder[] = [];
  const order = (first: Write | undefined, second: Write | undefined, because: WriteOrder['because']): void => {
    if (first !== undefined && second !== undefined) orders.push({ first, second, because });
  };
  for (const { by, index, key, shown } of reads) {
    for (const write of shown.filter((one) => one.by !== by))
      dependencies.push({ type: 'wr', from: write.by, to: by, key, value: write.value, index });
    for (const [place, write] of shown.entries()) order(shown[place - 1], write, 'listed');
    // The writes that a read of a register missed depend on their order, unless it returned the first value.
    if (history[by]?.isOnLists === false && shown.length > 0) shown[0]?.reads.push({ by, index });
    else {
      const missed = (writes.get(key) ?? []).filter((write) => write.by !== by && !shown.includes(write));
      spend(8 * missed.length);
      if (areListsPrefixes(level)) for (const write of missed) order(shown.at(-1), write, 'listed');
      for (const write of missed)
        dependencies.push({
          type: 'rw',
          from: by,
          to: write.by,
          key,
          value: shown.at(-1)?.value ?? null,
          nextValue: write.value,
          index,
        });
    }
  }
  for (const to of level.follows === 'nothing' ? [] : committed) {
    spend(committed.length);
    for (const from of committed) {
      const [earlier, later] = [history[from], history[to]];
      if (earlier?.type !== 'ok' || later === undefined) continue;
      if (level.follows === 'time' ? earlier.ret < later.call : from < to && earlier.process === later.process)
        dependencies.push({ type: level.follows === 'time' ? 'realtime' : 'process', from, to });
    }
  }
  const stated = committed.map((t) => ({ t, commit: history[t]?.commit ?? -1 })).filter(({ commit }) => commit >= 0);
  for (const later of stated) {
    spend(stated.length);
    for (const { t, commit } of stated)
      if (commit < later.commit) dependencies.push({ type: 'commit', from: t, to: later.t });
  }
  for (const step of dependencies)
    if (step.type !== 'rw')
      for (const [key, write] of written[step.to] ?? []) order(written[step.from]?.get(key), write, step);
  for (const { key, first, second } of assumed) order(written[first]?.get(key), written[second]?.get(key), 'assumed');
  return { writes: [...writes.values()], dependencies, orders };
}

function lastWritesOf(transaction: Transaction, by: number): ReadonlyMap<string | number, Write> {
  return new Map(
    transaction.value.filter(([f]) => f !== 'r').map(([, key, value]) => [key, { by, key, value, reads: [] }]),
  );
}

function readsOf(
  history: readonly Transaction[],
  written: readonly ReadonlyMap<string | number, Write>[],
): readonly Read[] {
  const writes = new Map<string, Write | undefined>();
  for (const [t, { value }] of history.entries())
    for (const [f, key, one] of value) if (f !== 'r') writes.set(canonicalJson([key, one]), written[t]?.get(key));
  return history.flatMap(({ type, value, isOnLists }, by) => {
    const ownKeys = new Set<unknown>();
    return value.flatMap(([f, key, result = null], index): readonly Read[] => {
      if (f === 'w') ownKeys.add(key);
      if (type !== 'ok' || f !== 'r' || ownKeys.has(key)) return [];
      const shown = (isOnLists || result === null ? itemsOf(result) : [result]).map((one) => {
        const write = writes.get(canonicalJson([key, one]));
        invariant(write !== undefined, 'a part has the writer of each value that it reads', { key, value: one });
        return write;
      });
      return [{ by, index, key, shown: [...new Set(shown)] }];
    });
  });
}
