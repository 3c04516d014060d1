import { neverReturned } from '../../history/operation-table.ts';
import type { Budget } from '../budget.ts';
import type { Decision } from '../decider.ts';
import { registerKind } from './register-calls.ts';
import type { RegisterMoves } from './register-moves.ts';
import { type CrashUse, RegisterSearch, type SearchOutcome } from './register-search.ts';
import { startOfHistory, startOfWindow } from './search-start.ts';
import type { Timeline } from './timeline.ts';

/** When windows are tried. */
export type WindowOptions = Readonly<{
  /** The steps without progress before the first attempt. It doubles after each attempt. */
  patience: number;
  /** The extra steps that windows may take, as a fraction (0 to 1) of those steps. */
  share: number;
}>;

/** The parameters of a `WindowedSearch`. */
export type WindowedSearchOptions = Readonly<{
  line: Timeline;
  moves: RegisterMoves;
  budget: Budget;
  windows: WindowOptions;
  crashes: CrashUse;
}>;

/** The first window before an event contains one return. Each further window contains four times as many. */
const widening = 4;

/** Starting a window replays all earlier events. This many of them cost about as much as one search step. */
const eventsPerStep = 8;

/**
 * A search of the whole history that, when stuck before a return, checks whether the last few events up to that return
 * have any order at all, whatever came before (see `startOfWindow`). There are usually thousands of ways to reach a
 * violation, and the search would have to try them all, whereas a conflict among the last few calls is found quickly.
 * If there is none, it tries a wider window and then resumes the search with twice the step limit. Windows get only a
 * small share of the steps, so they barely slow down legal histories.
 */
export class WindowedSearch {
  readonly #options: WindowedSearchOptions;
  readonly #search: RegisterSearch;
  #patience: number;
  /** The return at which the search was last stuck, and the number of returns in the next window there. */
  #stuckAt = -1;
  #returns = 0;

  constructor(options: WindowedSearchOptions) {
    const { line, moves, budget, windows, crashes } = options;
    this.#options = options;
    this.#search = new RegisterSearch(line, moves, budget, {
      start: startOfHistory(line),
      end: line.events.length,
      crashes,
    });
    this.#patience = windows.patience;
  }

  /** Runs until the history is decided, or for `stepsMax` steps, after which it can be resumed. */
  run(stepsMax: number): Decision {
    const { moves, budget, line } = this.#options;
    const limits = { stepsMax: Math.min(moves.steps + stepsMax, budget.stepsMax) };
    for (;;) {
      const outcome = this.#search.run({ ...limits, patience: this.#patience });
      const decision = outcome === 'stuck' ? this.#tryWindows() : decisionOf(line, this.#search, outcome);
      if (decision !== null) return decision;
    }
  }

  release(): void {
    this.#search.release();
  }

  /** Tries ever wider windows until one has no order or takes too long. Returns null if the search must continue. */
  #tryWindows(): Decision | null {
    const { line, moves, budget, windows } = this.#options;
    const { furthest } = this.#search;
    if (furthest !== this.#stuckAt) {
      this.#stuckAt = furthest;
      this.#returns = 1;
      this.#patience = Math.max(windows.patience, furthest / eventsPerStep);
    }
    const stepsMax = moves.steps + windows.share * this.#patience;
    this.#patience *= 2;
    while (this.#returns < widening * this.#search.returned) {
      const window = new RegisterSearch(line, moves, budget, {
        start: startOfWindow(line, windowStart(line, furthest, this.#returns)),
        end: furthest + 1,
        crashes: 'reusable',
      });
      try {
        const outcome = window.run({ stepsMax, patience: Infinity });
        if (outcome === 'no order') return decisionOf(line, window, outcome);
        if (outcome !== 'order found') return null;
      } finally {
        window.release();
      }
      this.#returns *= widening;
    }
    return null;
  }
}

/** The start of the window that ends before `event` and contains `returns` returns; 0 if there are fewer. */
function windowStart({ events }: Timeline, event: number, returns: number): number {
  let start = event;
  for (let left = returns; left > 0 && start > 0; ) left -= (events[--start] ?? 0) & 1;
  return start;
}

function decisionOf(line: Timeline, search: RegisterSearch, outcome: Exclude<SearchOutcome, 'stuck'>): Decision {
  if (outcome === 'order found') return { kind: 'linearizable' };
  if (outcome === 'no order') return registerMisfit(line, search.furthest, search.statesAtFurthest());
  return { kind: 'exhausted', limit: outcome, linearizedMax: search.returned };
}

/**
 * The decision when no order gets past the return at `event`, where the register could only hold one of `states`. The
 * returning call conflicts with the last producer of each of these values and of the value it saw, and with all
 * concurrent changes, which might have produced that value. Calls are identified by their number in the timeline. O(n).
 */
function registerMisfit(
  { calls, events }: Timeline,
  event: number,
  states: ReadonlySet<number>,
): Extract<Decision, { kind: 'not-linearizable' }> {
  const { size, kind, a, b, call, ret } = calls;
  const misfit = (events[event] ?? 0) >> 1;
  const lastMaker = new Map<number, number>();
  const inTheWay = new Set<number>();
  for (let i = 0; i < size && (call[i] ?? 0) < (ret[misfit] ?? 0); i++) {
    if (i === misfit || (kind[i] !== registerKind.write && kind[i] !== registerKind.cas)) continue;
    const left = (kind[i] === registerKind.cas ? b[i] : a[i]) ?? 0;
    if (left === a[misfit] || states.has(left)) lastMaker.set(left, i);
    if (ret[i] !== neverReturned && (ret[i] ?? 0) > (call[misfit] ?? 0)) inTheWay.add(i);
  }
  for (const maker of lastMaker.values()) inTheWay.add(maker);
  const why =
    kind[misfit] === registerKind.failedCas
      ? 'in every order the register held the value that it expected'
      : 'in every order the register held a value other than the one it found';
  return {
    kind: 'not-linearizable',
    conflict: [misfit, ...[...inTheWay].toSorted((one, other) => one - other)],
    why,
  };
}
