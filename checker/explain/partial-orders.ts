import { neverReturned, type OperationTable } from '../history/operation-table.ts';
import { attemptOf } from '../linearizability/attempt-of.ts';
import type { AnyModel } from '../models/model.ts';

/** One step of an order: the operation's index in the rows, and the model's keys of the states before and after it. */
export type OrderStep = Readonly<{ operation: number; before: string; after: string }>;

/** A point in an order where an operation was tried and did not fit: the number of preceding steps, and the state. */
export type Trial = Readonly<{
  afterSteps: number;
  state: string;
  /** The operation is legal in the state, but the step with this index would then be illegal. Absent: the operation itself is illegal. */
  spoiledStep?: number;
}>;

/** A legal order of some of the operations that cannot be extended, and into which its misfit cannot be inserted. */
export type PartialOrder = Readonly<{
  steps: readonly OrderStep[];
  /** The operation that would have to come next, because it is the first of the remaining ones to return. */
  misfit: number;
  /** Every point in the order at which real time allows the misfit. */
  trials: readonly Trial[];
}>;

type Act = Readonly<{ call: number; ret: number; input: unknown; output: unknown }>;

/** The maximum number of configurations (a set of operations plus a state) to visit. */
const configurationsMax = 2_000;
/** The largest set of operations whose bits fit exactly in one number. */
const operationsMax = 52;

/**
 * The maximal legal orders of the operations in `rows`, longest first (Porcupine's partial linearizations). Searches
 * depth-first and visits each set of operations and state once. Returns no orders for more than 52 operations, and only
 * some if there are too many to visit. If `isClosed` is false, the first operation needs a state that no other
 * produces, and the orders start from that state.
 */
export function partialOrders(
  table: OperationTable,
  rows: readonly number[],
  model: AnyModel,
  isClosed: boolean,
): readonly PartialOrder[] {
  if (rows.length > operationsMax) return [];
  const acts = rows.map((row): Act => {
    const { input, output } = model.parse(attemptOf(table, row));
    return { call: table.call[row] ?? 0, ret: table.ret[row] ?? neverReturned, input, output };
  });
  return new OrderSearch(acts, model, isClosed ? model.initial : stateBefore(acts, model)).run();
}

class OrderSearch {
  readonly #acts: readonly Act[];
  readonly #model: AnyModel;
  readonly #initial: object;
  readonly #seen = new Set<string>();
  readonly #found: PartialOrder[] = [];
  readonly #isDone: boolean[];
  /** The same as bits of one number. */
  #done = 0;
  readonly #steps: OrderStep[] = [];
  /** The state after each step. */
  readonly #states: object[] = [];

  constructor(acts: readonly Act[], model: AnyModel, initial: object) {
    this.#acts = acts;
    this.#model = model;
    this.#initial = initial;
    this.#isDone = acts.map(() => false);
  }

  run(): readonly PartialOrder[] {
    this.#extend(this.#initial);
    const returned = ({ steps }: PartialOrder): number =>
      steps.filter(({ operation }) => this.#act(operation).ret !== neverReturned).length;
    return this.#found.toSorted((one, other) => returned(other) - returned(one));
  }

  /** The recursion depth is at most the number of operations. */
  #extend(state: object): void {
    const key = this.#model.key(state);
    const configuration = `${this.#done} ${key}`;
    if (this.#seen.has(configuration) || this.#seen.size > configurationsMax) return;
    this.#seen.add(configuration);
    const end = this.#firstReturn();
    let isExtended = false;
    for (let operation = 0; operation < this.#acts.length; operation++) {
      const { call, input, output } = this.#act(operation);
      if (this.#isDone[operation] === true || call > end) continue;
      const next = this.#model.step(state, input, output);
      if (next === null) continue;
      isExtended = true;
      this.#isDone[operation] = true;
      this.#done += 2 ** operation;
      this.#steps.push({ operation, before: key, after: this.#model.key(next) });
      this.#states.push(next);
      this.#extend(next);
      this.#states.pop();
      this.#steps.pop();
      this.#isDone[operation] = false;
      this.#done -= 2 ** operation;
    }
    if (!isExtended) this.#keep(end);
  }

  #keep(end: number): void {
    const misfit = this.#acts.findIndex(({ ret }, operation) => ret === end && this.#isDone[operation] !== true);
    if (misfit === -1 || end === neverReturned) return;
    const trials = this.#trialsOf(misfit);
    if (trials !== null) this.#found.push({ steps: [...this.#steps], misfit, trials });
  }

  /** The trials from the last step that returned before the misfit was invoked to the end of the order; null: it fits at one. */
  #trialsOf(misfit: number): readonly Trial[] | null {
    const { call, input, output } = this.#act(misfit);
    const earliest = this.#steps.findLastIndex(({ operation }) => this.#act(operation).ret < call) + 1;
    const trials: Trial[] = [];
    for (let afterSteps = earliest; afterSteps <= this.#steps.length; afterSteps++) {
      const before = this.#states[afterSteps - 1] ?? this.#initial;
      const trial = { afterSteps, state: this.#model.key(before) };
      const after = this.#model.step(before, input, output);
      const spoiledStep = after === null ? undefined : this.#firstIllegalStep(afterSteps, after);
      if (spoiledStep === null) return null;
      trials.push(spoiledStep === undefined ? trial : { ...trial, spoiledStep });
    }
    return trials;
  }

  /** The first illegal one of the steps from the index `from` on, if they begin in `start`; null: all are legal. */
  #firstIllegalStep(from: number, start: object): number | null {
    let state = start;
    for (const [place, { operation }] of this.#steps.slice(from).entries()) {
      const { input, output } = this.#act(operation);
      const next = this.#model.step(state, input, output);
      if (next === null) return from + place;
      state = next;
    }
    return null;
  }

  /** The earliest return among the remaining operations. */
  #firstReturn(): number {
    return this.#acts.reduce(
      (first, { ret }, operation) => (this.#isDone[operation] === true ? first : Math.min(first, ret)),
      neverReturned,
    );
  }

  #act(operation: number): Act {
    return this.#acts[operation] ?? { call: 0, ret: neverReturned, input: null, output: undefined };
  }
}

/** The state that the first operation needs, if the model provides it. */
function stateBefore(acts: readonly Act[], model: AnyModel): object {
  const [first] = acts;
  return (first && model.outline?.(first.input, first.output).needs) ?? model.initial;
}
