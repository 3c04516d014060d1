import type { Effort } from '../effort.ts';
import { areListsPrefixes, seesAtLeast } from '../isolation-levels.ts';
import { type Rows, rowsOf } from '../rows.ts';
import { none, ok } from '../transaction-table.ts';
import type { ChainOrder } from './chain-order.ts';
import { forEachShown, writerOf } from './commits.ts';
import type { OrderGraph } from './order-graph.ts';
import type { Problem } from './problem.ts';

/** A transaction missed a write that it has to see, because of these transactions, and because the first chain of each pair comes first. */
export type Miss = Readonly<{ transactions: readonly number[]; pairs: readonly Pair[] }>;
type Pair = readonly [first: number, second: number];

/**
 * The rule of the levels without snapshots: a transaction may miss a write that committed before it, unless it has to see the writer. Only the
 * transactions between the oldest missed write and the reader are looked at, so the cost depends on how stale the reads are.
 */
export class MissedWrites {
  readonly #problem: Problem;
  readonly #graph: OrderGraph;
  readonly #chains: ChainOrder;
  readonly #effort: Effort;
  /** Per transaction: the one before it in its session, if it has to see that one. */
  readonly #previous: Int32Array;
  /** Per key: the appends that no read shows, if they can come before those that one does. */
  readonly #unread: Rows | null;
  // The reads of the current transaction that missed a write, as a linked list per key.
  readonly #staleRead: Int32Array;
  readonly #nextStale: Int32Array;
  // Per transaction: the last search that reached it, who sees it, and the chain of that one's write if a conflict is the reason.
  readonly #reachedIn: Int32Array;
  readonly #seenBy: Int32Array;
  readonly #conflict: Int32Array;
  #searches = 0;

  constructor(problem: Problem, graph: OrderGraph, chains: ChainOrder, effort: Effort) {
    const { table, level, isVersion, listedAfter } = problem;
    effort.reserve(16 * table.size + 8 * listedAfter.length);
    this.#problem = problem;
    this.#graph = graph;
    this.#chains = chains;
    this.#effort = effort;
    this.#previous = previousInSession(problem);
    const unreadKey = (k: number, place: number): number =>
      isVersion[place] === 1 && listedAfter[place] === none ? k : none;
    const isLoose = table.workload === 'list-append' && !areListsPrefixes(level);
    this.#unread = isLoose ? rowsOf(table.key.map(unreadKey), table.keys.length) : null;
    this.#staleRead = new Int32Array(table.keys.length).fill(none);
    this.#nextStale = new Int32Array(table.key.length);
    this.#reachedIn = new Int32Array(table.size);
    this.#seenBy = new Int32Array(table.size);
    this.#conflict = new Int32Array(table.size);
  }

