import { nodeNames } from '#quorums';
import { Agreement } from './agreement.ts';
import { CanonicalRows } from './canonical-rows.ts';
import type { Exploration, ExploreLimits, PathStep } from './explore.ts';
import type { ExploreScope } from './explore-scope.ts';
import { type LocalState, LocalStates, type Outcome } from './local-states.ts';
import { nodeSymmetries } from './node-symmetry.ts';
import { Outboxes } from './outboxes.ts';
import { copyRow, StateTable } from './state-table.ts';

const statesPerPause = 1 << 14;

/**
 * A breadth-first search through the states of a cluster. A state is a row of numbers: for each node the id of its
 * state, and the id of its outbox without obsolete messages. Rows are reused, since there are millions of them.
 */
export class StateSearch {
  readonly #scope: ExploreScope;
  readonly #limits: ExploreLimits;
  readonly #nodes: number;
  readonly #outboxes: Outboxes;
  readonly #locals: LocalStates;
  readonly #table: StateTable;
  readonly #agreement: Agreement;
  readonly #canonical: CanonicalRows;
  readonly #current: Int32Array;
  readonly #next: Int32Array;
  readonly #inboxes: number[];
  #transitions = 0;
  #depth = 0;
  #violation: Exploration['violation'] = null;

  constructor(scope: ExploreScope, limits: ExploreLimits) {
    this.#scope = scope;
    this.#limits = limits;
    this.#nodes = nodeNames(scope.system).length;
    this.#outboxes = new Outboxes(this.#nodes);
    this.#locals = new LocalStates(scope, this.#outboxes);
    this.#table = new StateTable(2 * this.#nodes);
    this.#agreement = new Agreement(scope, (id) => this.#locals.votes.at(id));
    this.#canonical = new CanonicalRows(nodeSymmetries(scope), this.#locals, this.#outboxes);
    this.#current = this.#row();
    this.#next = this.#row();
    this.#inboxes = Array.from({ length: this.#nodes }, () => 0);
  }

