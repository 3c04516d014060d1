import type { RunPlan, SystemPlan } from '#harness/plan';
import { parseFaultSpecs, partsOf, type SingleSpec } from '#nemesis';
import type { WantedProof } from './evidence.ts';
import { anyFault, subjectOfEntry } from './subjects.ts';

/** The faults in a value of `--nemesis`. `plan` and `offer` have the names that its entries may use. @throws FaultPlanError */
export function askedFaults(
  nemesis: string,
  { nodes, roles, zones = {} }: Pick<RunPlan, 'nodes' | 'roles' | 'zones'>,
  { customFaults = {}, actions = {} }: Pick<SystemPlan<object>, 'customFaults' | 'actions'>,
): readonly SingleSpec[] {
  const names = {
    customFaults: Object.keys(customFaults),
    actions,
    roles,
    zones: Object.entries(zones).map(([name, own]) => ({ name, nodes: own })),
  };
  return parseFaultSpecs(nemesis, nodes, names).flatMap(partsOf);
}

/** The system has to survive each fault that the user has named. `why` says that no run had it. */
export function proofsOfAsked(faults: readonly SingleSpec[], why: string): readonly WantedProof[] {
  return faults.map((fault) => ({ subject: subjectOfEntry(fault), isRequired: true, why, reasonId: 'untried' }));
}

/** Every test of faults wants this. */
export const proofOfAnyFault: WantedProof = {
  subject: anyFault,
  isRequired: true,
  why: 'no fault took effect in a run that passed',
  reasonId: 'noEffectiveFault',
};
