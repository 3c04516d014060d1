import { inject } from 'vitest';
import { invariant } from '#foundation';

/** Whether this machine lacks a need of `needs.ts`. It is for tests that can take their other steps without it; all others use tags. */
export function lacks(need: string): boolean {
  const isMissing = inject('isMissing')[need];
  invariant(isMissing !== undefined, 'needs.ts lists every need', { need });
  return isMissing;
}