  /** A write that `reader` misses in the current order although it has to see it. @throws LimitReached */
  of(reader: number): Miss | null {
    const { table, source, level } = this.#problem;
    const [start, end] = [table.start[reader] ?? 0, table.start[reader + 1] ?? 0];
    this.#effort.spend(1 + end - start);
    let oldest = reader;
    for (let place = start; place < end; place++) {
      const missed = source[place] === none ? reader : this.#oldestMissed(place, reader);
      if (missed === reader) continue;
      if (this.#graph.compare(missed, oldest) < 0) oldest = missed;
      this.#nextStale[place] = this.#staleRead[table.key[place] ?? 0] ?? none;
      this.#staleRead[table.key[place] ?? 0] = place;
    }
    if (oldest === reader) return null;
    const miss =
      level.view === 'transitive' ? this.#amongAncestors(reader, oldest) : this.#amongParents(reader, oldest);
    for (let place = start; place < end; place++) this.#staleRead[table.key[place] ?? 0] = none;
    return miss;
  }

  /** The first writer that committed before `reader` and that its read at `place` missed; `reader` if there is none. */
  #oldestMissed(place: number, reader: number): number {
    const { table, source } = this.#problem;
    const next = writerOf(this.#problem, this.#chains.after(source[place] ?? 0));
    let oldest = next !== none && this.#graph.compare(next, reader) < 0 ? next : reader;
    if (this.#unread === null) return oldest;
    const k = table.key[place] ?? 0;
    for (const version of this.#unread.rows.subarray(this.#unread.start[k], this.#unread.start[k + 1])) {
      this.#effort.spend(1);
      if (this.#graph.compare(writerOf(this.#problem, version), oldest) < 0) oldest = writerOf(this.#problem, version);
    }
    return oldest;
  }

  /** Looks at the transactions that `reader` sees directly. */
  #amongParents(reader: number, oldest: number): Miss | null {
    const problem = this.#problem;
    const { table, level, head } = problem;
    const isRecent = (t: number): boolean => t !== none && this.#graph.compare(t, oldest) >= 0;
    let miss: Miss | null = null;
    for (let place = table.start[reader] ?? 0; place < (table.start[reader + 1] ?? 0) && miss === null; place++) {
      const seenFrom = level.view === 'monotonic' ? place : 0;
      forEachShown(problem, place, (writer) => isRecent(writer) && (miss = this.#missOf(writer, seenFrom)) === null);
    }
    for (let t = this.#previous[reader] ?? none; isRecent(t) && miss === null; t = this.#previous[t] ?? none)
      miss = this.#missOf(t);
    if (miss !== null || !level.seesConflicts) return miss;
    for (let place = table.start[reader] ?? 0; place < (table.start[reader + 1] ?? 0); place++) {
      const own = head[place] ?? none;
      if (own === none) continue;
      for (
        let version = this.#chains.before(place);
        isRecent(writerOf(problem, version));
        version = this.#chains.before(version)
      ) {
        const found = this.#missOf(writerOf(problem, version));
        if (found !== null) return { ...found, pairs: [...found.pairs, [head[version] ?? 0, own]] };
      }
    }
    return null;
  }

  /** Searches backwards from `reader`. It follows conflicts last, because a path without them needs no choice. */
  #amongAncestors(reader: number, oldest: number): Miss | null {
    const problem = this.#problem;
    const { table, level, head } = problem;
    const search = ++this.#searches;
    const reached = [reader];
    this.#reachedIn[reader] = search;
    let child = reader;
    const reach = (t: number, conflict: number = none): boolean => {
      if (t === none || this.#graph.compare(t, oldest) < 0) return false;
      if (this.#reachedIn[t] === search) return true;
      this.#reachedIn[t] = search;
      this.#seenBy[t] = child;
      this.#conflict[t] = conflict;
      reached.push(t);
      return true;
    };
    for (let [plain, conflicting] = [0, 0]; conflicting < reached.length; ) {
      const isPlain = plain < reached.length;
      if (!isPlain && !level.seesConflicts) break;
      child = reached[isPlain ? plain++ : conflicting++] ?? 0;
      const miss = isPlain && child !== reader ? this.#missOf(child) : null;
      if (miss !== null) return this.#withPath(miss, child, reader);
      if (isPlain) reach(this.#previous[child] ?? none);
      for (let place = table.start[child] ?? 0; place < (table.start[child + 1] ?? 0); place++) {
        if (isPlain) forEachShown(problem, place, reach);
        else if (head[place] !== none)
          reach(writerOf(problem, this.#chains.before(place)), head[place] === place ? place : none);
      }
    }
    return null;
  }

  #withPath(miss: Miss, writer: number, reader: number): Miss {
    const transactions = [...miss.transactions];
    const pairs: Pair[] = [];
    for (let t = writer; t !== reader; t = this.#seenBy[t] ?? reader) {
      transactions.push(t);
      const second = this.#conflict[t] ?? none;
      if (second === none) continue;
      const first = this.#chains.earlier[second] ?? 0;
      // The chains between two chains of one key are not needed.
      pairs.push([pairs.at(-1)?.[1] === first ? (pairs.pop()?.[0] ?? first) : first, second]);
    }
    return { transactions, pairs: [...miss.pairs, ...pairs] };
  }

  /** A read of the current transaction, at the place `seenFrom` or later, that missed a write of `writer`. */
  #missOf(writer: number, seenFrom: number = 0): Miss | null {
    const { table, head, source } = this.#problem;
    const [start, end] = [table.start[writer] ?? 0, table.start[writer + 1] ?? 0];
    this.#effort.spend(2 * (1 + end - start));
    for (let version = start; version < end; version++) {
      if (head[version] === none) continue;
      for (
        let read = this.#staleRead[table.key[version] ?? 0] ?? none;
        read >= seenFrom;
        read = this.#nextStale[read] ?? none
      ) {
        const seen = source[read] ?? 0;
        const isUnread = this.#unread !== null && this.#problem.listedAfter[version] === none;
        if (!isUnread && !this.#chains.precedes(seen, version)) continue;
        return {
          transactions: [table.transaction[read] ?? 0, writer],
          pairs: isUnread ? [] : [[head[seen] ?? 0, head[version] ?? 0]],
        };
      }
    }
    return null;
  }
}

function previousInSession({ table, level }: Problem): Int32Array {
  const { process, type } = table.operations;
  if (level.follows === 'nothing' || !seesAtLeast(level, 'atomic')) return process.map(() => none);
  const latest = new Map<number, number>();
  return process.map((session, t) => {
    const previous = latest.get(session) ?? none;
    if (type[t] === ok) latest.set(session, t);
    return previous;
  });
}
