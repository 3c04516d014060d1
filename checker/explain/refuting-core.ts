import { neverReturned } from '../history/operation-table.ts';
import { ddmin } from './ddmin.ts';
import type { ExplainedObject } from './explained-object.ts';
import { type GapAnswer, type IsOver, orderDespiteGaps } from './order-despite-gaps.ts';

/** Calls in ascending order. `isMinimal`: there was time to try removing each of them. */
export type Core = Readonly<{ calls: readonly number[]; isMinimal: boolean }>;

type Order = Extract<GapAnswer, { kind: 'order' }>;

/** Limits per query: `quick` while growing the core, when most queries are futile; `thorough` when an answer is needed. */
const effort = {
  quick: { stepsMax: 2_048, opensMax: 200_000 },
  thorough: { stepsMax: 40_960, opensMax: 1_000_000 },
} as const;

/** How many candidate calls are tried per step, and the maximum size of a growing core. */
const triedAtOnce = 16;
const grownMax = 48;
/** If the bottom-up search fails, a part of at most this many calls is shrunk top-down. */
const wholeMax = 400;

/**
 * Finds a minimal set of calls that are to blame: they have no legal order even if every other call may have taken
 * effect within its interval or not at all (`orderDespiteGaps`), and none of them can be removed. The property is
 * monotone, so no subset has it either. The search is bottom-up: while an order exists, it adds the latest call that
 * contradicts the order. Delta debugging then removes unneeded calls. Returns null if no core is found within the
 * limits.
 */
export function refutingCore(object: ExplainedObject, conflict: readonly number[], isOver: IsOver): Core | null {
  const calls = new CoreSearch(object, isOver).run(conflict);
  return calls && { calls, isMinimal: !isOver() };
}

/**
 * Like `refutingCore`, but picks only from `calls`; every other call may still have taken effect. Returns null unless
 * `calls` are shown to have no legal order.
 */
export function coreAmong(object: ExplainedObject, calls: readonly number[], isOver: IsOver): Core | null {
  const found = new CoreSearch(object, isOver).among(calls);
  return found && { calls: found, isMinimal: !isOver() };
}

/** The other calls needed by one legal order of `calls`. Empty if it needs none, or if no order is known. */
export function helpersOf(object: ExplainedObject, calls: readonly number[], isOver: IsOver): readonly number[] {
  return new CoreSearch(object, isOver).helpersOf(calls);
}

class CoreSearch {
  readonly #object: ExplainedObject;
  readonly #isOver: IsOver;

  constructor(object: ExplainedObject, isOver: IsOver) {
    this.#object = object;
    this.#isOver = isOver;
  }

  run(conflict: readonly number[]): readonly number[] | null {
    const found = this.#known(conflict) ?? this.#grown(conflict) ?? this.#whole();
    return found && this.#reduced(found);
  }

