import { simulate } from '../hunt/simulate.ts';
import type { SimJudge, SimScenario } from '../scenario/index.ts';

const judgesOfClients: readonly (SimJudge | undefined)[] = ['linearizability', 'transactions'];

/**
 * Returns a version of the scenario that is checked only by client histories, with its own seed or one of the next seeds. null: the
 * histories show no violation with any of them.
 */
export function seenByClients(scenario: SimScenario, isOver: () => boolean): SimScenario | null {
  for (let seed = scenario.seed; !isOver(); seed += 1) {
    const candidate: SimScenario = { ...scenario, seed, judgedBy: 'clients' };
    if (judgesOfClients.includes(simulate(candidate).violation?.judge)) return candidate;
  }
  return null;
}
