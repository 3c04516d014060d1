import type { Budget } from '../budget.ts';
import type { Calls, Decider, Decision } from '../decider.ts';
import { neededCalls } from './needed-calls.ts';
import { RegisterMoves, registerMovesBytes } from './register-moves.ts';
import type { CrashUse } from './register-search.ts';
import { startOfWindowBytes } from './search-start.ts';
import { type Timeline, timeline, timelineBytes } from './timeline.ts';
import { WindowedSearch, type WindowOptions } from './windowed-search.ts';

/**
 * Decides any register history. The search follows the events and linearizes calls only when a call that is
 * still owed returns (Lowe's just-in-time linearization), with these register-specific optimizations:
 *
 * - A pending read or failed cas that is legal in the current state is linearized immediately.
 * - A blind write hides any other that comes right before it. So when one is linearized, all pending writes are no longer
 *   owed; they remain available, to be seen later, until they return.
 * - A write whose value no pending call needs is not linearized until it returns, because later is just as good.
 * - Among equal pending calls, the one that returns first is chosen; crashed calls are counted by class.
 * - Orders that need few crashed calls are tried first.
 * - A configuration is dropped when a better one is known (see `Configurations`).
 * - When the search is stuck, a few events alone may prove that there is no order (see `WindowedSearch`).
 */
export const justInTime: Decider = justInTimeWith({ patience: 1_024, share: 1 / 16, stepsPerEvent: 8 });

/** Controls when each strategy is tried. The verdict does not depend on it. */
export type Patience = WindowOptions & Readonly<{ stepsPerEvent: number }>;

/** The decider with custom limits, for tests: small histories never reach the limits of `justInTime`. */
export function justInTimeWith(limits: Patience): Decider {
  return {
    name: 'just-in-time',
    complexity: 'exponential in the number of calls that overlap, linear in the number of calls',
    source: 'Lowe, Testing for Linearizability, CCPE 29 (2017), section 5, with prunings for registers',
    decide: (calls, budget) => decide(calls, budget, limits),
  };
}

function decide(calls: Calls, budget: Budget, limits: Patience): Decision {
  // Memory for the needed calls and their timeline.
  const bytes = 27 * calls.size + timelineBytes(calls.size);
  if (!budget.reserve(bytes)) return noRoom;
  const line = timeline(neededCalls(calls));
  const searchBytes = registerMovesBytes(line) + startOfWindowBytes(line);
  const hasRoom = budget.reserve(searchBytes);
  const decision = hasRoom ? searched(line, budget, limits) : noRoom;
  budget.release(hasRoom ? bytes + searchBytes : bytes);
  return decision.kind === 'not-linearizable' ? inCalls(decision, line.calls, calls) : decision;
}

/** The decision with numbers in `needed` replaced by numbers in `calls`. */
function inCalls(decision: Decision & { kind: 'not-linearizable' }, needed: Calls, calls: Calls): Decision {
  return { ...decision, conflict: (decision.conflict ?? []).map((i) => calls.row.indexOf(needed.row[i] ?? -1)) };
}

const noRoom: Decision = { kind: 'exhausted', limit: 'memory', linearizedMax: 0 };

/**
 * If a history has a legal order, the sparing search usually finds it within a few steps per event (`stepsPerEvent`). Otherwise three searches
 * take ever longer turns. One uses crashed calls freely, which is better if many of them are needed. One is relaxed: it has far fewer
 * configurations, and a history that it rejects is really illegal, but an order that it finds decides nothing.
 */
function searched(line: Timeline, budget: Budget, { stepsPerEvent, ...windows }: Patience): Decision {
  const moves = new RegisterMoves(line);
  const searches = new Map<CrashUse, WindowedSearch>();
  const open = new Set<CrashUse>(line.crashedCount === 0 ? ['freely'] : ['sparing', 'freely', 'reusable']);
  try {
    for (let steps = 1 + stepsPerEvent * line.events.length; ; steps *= 2) {
      for (const crashes of open) {
        const search = searches.get(crashes) ?? new WindowedSearch({ line, moves, budget, windows, crashes });
        searches.set(crashes, search);
        const decision = search.run(steps);
        const limit = decision.kind === 'exhausted' ? decision.limit : null;
        if (limit === 'steps' && moves.steps < budget.stepsMax) continue;
        const hasExactRival = open.has(crashes === 'sparing' ? 'freely' : 'sparing');
        const givesWay =
          crashes === 'reusable'
            ? decision.kind === 'linearizable' || limit === 'memory'
            : limit === 'memory' && hasExactRival;
        if (!givesWay) return decision;
        open.delete(crashes);
        searches.delete(crashes);
        search.release();
      }
    }
  } finally {
    for (const search of searches.values()) search.release();
  }
}
