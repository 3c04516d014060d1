import { nodeNames } from '#quorums';
import type { SimFault, SimScenario } from '../scenario/index.ts';
import type { ScenarioTrials } from './trials.ts';

/**
 * Postpones healing until after the violation. Faults then end at the old healing time. If that is not enough, every node also uses
 * its timeouts from that time on; later steps remove this from nodes that do not need it. The messages up to the violation can then
 * be played to a real cluster.
 */
export async function beforeHealing(trials: ScenarioTrials): Promise<boolean> {
  const { best, violation } = trials;
  const { roundsBy, healAtMs, system } = best;
  if (roundsBy !== 'request' || violation.atMs < healAtMs) return false;
  const faults = best.faults.filter(({ atMs }) => atMs < healAtMs).map((fault) => endedBy(fault, healAtMs));
  const letGo = nodeNames(system).map((node): SimFault => ({ atMs: healAtMs, kind: 'let-go', node }));
  const later: SimScenario = { ...best, faults, healAtMs: Math.ceil((violation.atMs + 1) / 100) * 100 };
  return (
    (await trials.accepts(later, 'unhealed')) || trials.accepts({ ...later, faults: [...faults, ...letGo] }, 'unhealed')
  );
}

function endedBy(fault: SimFault, endMs: number): SimFault {
  return 'forMs' in fault ? { ...fault, forMs: Math.min(fault.forMs, endMs - fault.atMs) } : fault;
}