  /** Yields periodically, so that the caller can handle other work. */
  *run(): Generator<undefined, Exploration> {
    const first = this.#row();
    for (let node = 0; node < this.#nodes; node += 1) {
      first[2 * node] = this.#locals.initial(node);
      first[2 * node + 1] = this.#outboxes.outboxOf([]);
    }
    this.#table.add(first, -1);
    let levelEnd = 1;
    for (let index = 0; index < this.#table.size; index += 1) {
      if (index === levelEnd) {
        this.#depth += 1;
        levelEnd = this.#table.size;
      }
      if (this.#table.size > this.#limits.statesMax) return this.#exploration('states');
      if (index % statesPerPause === 0) {
        this.#reportProgress(index);
        yield;
        if (this.#limits.shouldStop()) return this.#exploration('stopped');
      }
      this.#expand(index);
      if (this.#violation !== null) return this.#exploration('violation');
    }
    return this.#exploration('complete');
  }

  #expand(index: number): void {
    const row = this.#current;
    const next = this.#next;
    this.#table.read(index, row);
    for (let node = 0; node < this.#nodes; node += 1) {
      const state = row[2 * node] ?? 0;
      for (const outcome of this.#locals.own(state)) this.#visit(index, row, node, outcome, next);
      const inboxes = this.#inboxesOf(row, node);
      for (const outcome of this.#locals.byMessages(state, inboxes)) this.#visit(index, row, node, outcome, next);
      if (this.#violation !== null) return;
    }
  }

  /** Adds the state that `outcome` leads to from `row`, and checks it. Overwrites `next`. */
  #visit(index: number, row: Int32Array, node: number, outcome: Outcome, next: Int32Array): void {
    this.#transitions += 1;
    if (!this.#step(row, node, outcome, next)) return;
    if (this.#table.has(this.#canonical.of(next)) || this.#isDominated(next, 0, false)) return;
    this.#table.add(this.#canonical.of(next), index);
    if (this.#violation !== null) return;
    const cluster = this.#statesOf(next);
    const before = this.#locals.state(row[2 * node] ?? 0);
    const after = this.#locals.state(outcome.state);
    this.#report(cluster);
    const violation = after.violation ?? this.#agreement.check(cluster, before, after);
    if (violation === null) return;
    const path = this.#scope.reduces ? [] : this.#pathTo(this.#table.size - 1);
    this.#violation = { ...violation, path };
  }

  /** Writes the state that `outcome` of `node` leads to into `next`. Returns false if nothing changes. */
  #step(row: Int32Array, node: number, { state, sent }: Outcome, next: Int32Array): boolean {
    const stateBefore = row[2 * node] ?? 0;
    const outboxBefore = row[2 * node + 1] ?? 0;
    let outbox = this.#outboxes.join(outboxBefore, sent);
    if (outbox !== outboxBefore)
      for (let to = 0; to < this.#nodes; to += 1)
        if (to !== node) outbox = this.#relevantTo(outbox, to, this.#locals.state(row[2 * to] ?? 0));
    if (state === stateBefore && outbox === outboxBefore) return false;
    copyRow(row, next);
    next[2 * node] = state;
    next[2 * node + 1] = outbox;
    const after = this.#locals.state(state);
    if (after.messageFilter !== this.#locals.state(stateBefore).messageFilter)
      for (let from = 0; from < this.#nodes; from += 1)
        if (from !== node) next[2 * from + 1] = this.#relevantTo(next[2 * from + 1] ?? 0, node, after);
    return true;
  }

  #relevantTo(outbox: number, to: number, { messageFilter }: LocalState): number {
    return messageFilter === null ? outbox : this.#outboxes.relevantTo(outbox, to, messageFilter);
  }

  /**
   * True if a known state can do everything that `row` can, because it differs only in nodes that have more crashes left. At least
   * one node from `from` on must differ in this way, unless an earlier one does (`isLess`).
   */
  #isDominated(row: Int32Array, from: number, isLess: boolean): boolean {
    if (from === this.#nodes) return isLess && this.#table.has(this.#canonical.of(row));
    if (this.#isDominated(row, from + 1, isLess)) return true;
    const state = row[2 * from] ?? 0;
    let isDominated = false;
    for (const dominating of this.#locals.dominating(state)) {
      row[2 * from] = dominating;
      isDominated ||= this.#isDominated(row, from + 1, true);
    }
    row[2 * from] = state;
    return isDominated;
  }

  /** For each sender the id of the set of messages that it has sent to `node`. */
  #inboxesOf(row: Int32Array, node: number): readonly number[] {
    for (let from = 0; from < this.#nodes; from += 1)
      this.#inboxes[from] = this.#outboxes.setFor(row[2 * from + 1] ?? 0, node);
    return this.#inboxes;
  }

  #statesOf(row: Int32Array): readonly LocalState[] {
    const states: LocalState[] = [];
    for (let node = 0; node < this.#nodes; node += 1) states.push(this.#locals.state(row[2 * node] ?? 0));
    return states;
  }

  #pathTo(index: number): readonly PathStep[] {
    const steps: PathStep[] = [];
    for (let at = index; this.#table.parent(at) >= 0; at = this.#table.parent(at)) {
      const before = this.#row();
      const after = this.#row();
      this.#table.read(this.#table.parent(at), before);
      this.#table.read(at, after);
      steps.push(this.#stepBetween(before, after));
    }
    return steps.reverse();
  }

  #stepBetween(before: Int32Array, after: Int32Array): PathStep {
    const next = this.#row();
    for (let node = 0; node < this.#nodes; node += 1) {
      const state = before[2 * node] ?? 0;
      const inboxes = this.#inboxesOf(before, node);
      for (const outcome of [...this.#locals.own(state), ...this.#locals.byMessages(state, inboxes)]) {
        if (this.#step(before, node, outcome, next) && next.every((cell, index) => cell === after[index]))
          return { node, event: this.#locals.eventOf(state, outcome, inboxes) };
      }
    }
    throw new RangeError('no event leads from one state to the next');
  }

  #row(): Int32Array {
    return new Int32Array(2 * this.#nodes);
  }

  #report(cluster: readonly LocalState[]): void {
    this.#limits.onState?.(
      cluster.map(({ votes, beliefs }) => ({ votes: votes.map((id) => this.#locals.votes.at(id)), beliefs })),
    );
  }

  #reportProgress(index: number): void {
    const { size: states } = this.#table;
    this.#limits.progress({ states, waiting: states - index, depth: this.#depth, localStates: this.#locals.size });
  }

  #exploration(end: Exploration['end']): Exploration {
    return {
      end,
      violation: this.#violation,
      orders: this.#scope.numbers === null ? 0 : 1,
      states: this.#table.size,
      transitions: this.#transitions,
      localStates: this.#locals.size,
      depth: this.#depth,
      tableBytes: this.#table.sizeBytes,
    };
  }
}
