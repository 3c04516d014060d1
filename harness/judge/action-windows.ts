import type { WindowFault } from '#interfaces';
import { changesMembers } from '#nemesis';
import type { RunFacts, WindowFacts } from './run-facts.ts';

/** The operator actions, changes of members and upgrades in the fault of a window; nothing for other windows. */
export function actionFacts(fault: WindowFault | null): Pick<WindowFacts, 'actions'> {
  const parts = fault === null ? [] : fault.kind === 'overlap' ? fault.faults : [fault];
  const actions = parts.flatMap((part) => {
    if (part.kind === 'action') return [part.name];
    return changesMembers(part) || part.kind === 'upgrade' ? [part.kind] : [];
  });
  return actions.length === 0 ? {} : { actions };
}

/** Whether a window does not count, because its action was refused or got no answer. */
export function isRefusedAction({ outcome, actions }: WindowFacts): boolean {
  return outcome === 'idle' && actions !== undefined;
}

/** A sentence for each action that was tried and never succeeded, with the last reason. */
export function failedActions({ windows }: Pick<RunFacts, 'windows'>): readonly string[] {
  const done = new Set(windows.flatMap(({ outcome, actions = [] }) => (outcome === 'effective' ? actions : [])));
  const refused = windows.filter((window) => window.kind === 'action' && isRefusedAction(window));
  const reasons = new Map(refused.flatMap(({ actions = [], evidence }) => actions.map((name) => [name, evidence])));
  return [...reasons]
    .filter(([name]) => !done.has(name))
    .map(([name, evidence]) => `the action ${name} never succeeded, so it was not tested (${evidence})`);
}
