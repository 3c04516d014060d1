import { neverReturned } from '../history/operation-table.ts';
import { noState } from '../linearizability/general/state-space.ts';
import type { ExplainedObject } from './explained-object.ts';
import { type GapLine, gapLine } from './gap-line.ts';

/** A call in an order; `at`: the position of the event before which it took effect, with the state after it. */
export type Taken = Readonly<{ call: number; at: number; state: number }>;

/**
 * `order`: an order of the required calls, including their helpers. `none`: no order exists, whatever else happened.
 * `unknown`: the search hit a limit.
 */
export type GapAnswer =
  | Readonly<{ kind: 'order'; start: number; taken: readonly Taken[] }>
  | Readonly<{ kind: 'none' | 'unknown' }>;

/** Whether the time or the work for an explanation is used up, after `steps` more steps of work. */
export type IsOver = (steps?: number) => boolean;

/** Limits per query: search steps, and open calls summed over all returns. */
export type GapLimits = Readonly<{ stepsMax: number; opensMax: number; isOver: IsOver }>;

/**
 * Whether the `required` calls have a legal order, given that every other call may have taken effect within its
 * interval or not at all. If they have none, neither does the whole history, because each of its legal orders would be
 * such an order. So `none` proves that the required calls alone are to blame, whatever was omitted. Searches
 * depth-first from return to return and caches configurations (Lowe 2017). With `mayRepeat`, a helper may take effect
 * several times, which reduces the number of configurations; `none` is still a proof.
 */
export function orderDespiteGaps(
  object: ExplainedObject,
  required: readonly number[],
  mayRepeat: boolean,
  limits: GapLimits,
): GapAnswer {
  const { helpers, starts } = object.surroundings(required, mayRepeat);
  const line = gapLine(object.calls, { required, helpers, mayRepeat, opensMax: limits.opensMax });
  return line === null || limits.isOver(line.open.length)
    ? { kind: 'unknown' }
    : new GapSearch(object, line, limits).run(starts);
}

/** A configuration on the search path: next event, state, a bit per open call that took effect, and how it was reached. */
type Frame = {
  readonly event: number;
  readonly state: number;
  readonly done: number;
  choice: number;
  took: number;
  at: number;
};

/** The number of states that fit in a key together with the event. */
const statesMax = 2 ** 22;
const stepsBetweenLooks = 256;

class GapSearch {
  readonly #object: ExplainedObject;
  readonly #line: GapLine;
  readonly #limits: GapLimits;
  readonly #seen = new Map<number, Set<number>>();
  /** The path to the current configuration. */
  readonly #frames: Frame[] = [];
  #steps = 0;
  #isSpent = false;

  constructor(object: ExplainedObject, line: GapLine, limits: GapLimits) {
    this.#object = object;
    this.#line = line;
    this.#limits = limits;
  }

  run(starts: readonly number[]): GapAnswer {
    for (const start of starts) {
      this.#frames.length = 0;
      if (this.#enter(0, start, 0, -1) || this.#reachesTheEnd()) return this.#order(start);
      if (this.#isSpent || this.#object.isSpent()) return { kind: 'unknown' };
    }
    return { kind: 'none' };
  }

  #reachesTheEnd(): boolean {
    const { events, requiredCount, openFrom, open, slotOf, chosen } = this.#line;
    for (let frame = this.#frames.at(-1); frame !== undefined; frame = this.#frames.at(-1)) {
      if (++this.#steps % stepsBetweenLooks === 0) this.#look();
      if (this.#isSpent) return false;
      const { event, state, done } = frame;
      const choice = frame.choice++;
      if (choice === -1) {
        // A helper may return without having taken effect.
        const returning = -1 - (events[event] ?? 0);
        if (returning >= requiredCount && this.#enter(event + 1, state, done, -1)) return true;
        continue;
      }
      const place = (openFrom[event] ?? 0) + choice;
      if (place >= (openFrom[event + 1] ?? 0)) {
        this.#frames.pop();
        continue;
      }
      const local = open[place] ?? 0;
      const bit = bitOf(slotOf[local] ?? -1);
      if ((done & bit) !== 0) continue;
      const next = this.#object.step(state, chosen[local] ?? 0);
      if (next === noState || next >= statesMax || (local >= requiredCount && next === state)) continue;
      if (this.#enter(event, next, done | bit, local)) return true;
    }
    return false;
  }

  #look(): void {
    const { stepsMax, isOver } = this.#limits;
    this.#isSpent ||= this.#steps >= stepsMax || this.#object.isSpent() || isOver(stepsBetweenLooks);
  }

  /** Skips events that offer no choice, then pushes the configuration unless it is a known dead end. True at the end. */
  #enter(event: number, state: number, done: number, took: number): boolean {
    const { events, positions, requiredCount, slotOf, chosen } = this.#line;
    let next = event;
    let now = this.#withObservers(next, state, done);
    for (; next < events.length; next++) {
      const local = -1 - (events[next] ?? 0);
      if (local < 0) continue;
      const bit = bitOf(slotOf[local] ?? -1);
      if ((now & bit) !== 0) now &= ~bit;
      else if (local >= requiredCount || !this.#holds(chosen[local] ?? 0, state)) break;
    }
    const at = positions[event] ?? neverReturned;
    if (next < events.length) {
      now = this.#withObservers(next, state, now);
      const key = next * statesMax + state;
      const known = this.#seen.get(key);
      if (known?.has(now)) return false;
      if (known) known.add(now);
      else this.#seen.set(key, new Set([now]));
    }
    this.#frames.push({ event: next, state, done: now, choice: -1, took, at });
    return next === events.length;
  }

  /** Marks read-only calls as done as soon as they are legal, which never rules out an order. */
  #withObservers(event: number, state: number, done: number): number {
    const { openFrom, open, requiredCount, slotOf, chosen } = this.#line;
    let now = done;
    for (let place = openFrom[event] ?? 0; place < (openFrom[event + 1] ?? 0); place++) {
      const local = open[place] ?? 0;
      if (local < requiredCount && this.#holds(chosen[local] ?? 0, state)) now |= bitOf(slotOf[local] ?? -1);
    }
    return now;
  }

  #holds(call: number, state: number): boolean {
    return this.#object.observes(call) && this.#object.step(state, call) !== noState;
  }

  #order(start: number): GapAnswer {
    const taken = this.#frames.flatMap(({ took, at, state }) =>
      took < 0 ? [] : [{ call: this.#line.chosen[took] ?? 0, at, state }],
    );
    return { kind: 'order', start, taken };
  }
}

function bitOf(slot: number): number {
  return slot < 0 ? 0 : 1 << slot;
}
