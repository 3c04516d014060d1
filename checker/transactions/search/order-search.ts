import type { Effort } from '../effort.ts';
import { none } from '../transaction-table.ts';
import { Agenda } from './agenda.ts';
import type { CertainEdges } from './certain-edges.ts';
import { ChainOrder } from './chain-order.ts';
import { type Choice, Choices, type Cost, evident, type Nogood } from './choices.ts';
import type { FirstOrder, Hint } from './first-order.ts';
import { MissedWrites } from './missed-writes.ts';
import { OrderGraph, spacing } from './order-graph.ts';
import { type Problem, transactionAt } from './problem.ts';

/**
 * Searches a legal order of commits. It begins with a likely order, and mends it where it breaks the level: two chains overlap, or a transaction
 * misses a write that it has to see. It mends by choosing which of two chains comes first. Choices without an alternative come before guesses.
 * The search is complete, because it never repeats a set of choices that has failed.
 */
export class OrderSearch {
  readonly #problem: Problem;
  readonly #graph: OrderGraph;
  readonly #chains: ChainOrder;
  readonly #choices: Choices;
  readonly #missed: MissedWrites | null;
  /** Its items are the chains that begin with a write, and `firstVersions + t` for the reads of transaction t. */
  readonly #agenda: Agenda;
  readonly #transactions: Int32Array;
  #hasMoved = true;
  /** The choice that the last conflict has ruled out. */
  #learned: Choice | null = null;

