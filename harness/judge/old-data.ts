import type { RunFacts } from './run-facts.ts';
import { isEffective } from './window-outcomes.ts';

/** Keeps a reader from taking the failure for a bug. */
export const oldDataNote = 'The fault "quorum:old-data" breaks even a correct system, so a lost write is expected.';

/** Whether `quorum:old-data` has taken effect. It loses a write on purpose. */
export function hasOldData({ windows }: Pick<RunFacts, 'windows'>): boolean {
  return windows.some((window) => window.text === 'quorum old-data' && isEffective(window));
}
