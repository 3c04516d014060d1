import { owedFaults, unaskedOf } from '../account/account-of-run.ts';
import { evidenceOfPromises } from '../account/evidence-of-promises.ts';
import { proofOfAnyFault } from './asked-faults.ts';
import { together } from './evidence.ts';
import { type EvidenceSources, evidenceOfRun } from './evidence-of-run.ts';
import { workloadSubject } from './subjects.ts';
import type { CommandEvidence } from './verdict-of.ts';

/** What one `run` of a night has to show, and has shown. Pure. */
export function evidenceOfCommand(run: EvidenceSources): CommandEvidence {
  const { plan, facts } = run.judgement;
  const { faultKinds, waives = [], promises } = facts;
  const demandsEffects = faultKinds.length > 0 && !waives.includes('effects') && !waives.includes('busy-links');
  const lack = { why: 'no run that passed had it', reasonId: 'untried' } as const;
  const wanted = [...owedFaults(run.judgement).map((proof) => ({ ...proof, ...lack })), proofOfAnyFault];
  const ofRun = evidenceOfRun({ ...run, alsoShown: plan.workload.split(',').map(workloadSubject) });
  return {
    wanted: [...unaskedOf(run.judgement), ...(demandsEffects ? wanted : [])],
    evidence: together([ofRun, evidenceOfPromises(promises, ofRun.runs.passed > 0)]),
  };
}
