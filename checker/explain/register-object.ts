import { firstWhere } from '#foundation';
import { neverReturned, type OperationTable } from '../history/operation-table.ts';
import type { Calls } from '../linearizability/decider.ts';
import { noState } from '../linearizability/general/state-space.ts';
import { registerCalls, registerColumns, registerKind } from '../linearizability/register/register-calls.ts';
import { registerRules } from '../linearizability/register/register-rules.ts';
import type { AnyModel } from '../models/model.ts';
import type { ExplainedObject, Surroundings } from './explained-object.ts';

/**
 * A register, whose states are its values. An optional call is useful only if it produces a value needed by a required
 * call or by a helping cas. Calls that returned before the first required call was invoked only determine the possible
 * start values. So the cost of a query depends on the events between the first and the last required call, not on the
 * length of the history. Returns null if the model is not a register.
 */
export function registerObject(table: OperationTable, rows: Int32Array, model: AnyModel): ExplainedObject | null {
  const rules = registerRules(model);
  if (rules === undefined) return null;
  const calls = registerCalls(registerColumns(table, rules), rows);
  const { kind, a, b } = calls;
  const makers = new Makers(calls);
  return {
    calls,
    observes: (call) => kind[call] === registerKind.read || kind[call] === registerKind.failedCas,
    step(state, call) {
      const value = a[call] ?? 0;
      const is = kind[call];
      if (is === registerKind.write) return value;
      if (is === registerKind.failedCas) return state === value ? noState : state;
      if (state !== value) return noState;
      return is === registerKind.cas ? (b[call] ?? 0) : state;
    },
    hasFewStates: true,
    isSpent: () => false,
    surroundings: (required, mayRepeat) => makers.around(required, mayRepeat),
    makerBefore: (state, position) => makers.before(state, position),
  };
}

/** An index of the calls that produce each value. */
class Makers {
  readonly #calls: Calls;
  /** The producers of each value in invocation order, split into returned and crashed calls. */
  readonly #returned: CallsByValue;
  readonly #crashed: CallsByValue;
  /** The longest interval of any returned call. A call invoked longer ago than this has already returned. */
  readonly #longest: number;

  constructor(calls: Calls) {
    this.#calls = calls;
    const { size, valueCount, call, ret } = calls;
    const isCrashed = (i: number): boolean => ret[i] === neverReturned;
    this.#returned = callsByValue(size, valueCount, (i) => (isCrashed(i) ? -1 : this.#made(i)));
    this.#crashed = callsByValue(size, valueCount, (i) => (isCrashed(i) ? this.#made(i) : -1));
    let longest = 0;
    for (let i = 0; i < size; i++) if (!isCrashed(i)) longest = Math.max(longest, (ret[i] ?? 0) - (call[i] ?? 0));
    this.#longest = longest;
  }

