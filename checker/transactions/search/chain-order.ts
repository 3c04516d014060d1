import type { Effort } from '../effort.ts';
import { none } from '../transaction-table.ts';
import { writerOf } from './commits.ts';
import type { OrderGraph } from './order-graph.ts';
import { entryOf, type Problem, transactionAt } from './problem.ts';

/** The chains of each key, kept in the order in which their heads stand in the graph. */
export class ChainOrder {
  /** Per chain: its neighbours, or `none`. */
  readonly earlier: Int32Array;
  readonly later: Int32Array;
  readonly #problem: Problem;
  readonly #graph: OrderGraph;
  readonly #effort: Effort;
  readonly #onChange: (chain: number) => void;

  /** `onChange` is called with each chain that may have stopped to fit, and at first with all, in the order of `transactions`. */
  constructor(
    problem: Problem,
    graph: OrderGraph,
    transactions: Int32Array,
    effort: Effort,
    onChange: (chain: number) => void,
  ) {
    const { table, head, firstVersions } = problem;
    effort.reserve(8 * head.length);
    this.#problem = problem;
    this.#graph = graph;
    this.#effort = effort;
    this.#onChange = onChange;
    this.earlier = new Int32Array(head.length).fill(none);
    this.later = new Int32Array(head.length).fill(none);
    const newest = Int32Array.from(table.keys, (_, k) => firstVersions + k);
    for (const t of transactions) {
      for (let place = table.start[t] ?? 0; place < (table.start[t + 1] ?? 0); place++) {
        if (head[place] !== place) continue;
        const k = table.key[place] ?? 0;
        this.#join(newest[k] ?? 0, place);
        newest[k] = place;
      }
    }
  }

  /** The version after `version` in this order, or `none`. */
  after(version: number): number {
    const next = this.#problem.next[version] ?? none;
    return next === none ? (this.later[this.#problem.head[version] ?? 0] ?? none) : next;
  }

  /** The version before the written `version` in this order. */
  before(version: number): number {
    const previous = this.#problem.previous[version] ?? none;
    return previous === none ? (this.#problem.last[this.earlier[version] ?? 0] ?? none) : previous;
  }

  /** Whether the version `one` comes before the version `other` of the same key. */
  precedes(one: number, other: number): boolean {
    const { head } = this.#problem;
    const isSameChain = head[one] === head[other];
    const first = writerOf(this.#problem, isSameChain ? one : (head[one] ?? 0));
    const second = writerOf(this.#problem, isSameChain ? other : (head[other] ?? 0));
    return second !== none && (first === none || this.#graph.compare(first, second) < 0);
  }

  /** Whether `chain` and its snapshots end before the next chain begins. */
  fits(chain: number): boolean {
    const problem = this.#problem;
    const { table, reads, snapshotOffset } = problem;
    const later = this.later[chain] ?? none;
    if (later === none || chain >= problem.firstVersions) return true;
    const last = problem.last[chain] ?? 0;
    if (this.#graph.compare(writerOf(problem, last), entryOf(problem, later)) > 0) return false;
    if (!problem.hasSnapshots) return true;
    const [start, end] = [reads.start[last] ?? 0, reads.start[last + 1] ?? 0];
    this.#effort.spend(1 + end - start);
    for (let index = start; index < end; index++) {
      const snapshot = (table.transaction[reads.rows[index] ?? 0] ?? 0) + snapshotOffset;
      if (this.#graph.compare(snapshot, writerOf(problem, later)) > 0) return false;
    }
    return true;
  }

  /** Follows a vertex that has moved. */
  follow(vertex: number): void {
    const { table, head, source, next } = this.#problem;
    const t = transactionAt(this.#problem, vertex);
    if (t === none) return;
    for (let place = table.start[t] ?? 0; place < (table.start[t + 1] ?? 0); place++) {
      this.#effort.spend(1);
      if (head[place] === place) this.#sortIn(place);
      const version = head[place] === none ? (source[place] ?? none) : place;
      if (version !== none && next[version] === none) this.#onChange(head[version] ?? 0);
    }
  }

  #sortIn(chain: number): void {
    const { table, firstVersions } = this.#problem;
    const t = table.transaction[chain] ?? 0;
    let before = this.earlier[chain] ?? 0;
    let after = this.later[chain] ?? none;
    this.#join(before, after);
    while (before < firstVersions && this.#graph.compare(table.transaction[before] ?? 0, t) > 0) {
      this.#effort.spend(1);
      after = before;
      before = this.earlier[before] ?? 0;
    }
    while (after !== none && this.#graph.compare(table.transaction[after] ?? 0, t) < 0) {
      this.#effort.spend(1);
      before = after;
      after = this.later[after] ?? none;
    }
    this.#join(before, chain);
    this.#join(chain, after);
  }

  #join(earlier: number, later: number): void {
    this.later[earlier] = later;
    if (later !== none) this.earlier[later] = earlier;
    this.#onChange(earlier);
  }
}
