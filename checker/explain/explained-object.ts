import { neverReturned, type OperationTable } from '../history/operation-table.ts';
import { Budget } from '../linearizability/budget.ts';
import type { Calls } from '../linearizability/decider.ts';
import { modelCalls } from '../linearizability/general/model-calls.ts';
import { narrowedModel } from '../linearizability/general/narrowed-model.ts';
import { StateSpace } from '../linearizability/general/state-space.ts';
import type { AnyModel } from '../models/model.ts';
import { mutexModel } from '../models/mutex.ts';
import { registerObject } from './register-object.ts';

/** The optional calls that may help a set of required calls, and the object's possible states before those begin. */
export type Surroundings = Readonly<{
  /** Optional calls. Each may take effect only within its interval; the interval of a crashed call never ends. */
  helpers: readonly number[];
  /** States in which the object may be when the first required call is invoked. */
  starts: readonly number[];
}>;

/** One part of a history and its object, as the explanation search uses them. Calls and states are numbered. */
export interface ExplainedObject {
  readonly calls: Calls;
  /** Whether the call never changes a state in which it is legal. */
  observes(call: number): boolean;
  /** The state after the call; `noState` when it is not legal. */
  step(state: number, call: number): number;
  /** Whether there are few enough states to let helpers take effect repeatedly, which avoids tracking each one. */
  readonly hasFewStates: boolean;
  /** True if there is no room for more states, so no further conclusions may be drawn. */
  isSpent(): boolean;
  /**
   * The other calls that still matter when the `required` ones must take effect. An implementation may omit a call only
   * if no legal order needs it. With `mayRepeat`, a helper may take effect any number of times, so only the first of
   * several equal crashed calls is needed.
   */
  surroundings(required: readonly number[], mayRepeat: boolean): Surroundings;
  /** A call that returned before `position` and produced this state; null if the state may be the initial one. */
  makerBefore(state: number, position: number): number | null;
}

/** The object for the rows of one part: specialized for registers, generic for any other model. @throws ModelError */
export function explainedObject(table: OperationTable, rows: Int32Array, model: AnyModel): ExplainedObject {
  return registerObject(table, rows, model) ?? modelObject(table, rows, model);
}

/** Memory limit for the states of an explanation search. */
const memoryLimitBytes = 2 ** 27;

function modelObject(table: OperationTable, rows: Int32Array, model: AnyModel): ExplainedObject {
  const { calls, actions } = modelCalls(table, rows, model);
  const budget = new Budget({ now: () => 0, timeLimitMs: 1, memoryLimitBytes });
  const hasFewStates = model === mutexModel;
  const states = new StateSpace(narrowedModel(model, actions), actions, budget);
  const observes = (call: number): boolean => actions[calls.a[call] ?? -1]?.observes === true;
  return {
    calls,
    observes,
    step: (state, call) => states.step(state, calls.a[call] ?? 0),
    hasFewStates,
    isSpent: () => states.limit !== null,
    surroundings(required, mayRepeat) {
      const isRequired = new Set(required);
      const end = required.reduce((latest, call) => Math.max(latest, calls.ret[call] ?? 0), 0);
      const helpers: number[] = [];
      const crashedActions = new Set<number>();
      for (let call = 0; call < calls.size; call++) {
        if ((calls.call[call] ?? 0) >= end || isRequired.has(call) || observes(call)) continue;
        const action = calls.a[call] ?? 0;
        const isCrashed = calls.ret[call] === neverReturned;
        if (mayRepeat && isCrashed && crashedActions.has(action)) continue;
        if (isCrashed) crashedActions.add(action);
        helpers.push(call);
      }
      return { helpers, starts: [states.initial()] };
    },
    makerBefore: () => null,
  };
}