  around(required: readonly number[], mayRepeat: boolean): Surroundings {
    const { kind, a, call, ret, initial, valueCount } = this.#calls;
    const isRequired = new Set(required);
    const from = required.reduce((first, each) => Math.min(first, call[each] ?? 0), neverReturned);
    const to = required.reduce((last, each) => Math.max(last, ret[each] ?? 0), 0);
    // Every value but one satisfies a failed cas.
    const isAnyOfUse = required.some((each) => kind[each] === registerKind.failedCas);
    const needed = new Set<number>(isAnyOfUse ? Array.from({ length: valueCount }, (_, value) => value) : []);
    for (const each of required) if (kind[each] !== registerKind.write) needed.add(a[each] ?? 0);
    const helpers: number[] = [];
    const starts = new Set<number>();
    // The set grows during iteration: a value that a helping cas needs is needed too.
    for (const value of needed) {
      if (value === initial || this.#isLeftBefore(value, from)) starts.add(value);
      for (const maker of this.#within(value, from, to, mayRepeat)) {
        if (isRequired.has(maker)) continue;
        helpers.push(maker);
        if (kind[maker] === registerKind.cas) needed.add(a[maker] ?? 0);
      }
    }
    // The extra start state `valueCount` stands for all values that no call needs.
    return { helpers, starts: [...starts, valueCount] };
  }

  /** The last-invoked producer that returned before `position`; null if the value is the initial one or has none. */
  before(value: number, position: number): number | null {
    const { call, ret, initial, valueCount } = this.#calls;
    if (value === initial || value >= valueCount) return null;
    const returned = callsOfValue(this.#returned, value);
    for (let place = firstFrom(returned, call, position) - 1; place >= 0; place--) {
      const maker = returned[place] ?? 0;
      if ((ret[maker] ?? 0) < position) return maker;
    }
    return null;
  }

  *#within(value: number, from: number, to: number, mayRepeat: boolean): Generator<number> {
    const { kind, a, call, ret } = this.#calls;
    const returned = callsOfValue(this.#returned, value);
    for (let place = firstFrom(returned, call, to) - 1; place >= 0; place--) {
      const maker = returned[place] ?? 0;
      if ((call[maker] ?? 0) + this.#longest < from) break;
      if ((ret[maker] ?? 0) > from) yield maker;
    }
    const seen = new Set<number>();
    for (const maker of callsOfValue(this.#crashed, value)) {
      if ((call[maker] ?? 0) >= to) break;
      const action = kind[maker] === registerKind.cas ? (a[maker] ?? 0) : -1;
      if (mayRepeat && seen.has(action)) continue;
      seen.add(action);
      yield maker;
    }
  }

  /** Whether a producer returned before `position`. The others can just as well take effect after it. */
  #isLeftBefore(value: number, position: number): boolean {
    const { call, ret } = this.#calls;
    for (const maker of callsOfValue(this.#returned, value)) {
      if ((call[maker] ?? 0) >= position) return false;
      if ((ret[maker] ?? 0) < position) return true;
    }
    return false;
  }

  /** The value that the call writes; -1 if it is read-only. */
  #made(i: number): number {
    const { kind, a, b } = this.#calls;
    if (kind[i] === registerKind.write) return a[i] ?? -1;
    return kind[i] === registerKind.cas ? (b[i] ?? -1) : -1;
  }
}

/** The number of calls in `sorted` that are invoked before `position`. */
function firstFrom(sorted: Int32Array, call: Int32Array, position: number): number {
  return firstWhere(0, sorted.length, (at) => (call[sorted[at] ?? 0] ?? 0) >= position);
}

/** Call numbers grouped by value, in call order. Uses two columns because lists would cost 100 bytes per value. */
type CallsByValue = Readonly<{
  /** The calls of value v are `calls[start[v]]` to `calls[start[v + 1] - 1]`. */
  start: Int32Array;
  calls: Int32Array;
}>;

/** Calls `valueOf` twice per call; it returns -1 for a call that belongs to no value. O(calls + values). */
function callsByValue(size: number, valueCount: number, valueOf: (call: number) => number): CallsByValue {
  const start = new Int32Array(valueCount + 2);
  for (let call = 0; call < size; call++) {
    const value = valueOf(call);
    if (value !== -1) start[value + 2] = (start[value + 2] ?? 0) + 1;
  }
  for (let value = 2; value < start.length; value++) start[value] = (start[value] ?? 0) + (start[value - 1] ?? 0);
  const calls = new Int32Array(start[valueCount + 1] ?? 0);
  for (let call = 0; call < size; call++) {
    const value = valueOf(call);
    if (value === -1) continue;
    // During filling, `start[value + 1]` holds the next free index for the value.
    const place = start[value + 1] ?? 0;
    calls[place] = call;
    start[value + 1] = place + 1;
  }
  return { start, calls };
}

/** The calls of one value, without a copy. */
function callsOfValue({ start, calls }: CallsByValue, value: number): Int32Array {
  return calls.subarray(start[value] ?? 0, start[value + 1] ?? 0);
}