  constructor(problem: Problem, { edges, vertexCount }: CertainEdges, first: FirstOrder, hint: Hint, effort: Effort) {
    const { table, firstVersions, level } = problem;
    const graph = new OrderGraph(vertexCount, effort);
    graph.startWith(first.vertices);
    for (let edge = 0; edge < edges.size; edge++) graph.link(edges.from[edge] ?? 0, edges.to[edge] ?? 0);
    this.#problem = problem;
    this.#graph = graph;
    this.#transactions = first.vertices.filter((vertex) => vertex < table.size && problem.isCommitted[vertex] === 1);
    this.#agenda = new Agenda(firstVersions + table.size);
    this.#choices = new Choices(problem, graph, costByTime(problem, graph, first, hint), effort);
    this.#chains = new ChainOrder(problem, graph, this.#transactions, effort, (chain) => {
      if (chain < firstVersions) this.#agenda.add(chain);
    });
    this.#missed =
      problem.hasSnapshots || level.view === 'committed'
        ? null
        : new MissedWrites(problem, graph, this.#chains, effort);
    graph.onMove = (vertex) => {
      this.#hasMoved = true;
      this.#chains.follow(vertex);
    };
    this.#addReaders();
  }

  /** The committed transactions in the current order. It is legal once `nextConflict` has returned null. */
  get order(): number[] {
    return Array.from(this.#transactions).sort((one, other) => this.#graph.compare(one, other));
  }

  /** Mends the order until the choices contradict each other. Returns null if the order is legal. @throws LimitReached */
  nextConflict(): Nogood | null {
    if (this.#learned !== null) {
      const conflict = this.#decide(this.#learned, true);
      this.#learned = null;
      if (typeof conflict === 'object') return conflict;
    }
    for (;;) {
      if (this.#agenda.isEmpty) this.#addReaders();
      const { mayGuess } = this.#agenda;
      const item = this.#agenda.take();
      if (item === undefined) return null;
      const { firstVersions } = this.#problem;
      const outcome =
        item < firstVersions ? this.#mendChain(item, mayGuess) : this.#mendReads(item - firstVersions, mayGuess);
      if (outcome === 'open') this.#agenda.postpone(item);
      else if (outcome !== 'legal') this.#agenda.add(item);
      if (typeof outcome === 'object') return outcome;
    }
  }

  /** Takes back the guess that led to `conflict`. Returns false if there was none, so that no order is legal. @throws LimitReached */
  retreat(conflict: Nogood): boolean {
    this.#learned = this.#choices.learn(conflict);
    return this.#learned !== null;
  }

  /** A move can show a write to a distant reader, so all of them are checked until nothing moves any more. */
  #addReaders(): void {
    if (this.#missed === null || !this.#hasMoved) return;
    this.#hasMoved = false;
    for (const t of this.#transactions) this.#agenda.add(this.#problem.firstVersions + t);
  }

  #mendChain(chain: number, mayGuess: boolean): Outcome {
    const { reads, last, table, firstVersions } = this.#problem;
    if (!this.#chains.fits(chain))
      return this.#decide(this.#choices.of(chain, this.#chains.later[chain] ?? none), mayGuess);
    if (this.#missed === null) return 'legal';
    const version = last[chain] ?? 0;
    for (let index = reads.start[version] ?? 0; index < (reads.start[version + 1] ?? 0); index++)
      this.#agenda.add(firstVersions + (table.transaction[reads.rows[index] ?? 0] ?? 0));
    return 'legal';
  }

  #mendReads(reader: number, mayGuess: boolean): Outcome {
    const miss = this.#missed?.of(reader) ?? null;
    if (miss === null) return 'legal';
    const pairs = miss.pairs.filter(([first, second]) => first !== second && first < this.#problem.firstVersions);
    const choices = [...new Set(pairs.map(([first, second]) => this.#choices.of(first, second)))];
    const nogood = { choices, vertices: miss.transactions, from: evident };
    const ways: Readonly<{ choice: Choice; cost: number }>[] = [];
    for (const { takenAt, opposite } of choices) {
      if (takenAt > 0) continue;
      const cost = this.#choices.weigh(opposite);
      if (typeof cost === 'object') return this.#decide(opposite, false);
      ways.push({ choice: opposite, cost });
    }
    const [best, another] = ways.sort((one, other) => one.cost - other.cost);
    if (best === undefined) return nogood;
    if (another !== undefined && !mayGuess) return 'open';
    this.#choices.take(best.choice, another === undefined ? nogood : null);
    return 'changed';
  }

  /** Takes `choice` or its opposite. */
  #decide(choice: Choice, mayGuess: boolean): Outcome {
    const own = this.#choices.weigh(choice);
    const other = this.#choices.weigh(choice.opposite);
    if (typeof own === 'object' && typeof other === 'object')
      return {
        choices: [...own.choices, ...other.choices].filter(({ takenAt }) => takenAt > 0),
        vertices: [],
        from: [own, other],
      };
    if (typeof own === 'object') this.#choices.take(choice.opposite, own);
    else if (typeof other === 'object') this.#choices.take(choice, other);
    else if (mayGuess) this.#choices.take(own <= other ? choice : choice.opposite, null);
    else return 'open';
    return 'changed';
  }
}

/** `open`: only a guess can mend it. A nogood: nothing can, because all of its choices are taken. */
type Outcome = 'legal' | 'changed' | 'open' | Nogood;

/** Stale snapshots are common, but a commit before the start of its transaction is not. */
const commitWeight = 1000;

/** The cost of a move is how far it pulls a transaction before its start. */
function costByTime(problem: Problem, graph: OrderGraph, { times }: FirstOrder, { call }: Hint): Cost {
  const { table, isVersion } = problem;
  const isWriter = new Uint8Array(graph.at.length);
  for (let place = 0; place < isVersion.length; place++)
    if (isVersion[place] === 1) isWriter[table.transaction[place] ?? 0] = 1;
  return (moved, goal) => {
    const time = times[Math.max(0, Math.ceil((graph.at[goal] ?? 0) / spacing))] ?? 0;
    let [any, commit] = [Number.MIN_SAFE_INTEGER, 0];
    for (const vertex of moved) {
      const t = transactionAt(problem, vertex);
      if (t === none) continue;
      const early = (call[t] ?? 0) - time;
      any = Math.max(any, early);
      if (isWriter[vertex] === 1) commit = Math.max(commit, early);
    }
    return any + commitWeight * commit;
  };
}
