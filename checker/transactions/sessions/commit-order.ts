import { Int32Column } from '../../history/growing-columns.ts';
import { components } from '../components.ts';
import { cycleInComponent } from '../cycle-search.ts';
import { digraph, edgeKindBetween } from '../digraph.ts';
import { EdgeList } from '../edge-list.ts';
import type { Effort } from '../effort.ts';
import { searchRoom } from '../search-room.ts';
import { none } from '../transaction-table.ts';
import { initialState, type SessionHistory } from './session-history.ts';

/**
 * Why one transaction commits before another: its session ran it first; the other read from it, or appended to a list after it; a read requires it,
 * which either saw the other (`inferred`) or was overwritten by the other (`overwritten`); or it is the initial state.
 */
export type CommitReason = 'session' | 'read' | 'appended' | 'initial' | 'inferred' | 'overwritten';

export type CommitStep = Readonly<{
  from: number;
  to: number;
  reason: CommitReason;
  /** For `inferred` and `overwritten`: the read's index among the reads of the history. */
  read: number;
}>;

/** The bit of each reason, the most certain first. If an edge has several reasons, the first is reported. */
const bits: Readonly<Record<CommitReason, number>> = {
  session: 1,
  read: 2,
  appended: 4,
  initial: 8,
  inferred: 16,
  overwritten: 32,
};
const reasons = ['session', 'read', 'appended', 'initial', 'inferred', 'overwritten'] as const;

/**
 * The known commit order of transactions: session order, reads-from, the order of lists, and the edges that a level infers from these. The
 * level is satisfied exactly when there is no cycle (Biswas & Enea, OOPSLA 2019, section 4).
 */
export class CommitOrder {
  readonly #history: SessionHistory;
  readonly #effort: Effort | undefined;
  readonly #edges = new EdgeList();
  /** For each edge after the certain ones: the read that requires it. */
  readonly #demandedBy = new Int32Column();
  readonly #sureCount: number;

  constructor(history: SessionHistory, effort?: Effort) {
    this.#history = history;
    this.#effort = effort;
    const { table, before, readStart, readWriter, appendedAfter } = history;
    for (let t = 0; t < table.size; t++) {
      const earlier = before[t] ?? none;
      if (earlier !== none) this.#edges.add(earlier, t, bits.session);
      for (let read = readStart[t] ?? 0; read < (readStart[t + 1] ?? 0); read++) {
        const writer = readWriter[read] ?? 0;
        if (writer !== initialState(table)) this.#edges.add(writer, t, bits.read);
      }
    }
    for (const [place, earlier] of appendedAfter.entries())
      if (earlier !== none) this.#edges.add(earlier, table.transaction[place] ?? 0, bits.appended);
    this.#sureCount = this.#edges.size;
  }

  /**
   * Records that `earlier` commits before the writer that `read` saw, because `earlier` wrote the same key and was
   * visible to the reader. Nothing commits before the initial state, so in that case this creates a cycle.
   */
  infer(earlier: number, read: number): void {
    const later = this.#history.readWriter[read] ?? 0;
    if (earlier === later) return;
    this.#add(earlier, later, 'inferred', read);
    if (later === initialState(this.#history.table)) this.#add(later, earlier, 'initial', none);
  }

  /**
   * Records that the reader commits before `later`, which wrote the same key and committed after the writer that `read`
   * saw.
   */
  inferOverwritten(read: number, later: number): void {
    const { table, readPlace } = this.#history;
    const reader = table.transaction[readPlace[read] ?? 0] ?? 0;
    if (reader !== later) this.#add(reader, later, 'overwritten', read);
  }

  #add(earlier: number, later: number, reason: CommitReason, read: number): void {
    this.#effort?.spend(1);
    this.#edges.add(earlier, later, bits[reason]);
    this.#demandedBy.push(read);
  }

  /** The edges so far. The vertices are the transactions, followed by the initial state. */
  get edges(): EdgeList {
    return this.#edges;
  }

  /** Finds a cycle, and a short one if that is cheap; null if there is none. Linear in the number of edges. */
  cycle(): readonly CommitStep[] | null {
    const count = initialState(this.#history.table) + 1;
    const graph = digraph(this.#edges, count, this.#effort);
    const room = searchRoom(count, this.#effort);
    this.#effort?.reserve(12 * count); // members and numbers
    const rule = { base: reasons.reduce((all, reason) => all | bits[reason], 0), rw: 'none' } as const;
    const members = Int32Array.from({ length: count }, (_, vertex) => vertex);
    const { cycles, numberOf } = components(graph, rule, members, null, room, new Int32Array(2 * count));
    const [smallest] = cycles.toSorted((a, b) => a.length - b.length);
    if (smallest === undefined) return null;
    const budget = { edgesLeft: Number.POSITIVE_INFINITY };
    const walk = cycleInComponent({ graph, rule, numberOf, room, budget }, smallest) ?? [];
    return walk.map((from, place) => {
      const to = walk[(place + 1) % walk.length] ?? from;
      return this.#step(from, to, edgeKindBetween(graph, from, to));
    });
  }

  #step(from: number, to: number, kind: number): CommitStep {
    const reason = reasons.find((name) => (kind & bits[name]) !== 0) ?? 'session';
    if (reason !== 'inferred' && reason !== 'overwritten') return { from, to, reason, read: none };
    const { from: sources, to: targets, kind: kinds, size } = this.#edges;
    let edge = this.#sureCount;
    while (edge < size && (sources[edge] !== from || targets[edge] !== to || kinds[edge] !== bits[reason])) edge++;
    return { from, to, reason, read: this.#demandedBy.at(edge - this.#sureCount) };
  }
}
