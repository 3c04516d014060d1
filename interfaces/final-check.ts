import type { Op } from '#checker';
import type { Clock } from './clock.ts';
import type { Exit } from './cluster.ts';

/** A run asks for the check that a definition has under `eventually`. `ops`: the lines that the check gets. `directory`: of the run. */
export type FinalCheckRequest = Readonly<{ ops: readonly Op[]; directory: string; clock: Clock; signal: AbortSignal }>;

/** How a command has ended, and what it has printed. */
export type CommandEnd = Readonly<{ exit: Exit; stdout: string; stderr: string }>;

/**
 * What a run stores of that check. `skipped`: why it has no result. `last`: its last attempt; null: that did not end. `output`: the file of
 * the run with the output of that attempt.
 */
export type SeenFinalCheck =
  | Readonly<{ skipped: string }>
  | Readonly<{ attempts: number; waitedMs: number; last: CommandEnd | null; output: string }>;
