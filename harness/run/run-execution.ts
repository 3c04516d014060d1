import type { PlannedTest } from '#harness/plan';
import { type RunEvent } from '#harness/stored';
import type { BuiltImages, Environment, Interferences, RunnerWatch } from '#interfaces';
import { longestClockWaitMs } from '#nemesis';

export type RunObserver = (event: RunEvent) => void;

/** A test and its surroundings. `stop`, `abandon`, `sinceSigtermMs`, `built` and `onRunner` are as in `RunOptions`. `onStuck` is called while nodes that run serve nobody. */
export type RunExecution = PlannedTest &
  Readonly<{
    environment: Environment;
    stop: AbortSignal;
    abandon: AbortSignal;
    sinceSigtermMs?: (() => number | null) | undefined;
    built?: BuiltImages | undefined;
    onRunner?: ((runner: RunnerWatch) => void) | undefined;
    observe: RunObserver;
    onStuck?: () => void;
    interferences?: Interferences;
  }>;

/** Time limits for the end of a run. An interrupted run ends within half a minute. */
export const timeouts = {
  whole: { readyMs: 20_000, finalReadsMs: 30_000, digestsMs: 15_000, judgeMs: 120_000 },
  interrupted: { readyMs: 5000, finalReadsMs: 5000, digestsMs: 2000, judgeMs: 8000 },
  /** After a played scenario some nodes may have stopped on purpose, and the others may never agree. */
  steered: { readyMs: 5000, finalReadsMs: 5000, digestsMs: 2000, judgeMs: 120_000 },
  /** The verdict is certain. The final reads only add what the clients have lost. */
  convicted: { readyMs: 5000, finalReadsMs: 5000, digestsMs: 0, judgeMs: 120_000 },
  /** A fault has lost a write on purpose, and a client has seen that. The nodes need not recover. */
  broken: { readyMs: 0, finalReadsMs: 0, digestsMs: 0, judgeMs: 120_000 },
} as const;

const afterRecoveryMs = 10_000;
/** A final read that times out, as on a connection from before a fault, has time for another attempt. */
const finalAttemptsMin = 2;

export type Timeouts = Readonly<Record<keyof typeof timeouts.whole, number>>;

/** The time limits of a run whose verdict is open. */
export function timeoutsOf(execution: RunExecution): Timeouts {
  if (execution.stop.aborted) return timeouts.interrupted;
  if (execution.profile.script !== undefined) return timeouts.steered;
  const { times } = execution.profile;
  const { readyMs, finalReadsMs } = timeouts.whole;
  // A system that is slow to start may be equally slow to come back.
  const startMs = execution.system.readyTimeoutMs ?? 0;
  const clockWaitMs = longestClockWaitMs(execution.plan.schedule, execution.plan.clockBounds);
  return {
    ...timeouts.whole,
    readyMs: Math.max(readyMs, startMs) + clockWaitMs,
    // Only the final reads may show that a node is silent, so they outlast the wait for the recovery.
    finalReadsMs: Math.max(
      finalReadsMs,
      (times?.recovery.waitMs ?? 0) + afterRecoveryMs,
      finalAttemptsMin * execution.plan.opTimeoutMs,
    ),
  };
}
