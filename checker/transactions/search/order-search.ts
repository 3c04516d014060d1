import type { Effort } from '../effort.ts';
import { none } from '../transaction-table.ts';
import { Agenda } from './agenda.ts';
import type { CertainEdges } from './certain-edges.ts';
import { ChainOrder } from './chain-order.ts';
import { type Choice, Choices, evident, type Nogood } from './choices.ts';
import { costByTime } from './cost-by-time.ts';
import type { FirstOrder, Hint } from './first-order.ts';
import { MissedWrites } from './missed-writes.ts';
import { OrderGraph, spacing } from './order-graph.ts';
import type { Problem } from './problem.ts';
import type { Troubles } from './troubles.ts';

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
  readonly #troubles: Troubles;
  readonly #missed: MissedWrites | null;
  /** Its items are the chains that begin with a write, and `firstVersions + t` for the reads of transaction t. */
  readonly #agenda: Agenda;
  readonly #transactions: Int32Array;
  #hasMoved = true;

  constructor(
    problem: Problem,
    { edges }: CertainEdges,
    first: FirstOrder,
    hint: Hint,
    troubles: Troubles,
    effort: Effort,
  ) {
    const { table, firstVersions, level } = problem;
    const graph = new OrderGraph(first.vertices, edges, effort);
    this.#problem = problem;
    this.#graph = graph;
    this.#troubles = troubles;
    this.#transactions = first.vertices.filter((vertex) => vertex < table.size && problem.isCommitted[vertex] === 1);
    effort.reserve(8 * (firstVersions + table.size));
    this.#agenda = new Agenda({
      itemCount: firstVersions + table.size,
      placeCount: first.vertices.length,
      placeOf: (item) =>
        (graph.at[item < firstVersions ? (table.transaction[item] ?? 0) : item - firstVersions] ?? 0) / spacing,
    });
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

  /** The committed transactions in the current order. It is legal once `step` says so. */
  get order(): number[] {
    return Array.from(this.#transactions).sort((one, other) => this.#graph.compare(one, other));
  }

  /** Looks at one item, and mends the order there. Returns a nogood without a guess if no order is legal. @throws LimitReached */
  step(): 'searching' | 'legal' | Nogood {
    if (this.#agenda.isEmpty) this.#addReaders();
    const { mayGuess } = this.#agenda;
    const item = this.#agenda.take();
    if (item === undefined) return 'legal';
    const { firstVersions } = this.#problem;
    let outcome =
      item < firstVersions ? this.#mendChain(item, mayGuess) : this.#mendReads(item - firstVersions, mayGuess);
    if (outcome === 'open') this.#agenda.postpone(item);
    else if (outcome !== 'legal') this.#agenda.add(item);
    while (typeof outcome === 'object') {
      const ruledOut = this.#choices.learn(outcome);
      if (ruledOut === null) return outcome;
      outcome = this.#decide(ruledOut, true);
    }
    return 'searching';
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
    this.#troubles.count(best.choice);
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
    // Moving the readers of a very stale version once is cheaper than moving each later writer past it.
    else if (mayGuess)
      this.#choices.take(own <= other || this.#troubles.isRestless(choice.first) ? choice : choice.opposite, null);
    else return 'open';
    this.#troubles.count(choice);
    return 'changed';
  }
}

/** `open`: only a guess can mend it. A nogood: nothing can, because all of its choices are taken. */
type Outcome = 'legal' | 'changed' | 'open' | Nogood;
