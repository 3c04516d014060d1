import { setInvariants } from '#foundation';
import { runScenario, type ScenarioOptions, type SimOutcome, type SimScenario } from '../scenario/index.ts';

/**
 * Runs a scenario in the same way for `hunt`, `replay` and `shrink`. For a broken protocol the assertions in the nodes
 * are off, so that oracles have to find the violation.
 */
export function simulate(scenario: SimScenario, options: ScenarioOptions = {}): SimOutcome {
  setInvariants(scenario.mutant === null);
  try {
    return runScenario(scenario, options);
  } finally {
    setInvariants(true);
  }
}