  among(calls: readonly number[]): readonly number[] | null {
    const returned = calls.filter((call) => this.#object.calls.ret[call] !== neverReturned);
    return returned.length > 0 && this.#refutes(returned) ? this.#reduced(returned) : null;
  }

  helpersOf(calls: readonly number[]): readonly number[] {
    const required = calls.filter((call) => this.#object.calls.ret[call] !== neverReturned);
    const order = required.length === 0 ? null : this.#orderOf(required, 'thorough');
    if (order === null || order === 'unknown') return [];
    const { call } = this.#object.calls;
    const maker = this.#object.makerBefore(order.start, Math.min(...required.map((each) => call[each] ?? 0)));
    const helpers = order.taken.map((taken) => taken.call);
    return (maker === null ? helpers : [maker, ...helpers]).filter((each) => !calls.includes(each));
  }

  #reduced(found: readonly number[]): readonly number[] {
    return ddmin(found, (part) => this.#refutes(part), this.#isOver).toSorted((one, other) => one - other);
  }

  /** The calls that the decider reported, if they already have no legal order. */
  #known(conflict: readonly number[]): readonly number[] | null {
    const returned = conflict.filter((call) => this.#object.calls.ret[call] !== neverReturned);
    return returned.length > 1 && returned.length <= grownMax && this.#refutes(returned) ? returned : null;
  }

  #grown(conflict: readonly number[]): readonly number[] | null {
    const misfit = conflict.find((call) => this.#object.calls.ret[call] !== neverReturned) ?? this.#lastToReturn();
    if (misfit === -1) return null;
    let core: readonly number[] = [misfit];
    while (core.length <= grownMax && !this.#isOver()) {
      const order = this.#orderOf(core, 'thorough');
      if (order === null) return core;
      if (order === 'unknown') return null;
      const against = this.#contradicting(core, order);
      const [latest] = against;
      if (latest === undefined) return null;
      core = [...core, against.find((call) => this.#orderOf([...core, call], 'quick') === null) ?? latest];
    }
    return null;
  }

  /** All returned calls of a short part, if they have no legal order. */
  #whole(): readonly number[] | null {
    const { size, ret } = this.#object.calls;
    const returned = Array.from({ length: size }, (_, call) => call).filter((call) => ret[call] !== neverReturned);
    return returned.length <= wholeMax && this.#refutes(returned) ? returned : null;
  }

  #refutes(required: readonly number[]): boolean {
    return this.#orderOf(required, 'thorough') === null;
  }

  /** Returns null if there is no order, and `unknown` if none was found in time. */
  #orderOf(required: readonly number[], how: keyof typeof effort): Order | 'unknown' | null {
    const limits = { ...effort[how], isOver: this.#isOver };
    const loose = this.#object.hasFewStates ? orderDespiteGaps(this.#object, required, true, limits) : null;
    if (loose?.kind === 'none') return null;
    if (loose?.kind === 'order' && !repeats(loose)) return loose;
    const strict = orderDespiteGaps(this.#object, required, false, limits);
    if (strict.kind === 'none') return null;
    if (strict.kind === 'order') return strict;
    return loose?.kind === 'order' ? loose : 'unknown';
  }

  /** Returned calls that do not fit into the given order, latest invocation first. */
  #contradicting(core: readonly number[], order: Order): readonly number[] {
    const { size, call, ret } = this.#object.calls;
    const end = core.reduce((last, each) => Math.max(last, ret[each] ?? 0), 0);
    const known = new Set([...core, ...order.taken.map((taken) => taken.call)]);
    const found: number[] = [];
    for (let candidate = size - 1; candidate >= 0 && found.length < triedAtOnce; candidate--) {
      if ((call[candidate] ?? 0) >= end || (ret[candidate] ?? 0) > end || known.has(candidate)) continue;
      if (!this.#hasPlace(candidate, order)) found.push(candidate);
    }
    return found;
  }

  /** Whether the call could take effect somewhere in its interval without changing the state. */
  #hasPlace(candidate: number, { start, taken }: Order): boolean {
    const { call, ret } = this.#object.calls;
    const from = call[candidate] ?? 0;
    const to = ret[candidate] ?? 0;
    const fits = (state: number): boolean => this.#object.step(state, candidate) === state;
    let state = start;
    for (const { at, state: next } of taken) {
      // `state` lasts until just before the event at position `at`, when the taken call changes it.
      if (at > from && fits(state)) return true;
      if (at > to) return false;
      state = next;
    }
    return fits(state);
  }

  #lastToReturn(): number {
    const { size, ret } = this.#object.calls;
    let last = -1;
    for (let call = 0; call < size; call++) {
      if (ret[call] !== neverReturned && (last === -1 || (ret[call] ?? 0) > (ret[last] ?? 0))) last = call;
    }
    return last;
  }
}

function repeats({ taken }: Order): boolean {
  return new Set(taken.map(({ call }) => call)).size < taken.length;
}
