import type { Rng } from '#interfaces';
import type { QuorumSystem } from '#quorums';
import type { SimOperation, SimScenario } from './sim-scenario.ts';

/**
 * Faults that are drawn together, to reach a situation that independent faults almost never produce. The first node leads from the start.
 * `quiet`: before `untilMs`, clients submit only one command at each time and node of `first`.
 */
export type Plot = Pick<SimScenario, 'system' | 'faults' | 'messages' | 'healAtMs' | 'lostForGood'> &
  Readonly<{ name: string; quiet?: Readonly<{ first: readonly Submission[]; untilMs: number }> }>;

export type Submission = Pick<SimOperation, 'atMs' | 'node'>;

/** Draws a plot that begins at `fromMs`. Null: it is impossible with these quorums. */
export type DrawPlot = (rng: Rng, system: QuorumSystem, fromMs: number) => Plot | null;
