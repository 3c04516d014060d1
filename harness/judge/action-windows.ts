import type { WindowFault } from '#interfaces';
import type { RunFacts, WindowFacts } from './run-facts.ts';

/** The operator actions in the fault of a window; nothing for other windows. */
export function actionFacts(fault: WindowFault | null): Pick<WindowFacts, 'actions'> {
  const parts = fault === null ? [] : fault.kind === 'overlap' ? fault.faults : [fault];
  const actions = parts.flatMap((part) => (part.kind === 'action' ? [part.name] : []));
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
