import type { Round } from '#cluster-node';
import { invariant } from '#foundation';
import { type NodeSet, nodeNames, quorumFamily } from '#quorums';
import { QuorumMasks } from '../../cluster/oracles/quorum-masks.ts';
import type { Exploration, ExploreLimits } from '../explore.ts';
import { copyRow, StateTable } from '../state-table.ts';
import { eventText } from './event-text.ts';
import { OneInstance } from './one-instance.ts';
import { type Choice, StateGraph } from './state-graph.ts';
import { type Setting, type StrategyName, strategyNames, type VariantEvent } from './variant.ts';
import { rulesOf, type VariantScope } from './variants.ts';

/** The result of the exploration of a variant. `complete`: no reachable state has two chosen values. */
export type VariantExploration = Pick<Exploration, 'end' | 'states' | 'transitions' | 'depth'> &
  Readonly<{
    /** The number of assignments of strategies to rounds that were tried. */
    plans: number;
    /** Whether each situation of the variant occurred. */
    situations: Readonly<Record<string, boolean>>;
    /** `path`: a shortest one in `plan`, one event per line. */
    violation: Readonly<{
      judge: 'agreement';
      message: string;
      plan: readonly StrategyName[];
      path: readonly string[];
    }> | null;
  }>;

type Totals = { -readonly [Field in keyof VariantExploration]: VariantExploration[Field] } & {
  situations: Record<string, boolean>;
};

const chosenOnce = 'a value is chosen';
const chosenAgain = 'a value is chosen again in a higher round';
const statesPerSlice = 4096;

/** Explores the model of one instance breadth first, for each plan of `scope`. Yields before each call of `limits.shouldStop`. */
export function* variantSteps(scope: VariantScope, limits: ExploreLimits): Generator<undefined, VariantExploration> {
  const names = [chosenOnce, chosenAgain, ...Object.keys(scope.variant.situations)];
  const situations = Object.fromEntries(names.map((name) => [name, false]));
  const totals: Totals = {
    end: 'complete',
    plans: 0,
    states: 0,
    transitions: 0,
    depth: 0,
    situations,
    violation: null,
  };
  for (const plan of plansOf(scope.plan)) {
    totals.plans += 1;
    totals.end = yield* new PlanSearch(scope, plan, totals).run(limits);
    if (totals.end !== 'complete') break;
  }
  return totals;
}

function plansOf([first, ...rest]: Setting['plan']): readonly (readonly StrategyName[])[] {
  if (first === undefined) return [[]];
  return (first === 'any' ? strategyNames : [first]).flatMap((name) => plansOf(rest).map((plan) => [name, ...plan]));
}

/** The search of one plan. It adds its results to `totals`. */
class PlanSearch {
  readonly #plan: readonly StrategyName[];
  readonly #totals: Totals;
  readonly #names: readonly string[];
  /** With quorums by size, states that differ only in the names of the acceptors are merged. */
  readonly #isSymmetric: boolean;
  readonly #chooses: (round: Round, voters: NodeSet) => boolean;
  readonly #graph: StateGraph;
  readonly #table: StateTable;

  constructor(scope: VariantScope, plan: readonly StrategyName[], totals: Totals) {
    const model = new OneInstance(quorumFamily(scope.system), plan, rulesOf(scope));
    const masks = new QuorumMasks(scope.system);
    this.#plan = plan;
    this.#totals = totals;
    this.#names = nodeNames(scope.system);
    this.#isSymmetric = scope.system.kind === 'cardinality';
    this.#chooses = (round, voters) => masks.isHeldBy(model.rounds.isShared(round) ? 'fast' : 'classic', voters);
    const situations = Object.entries(scope.variant.situations);
    this.#graph = new StateGraph(model, (event) => {
      for (const [name, occurs] of situations) totals.situations[name] ||= occurs(event);
    });
    this.#table = new StateTable(this.#names.length + 1);
  }

  *run(limits: ExploreLimits): Generator<undefined, Exploration['end']> {
    const table = this.#table;
    const totals = this.#totals;
    const row = this.#firstRow();
    const next = this.#firstRow();
    table.add(row, -1);
    totals.states += 1;
    for (let index = 0, depth = 0, depthEnd = 1; index < table.size; index += 1) {
      if (index === depthEnd) [depth, depthEnd] = [depth + 1, table.size];
      totals.depth = Math.max(totals.depth, depth);
      if (index % statesPerSlice === 0) {
        const { localStates } = this.#graph;
        limits.progress({ states: totals.states, waiting: table.size - index, depth, localStates });
        yield;
        if (limits.shouldStop()) return 'stopped';
      }
      table.read(index, row);
      if (!this.#agrees(row)) {
        totals.violation = this.#violation(index);
        return 'violation';
      }
      this.#graph.forEachEdge(row, (cell, edge) => {
        if (edge.next === row[cell]) return;
        totals.transitions += 1;
        this.#follow(row, cell, edge.next, next);
        if (table.add(next, index)) totals.states += 1;
      });
      if (totals.states > limits.statesMax) return 'states';
    }
    return 'complete';
  }

  #firstRow(): Int32Array {
    return new Int32Array(this.#names.length + 1);
  }

  #agrees(row: Int32Array): boolean {
    const chosen = this.#graph.chosen(row, this.#chooses);
    if (chosen.length === 0) return true;
    this.#totals.situations[chosenOnce] = true;
    if (chosen.some(({ value }) => value !== chosen[0]?.value)) return false;
    if (chosen.length > 1) this.#totals.situations[chosenAgain] = true;
    return true;
  }

  /** Writes `row` with `id` in `cell` to `next`, in the form in which the table stores it. */
  #follow(row: Int32Array, cell: number, id: number, next: Int32Array): void {
    copyRow(row, next);
    next[cell] = id;
    if (!this.#isSymmetric) return;
    // an insertion sort, because `sort` is slow for a few numbers
    for (let end = 1; end < this.#names.length; end += 1) {
      const moved = next[end] ?? 0;
      let at = end;
      for (; at > 0 && (next[at - 1] ?? 0) > moved; at -= 1) next[at] = next[at - 1] ?? 0;
      next[at] = moved;
    }
  }

  /** Repeats the path to state `last` without renaming acceptors: each event leads to a state that the table stores as the next one. */
  #violation(last: number): NonNullable<VariantExploration['violation']> {
    const indices: number[] = [];
    for (let index = last; index > 0; index = this.#table.parent(index)) indices.unshift(index);
    const row = this.#firstRow();
    const stored = this.#firstRow();
    const next = this.#firstRow();
    const path = indices.map((index) => {
      this.#table.read(index, stored);
      const steps: { cell: number; id: number; event: VariantEvent }[] = [];
      this.#graph.forEachEdge(row, (cell, { event, next: id }) => {
        this.#follow(row, cell, id, next);
        if (next.every((one, place) => one === stored[place])) steps.push({ cell, id, event });
      });
      const [step] = steps;
      invariant(step !== undefined, 'an event leads to the next state of the path', { index });
      row[step.cell] = step.id;
      return eventText(step.event, step.cell, this.#names);
    });
    const choices = this.#graph.chosen(row, this.#chooses).map((choice) => this.#choiceText(choice));
    return { judge: 'agreement', message: choices.join(', and '), plan: this.#plan, path };
  }

  #choiceText({ value, round, voters }: Choice): string {
    const names = this.#names.filter((_, node) => (voters & (1 << node)) !== 0);
    return `${value} is chosen in round ${round} by {${names.join(', ')}}`;
  }
}
