import type { Effort } from '../effort.ts';
import { none } from '../transaction-table.ts';
import { writerOf } from './commits.ts';
import type { OrderGraph } from './order-graph.ts';
import { entryOf, type Problem, snapshotsOf } from './problem.ts';

/** The choice that the chain `first` comes before the chain `second` of the same key. */
export class Choice {
  readonly id: number;
  readonly first: number;
  readonly second: number;
  readonly opposite: Choice;
  /** When it was taken; 0 while it is not. The next fields count only while it is. */
  takenAt = 0;
  /** Why there was no other way; null for a guess. */
  reason: Nogood | null = null;
  /** The latest guess on which it depends, which may be itself; null if it is certain. */
  guess: Choice | null = null;
  edges: readonly number[] | null = null;
  /** The choices that it has forced. Some may have been taken back since. */
  consequences: Choice[] | null = null;
  /** The learned nogoods that contain it. */
  nogoods: Nogood[] | null = null;

  constructor(id: number, first: number, second: number, opposite?: Choice) {
    this.id = id;
    this.first = first;
    this.second = second;
    this.opposite = opposite ?? new Choice(id + 1, second, first, this);
  }
}

/** Choices that cannot all hold. The transactions at `vertices` show that, together with the nogoods in `from`. */
export type Nogood = Readonly<{ choices: readonly Choice[]; vertices: readonly number[]; from: readonly Nogood[] }>;

/** The `from` of a nogood that its transactions show by themselves. */
export const evident: readonly Nogood[] = [];

/** How unlikely it is that the vertices `moved` come before `goal`. */
export type Cost = (moved: readonly number[], goal: number) => number;

const bytesPerPair = 600;

/** The choices that the search has looked at. It adds the edges of those that are taken to the graph. */
export class Choices {
  readonly #problem: Problem;
  readonly #graph: OrderGraph;
  readonly #effort: Effort;
  readonly #cost: Cost;
  readonly #byId: Choice[] = [];
  readonly #byChains = new Map<number, Choice>();
  #clock = 0;

  constructor(problem: Problem, graph: OrderGraph, cost: Cost, effort: Effort) {
    this.#problem = problem;
    this.#graph = graph;
    this.#cost = cost;
    this.#effort = effort;
  }

  /** The choice that `first` comes before `second`. */
  of(first: number, second: number): Choice {
    if (first > second) return this.of(second, first).opposite;
    const name = (second - first) * this.#problem.firstVersions + first;
    const known = this.#byChains.get(name);
    if (known !== undefined) return known;
    this.#effort.reserve(bytesPerPair);
    const choice = new Choice(this.#byId.length, first, second);
    this.#byId.push(choice, choice.opposite);
    this.#byChains.set(name, choice);
    return choice;
  }

  /** The cost of taking `choice`, or the nogood that it would complete. */
  weigh(choice: Choice): Nogood | number {
    this.#effort.spend(16 + 4 * (choice.nogoods?.length ?? 0));
    const learned = choice.nogoods?.find(({ choices }) => choices.every((one) => one === choice || one.takenAt > 0));
    if (learned !== undefined) return learned;
    let cost = Number.NEGATIVE_INFINITY;
    for (const { sources, goal } of this.#edgesOf(choice)) {
      const trial = this.#graph.tryEdges(sources, goal);
      if (trial.kind === 'cycle') {
        const choices = trial.labels.map((id) => this.#byId[id] ?? choice).concat(choice);
        return { choices, vertices: trial.vertices.slice(), from: evident };
      }
      cost = Math.max(cost, this.#cost(trial.moved, goal));
    }
    return cost;
  }

  /** Takes a choice that completes no nogood. All other choices of `reason` are taken, and it contains the opposite one. */
  take(choice: Choice, reason: Nogood | null): void {
    const causes = reason?.choices.filter(({ guess }) => guess !== null) ?? [];
    for (const cause of causes) (cause.consequences ??= []).push(choice);
    choice.takenAt = ++this.#clock;
    choice.reason = reason;
    choice.guess = reason === null ? choice : latestGuess(causes);
    const edges: number[] = [];
    for (const { sources, goal } of this.#edgesOf(choice))
      for (const source of sources) edges.push(this.#graph.link(source, goal, choice.id));
    choice.edges = choice.guess === null ? null : edges.slice();
    this.#graph.settle();
  }

  /**
   * Learns from a nogood whose choices are all taken, as a SAT solver does: it replaces choices by their reasons until one consequence of the latest
   * guess is left, and returns that one. It takes back that guess and no other, because most of them concern distant parts of the history.
   * Returns null if no guess is at fault, so that no legal order exists.
   */
  learn(conflict: Nogood): Choice | null {
    const guess = latestGuess(conflict.choices);
    if (guess === null) return null;
    const left = new Set(conflict.choices);
    const from = [conflict];
    for (;;) {
      this.#effort.spend(8 * left.size);
      const [latest = guess, another] = [...left]
        .filter((one) => one.guess === guess)
        .sort((a, b) => b.takenAt - a.takenAt);
      if (another === undefined || latest.reason === null) {
        const nogood = { choices: [...left].filter((one) => one.guess !== null), vertices: [], from };
        this.#effort.reserve(300 * from.length + 24 * left.size);
        for (const one of nogood.choices) (one.nogoods ??= []).push(nogood);
        this.#takeBack(guess);
        return latest;
      }
      left.delete(latest);
      from.push(latest.reason);
      for (const cause of latest.reason.choices) if (cause.takenAt > 0) left.add(cause);
    }
  }

  #takeBack(guess: Choice): void {
    const lost = new Set([guess]);
    for (const choice of lost) {
      for (const edge of choice.edges?.toReversed() ?? []) this.#graph.unlink(edge);
      for (const one of choice.consequences ?? []) if (one.reason?.choices.includes(choice) === true) lost.add(one);
      choice.takenAt = 0;
      choice.guess = choice.reason = choice.edges = choice.consequences = null;
    }
    this.#graph.settle();
  }

  #edgesOf({ first, second }: Choice): readonly Readonly<{ sources: readonly number[]; goal: number }>[] {
    const problem = this.#problem;
    const last = problem.last[first] ?? none;
    const [entry, commit] = [entryOf(problem, second), writerOf(problem, second)];
    const readers = { sources: snapshotsOf(problem, last, commit), goal: commit };
    if (entry !== commit) return [{ sources: [writerOf(problem, last)], goal: entry }, readers];
    readers.sources.push(writerOf(problem, last));
    return [readers];
  }
}

function latestGuess(choices: readonly Choice[]): Choice | null {
  let latest: Choice | null = null;
  for (const { guess } of choices) if (guess !== null && guess.takenAt > (latest?.takenAt ?? 0)) latest = guess;
  return latest;
}
