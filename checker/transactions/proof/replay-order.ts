import type { AssumedOrder } from '../assumed-orders.ts';
import type { Level } from '../isolation-levels.ts';
import { nameOf } from '../versions.ts';
import type { Transaction } from './transaction.ts';

/** The writes of one key so far, in the order of their commits. A register keeps only the last write of each transaction. */
type Log = Readonly<{ values: unknown[]; writers: number[]; indexOf: Map<unknown, number> }>;

/** What a read did not return: the writers in `skipped`, and those of `log` from `from` on. `shown` counts the writers that were seen up to it. */
type Read = Readonly<{ log: Log; skipped: readonly number[]; from: number; shown: number }>;

/**
 * Verifies an order of commits against the definition of a level. It runs the transactions on a store that keeps all versions, and gives each one
 * the smallest view that the level allows. It shares no code with the search. Below, a transaction is known by its position in the order.
 *
 * @param spend is called with the number of steps, and may throw to end the replay
 * @returns what is wrong with the order, or null if it is legal
 */
export function replayOrder(
  history: readonly Transaction[],
  order: readonly number[],
  level: Level,
  assumed: readonly AssumedOrder[],
  spend: (steps: number) => void,
): string | null {
  const positions = new Int32Array(history.length).fill(-1);
  for (let position = 0; position < order.length; position++) positions[order[position] ?? 0] = position;
  if (history.some(({ type }, row) => type === 'ok' && positions[row] === -1))
    return 'a committed transaction is missing';
  if (assumed.some(({ first, second }) => (positions[first] ?? 0) > (positions[second] ?? 0)))
    return 'an assumed order is reversed';
  const stated = order.map((row) => history[row]?.commit ?? -1).filter((commit) => commit >= 0);
  if (stated.some((commit, at) => commit < (stated[at - 1] ?? 0))) return 'the stated order is reversed';
  const predecessors = lastPredecessors(history, positions, level);
  const store = new Store(level, spend);
  for (let position = 0; position < order.length; position++) {
    const row = order[position] ?? 0;
    const transaction = history[row];
    if (transaction === undefined || transaction.type === 'fail' || positions[row] !== position)
      return `operation ${row} cannot commit`;
    if ((predecessors[row] ?? -1) > position) return `operation ${row} commits too early`;
    if (!store.commit(transaction, predecessors[row] ?? -1)) return `operation ${row} cannot have read its values`;
  }
  return null;
}

/** Per row: the last position among the transactions that it has to follow, or -1. */
function lastPredecessors(history: readonly Transaction[], positions: Int32Array, { follows }: Level): Int32Array {
  const last = new Int32Array(history.length).fill(-1);
  if (follows === 'session') {
    const sessions = new Map<number, number>();
    for (const [row, { process, type }] of history.entries()) {
      last[row] = sessions.get(process) ?? -1;
      if (type === 'ok') sessions.set(process, positions[row] ?? -1);
    }
  }
  if (follows === 'time') {
    const endedBy = new Int32Array(history.reduce((most, { call }) => Math.max(most, call), 0) + 1).fill(-1);
    for (const [row, { type, ret }] of history.entries())
      if (type === 'ok' && ret < endedBy.length) endedBy[ret] = positions[row] ?? -1;
    for (let time = 1; time < endedBy.length; time++)
      endedBy[time] = Math.max(endedBy[time] ?? -1, endedBy[time - 1] ?? -1);
    for (const [row, { call }] of history.entries()) last[row] = endedBy[call] ?? -1;
  }
  return last;
}

class Store {
  readonly #logs = new Map<unknown, Log>();
  readonly #committed: Transaction[] = [];
  /** For a transitive view: the transactions that each one sees directly, and the last one that was found to see it. */
  readonly #parents: (readonly number[])[] = [];
  readonly #seenBy: number[] = [];
  readonly #level: Level;
  readonly #spend: (steps: number) => void;

  constructor(level: Level, spend: (steps: number) => void) {
    this.#level = level;
    this.#spend = spend;
  }

