import type { Operation } from '../history/operation.ts';
import type { AnyModel } from '../models/model.ts';
import { modelNamed } from '../models/named-models.ts';

/** A state of the object, and the running operations that have taken effect. */
type Situation = Readonly<{ state: object; done: readonly Operation[] }>;

/**
 * Whether the operations in `required` have a legal order if every other one in `operations` may take effect during its
 * interval or never. Tracks all possibilities together, event by event. Slow and obviously correct, for tests.
 */
export function hasOrderWithOthersFree(
  operations: readonly Operation[],
  required: ReadonlySet<Operation>,
  modelName: string,
): boolean {
  const model = modelNamed(modelName);
  // An optional read-only operation changes nothing, and a failed one had no effect.
  const possible = operations.filter(
    (each) => required.has(each) || (each.type !== 'fail' && model.observes?.(model.parse(each).input) !== true),
  );
  const invocations = possible.map((operation) => ({ at: operation.invokeIndex, operation, isReturn: false }));
  const returns = possible.flatMap((operation) =>
    operation.type === 'ok' ? [{ at: operation.completeIndex ?? 0, operation, isReturn: true }] : [],
  );
  const end = Math.max(...[...required].map(({ completeIndex }) => completeIndex ?? 0));
  const events = [...invocations, ...returns].filter(({ at }) => at <= end).toSorted((one, other) => one.at - other.at);
  let running: readonly Operation[] = [];
  let situations = new Situations(model, required);
  situations.add({ state: model.initial, done: [] });
  for (const { operation, isReturn } of events) {
    const next = new Situations(model, required);
    running = isReturn ? running.filter((each) => each !== operation) : [...running, operation];
    for (const { state, done } of situations.all) {
      if (isReturn && required.has(operation) && !done.includes(operation)) continue;
      next.add({ state, done: done.filter((each) => each !== operation) });
    }
    next.addEffects(running);
    situations = next;
  }
  return situations.all.length > 0;
}

class Situations {
  readonly all: Situation[] = [];
  readonly #model: AnyModel;
  readonly #required: ReadonlySet<Operation>;

  constructor(model: AnyModel, required: ReadonlySet<Operation>) {
    this.#model = model;
    this.#required = required;
  }

  /** Skips the situation if a known one has the same state and has used a subset of its operations. */
  add(situation: Situation): void {
    if (!this.all.some((known) => this.#isAsGood(known, situation))) this.all.push(situation);
  }

  /** Adds every situation that running operations lead to, one after the other. */
  addEffects(running: readonly Operation[]): void {
    // The list grows during iteration.
    for (const { state, done } of this.all) {
      for (const operation of running) {
        if (done.includes(operation)) continue;
        const { input, output } = this.#model.parse(operation);
        const next = this.#model.step(state, input, output);
        if (next !== null) this.add({ state: next, done: [...done, operation] });
      }
    }
  }

  /** A required operation must be done in both or in neither; an optional one may still be unused in `known`. */
  #isAsGood(known: Situation, situation: Situation): boolean {
    return (
      this.#model.key(known.state) === this.#model.key(situation.state) &&
      known.done.every((operation) => situation.done.includes(operation)) &&
      situation.done.every((operation) => !this.#required.has(operation) || known.done.includes(operation))
    );
  }
}
