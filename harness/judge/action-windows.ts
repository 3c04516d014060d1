import type { WindowFault } from '#interfaces';
import { faultName, isDeclared } from '#nemesis';
import { partsOfWindow } from './fault-windows.ts';
import { faultSubject, type Shortfall } from './proofs.ts';
import type { RunFacts, WindowFacts } from './run-facts.ts';

/** The operator actions, changes of members and upgrades in the fault of a window; nothing for other windows. */
export function actionFacts(fault: WindowFault | null): Pick<WindowFacts, 'actions'> {
  const actions = partsOfWindow({ fault })
    .filter(({ kind }) => isDeclared(kind) && kind !== 'own')
    .map(faultName);
  return actions.length === 0 ? {} : { actions };
}

/** Whether a window does not count, because its action was refused or got no answer. */
export function isRefusedAction({ outcome, actions }: WindowFacts): boolean {
  return outcome === 'idle' && actions !== undefined;
}

/** Each declared fault of the plan that never took effect, with the last reason. */
export function unprovedActions({
  windows,
  declaredFaults,
}: Pick<RunFacts, 'windows' | 'declaredFaults'>): readonly Shortfall[] {
  return declaredFaults.flatMap((name) => {
    const tries = windows.filter(({ names }) => names.includes(name));
    if (tries.some(({ outcome }) => outcome === 'effective')) return [];
    const last = tries.at(-1);
    const sentence =
      last === undefined
        ? `the run ended before it tried ${name}; raise --time-limit`
        : `the ${last.actions === undefined ? 'fault' : 'action'} ${name} never succeeded, so it was not tested (${last.evidence})`;
    return { sentence, subject: faultSubject(name), ...(last === undefined && { reasonId: 'untriedAction' as const }) };
  });
}
