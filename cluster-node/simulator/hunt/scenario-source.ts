import { type DrawOptions, drawScenario, type SimScenario } from '../scenario/index.ts';

/** The scenarios of a hunt: one drawn from each seed, or a single scenario with varying seeds. */
export type ScenarioSource =
  | Readonly<{ kind: 'drawn'; options: DrawOptions }>
  | Readonly<{ kind: 'varied'; scenario: SimScenario }>;

/** The scenario of one seed. */
export function scenarioOf(source: ScenarioSource, seed: number): SimScenario {
  return source.kind === 'drawn' ? drawScenario(seed, source.options) : { ...source.scenario, seed };
}
