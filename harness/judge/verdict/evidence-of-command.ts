import type { SingleSpec } from '#nemesis';
import { proofOfAnyFault, proofsOfAsked } from './asked-faults.ts';
import { type EvidenceSources, evidenceOfRun } from './evidence-of-run.ts';
import type { CommandEvidence } from './verdict-of.ts';

/** What one `run` of a night has to show, and has shown. `asked`: the faults of its `--nemesis`. Pure. */
export function evidenceOfCommand(run: EvidenceSources, asked: readonly SingleSpec[]): CommandEvidence {
  const { faultKinds, waives = [] } = run.judgement.facts;
  const demandsEffects = faultKinds.length > 0 && !waives.includes('effects') && !waives.includes('busy-links');
  const wanted = [...proofsOfAsked(asked, 'no run that passed had it'), proofOfAnyFault];
  return { wanted: demandsEffects ? wanted : [], evidence: evidenceOfRun(run) };
}
