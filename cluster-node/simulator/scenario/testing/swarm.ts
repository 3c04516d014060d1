import type { Situation } from '../coverage.ts';
import { type DrawOptions, drawScenario } from '../draw-scenario.ts';
import { runScenario } from '../run-scenario.ts';
import type { SimOutcome } from '../sim-outcome.ts';

/** The outcomes of the random scenarios for seeds 1 to `count`. */
export function swarm(count: number, options: DrawOptions = {}): readonly SimOutcome[] {
  return Array.from({ length: count }, (_, index) => runScenario(drawScenario(index + 1, options)));
}

/** How often a situation occurred over all outcomes. */
export function total(outcomes: readonly SimOutcome[], situation: Situation): number {
  return outcomes.reduce((sum, { coverage }) => sum + (coverage[situation] ?? 0), 0);
}