  /** Returns false if no view explains the reads. */
  commit(transaction: Transaction, predecessor: number): boolean {
    const { view, seesConflicts } = this.#level;
    const own = new Map<Log, unknown[]>();
    const seen: number[] = [];
    const reads: Read[] = [];
    for (const [f, key, value = null] of transaction.value) {
      const log = this.#logOf(key);
      const written = own.get(log);
      if (f === 'append' && written !== undefined) written.push(nameOf(value));
      else if (f !== 'r') own.set(log, [nameOf(value)]);
      // Adya's read committed says nothing about a read after an own write.
      else if (transaction.type === 'ok' && (written === undefined || view !== 'committed')) {
        const read = transaction.isOnLists
          ? readList(log, value, written ?? [], seen)
          : readRegister(log, value, written, seen);
        if (read === null) return false;
        reads.push(read);
      }
    }
    this.#spend(8 * transaction.value.length + seen.length);
    seen.push(predecessor);
    if (seesConflicts) for (const { writers } of own.keys()) seen.push(writers.at(-1) ?? -1);
    if (view !== 'committed' && this.#missesWhatItSees(transaction, reads, seen, own)) return false;
    for (const [{ values, writers, indexOf }, written] of own) {
      for (const value of written) {
        if (transaction.isOnLists) values.push(value);
        else indexOf.set(value, writers.length);
        writers.push(this.#committed.length);
      }
    }
    this.#committed.push(transaction);
    if (view === 'transitive') this.#parents.push(seen.slice());
    this.#seenBy.push(-1);
    return true;
  }

  #missesWhatItSees(
    { process }: Transaction,
    reads: readonly Read[],
    seen: readonly number[],
    own: ReadonlyMap<Log, unknown>,
  ): boolean {
    const { view, seesConflicts, follows } = this.#level;
    const now = this.#committed.length;
    const newest = view === 'total' ? now - 1 : seen.reduce((one, other) => Math.max(one, other));
    const oldest = reads.reduce(
      (least, { log, skipped, from }) => Math.min(least, skipped[0] ?? log.writers[from] ?? now),
      now,
    );
    if (oldest > newest) return false;
    if (view === 'prefix' || view === 'total') return true;
    const isNeighbour = (other: Transaction | undefined): boolean =>
      (follows === 'session' && other?.process === process && other.type === 'ok') ||
      (seesConflicts && other?.value.some(([f, key]) => f !== 'r' && own.has(this.#logOf(key))) === true);
    const sees = (other: number): boolean =>
      this.#seenBy[other] === now || (view === 'atomic' && isNeighbour(this.#committed[other]));
    if (view !== 'monotonic') this.#mark(seen, oldest);
    return reads.some(({ log: { writers }, skipped, from, shown }, index) => {
      if (view === 'monotonic') this.#mark(seen.slice(reads[index - 1]?.shown ?? 0, shown), oldest);
      let next = from;
      for (; (writers[next] ?? now) <= newest; next++) if (sees(writers[next] ?? now)) return true;
      this.#spend(next - from);
      return skipped.some(sees);
    });
  }

  /** Notes that the next transaction sees these and their parents, back to the position `oldest`. */
  #mark(seen: readonly number[], oldest: number): void {
    const now = this.#committed.length;
    const left = [seen];
    for (let some = left.pop(); some !== undefined; some = left.pop()) {
      this.#spend(some.length);
      for (const other of some) {
        if (other < oldest || this.#seenBy[other] === now) continue;
        this.#seenBy[other] = now;
        left.push(this.#parents[other] ?? []);
      }
    }
  }

  #logOf(key: unknown): Log {
    const known = this.#logs.get(key);
    if (known !== undefined) return known;
    const log = { values: [], writers: [], indexOf: new Map() };
    this.#logs.set(key, log);
    return log;
  }
}

/** Adds the writer of the value to `seen`. Returns null if the store never had the value. */
function readRegister(log: Log, value: unknown, own: readonly unknown[] | undefined, seen: number[]): Read | null {
  if (own !== undefined)
    return own[0] === nameOf(value) ? { log, skipped: [], from: log.writers.length, shown: seen.length } : null;
  const index = value === null ? -1 : log.indexOf.get(nameOf(value));
  if (index === undefined) return null;
  if (index >= 0) seen.push(log.writers[index] ?? -1);
  return { log, skipped: [], from: index + 1, shown: seen.length };
}

/** Adds the writers of the elements to `seen`. Returns null unless the list has committed elements in their order, and then the own ones. */
function readList(log: Log, value: unknown, own: readonly unknown[], seen: number[]): Read | null {
  const list: readonly unknown[] = Array.isArray(value) ? value : [];
  const length = list.length - own.length;
  if (own.some((element, index) => element !== nameOf(list[length + index]))) return null;
  const skipped: number[] = [];
  let from = 0;
  for (let index = 0; index < length; from++) {
    const writer = log.writers[from];
    if (writer === undefined) return null;
    const isShown = log.values[from] === nameOf(list[index]);
    (isShown ? seen : skipped).push(writer);
    if (isShown) index++;
  }
  return { log, skipped, from, shown: seen.length };
}
