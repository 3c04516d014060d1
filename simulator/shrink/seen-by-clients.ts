import { simulate } from '../hunt/simulate.ts';
import type { SimJudge, SimScenario } from '../scenario/index.ts';

const judgesOfClients: readonly (SimJudge | undefined)[] = ['linearizability', 'transactions'];

/**
 * The scenario checked only by client histories, if they show a violation with its own seed or one of the next seeds. null:
 * they show none.
 */
export function seenByClients(scenario: SimScenario, isOver: () => boolean): SimScenario | null {
  for (let seed = scenario.seed; !isOver(); seed += 1) {
    const candidate: SimScenario = { ...scenario, seed, judgedBy: 'clients' };
    if (judgesOfClients.includes(simulate(candidate).violation?.judge)) return candidate;
  }
  return null;
}
