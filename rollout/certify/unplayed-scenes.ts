import { missingSupervision } from '#harness/cluster';
import type { Control } from './certificate.ts';

/** Why nodes that play no scenes themselves get none in the simulator either, with the remedy. */
export function whyUnsimulated(): string {
  return missingSupervision() === null
    ? 'they need --environment sim'
    : 'this machine cannot simulate, and "ballotproof doctor" says why';
}

/** What a certificate without scenes has left out, as sentences. Pure. */
export function unplayedScenesText(why: string, controls: readonly Control[]): string {
  const untried = controls.flatMap(({ what, seeds }) => (seeds === 0 ? what : []));
  const ofControls = untried.length === 0 ? '' : ` These controls did not run at all: ${untried.join(', ')}.`;
  return `No drawn scenes were played, in the tests or in the controls: ${why}.${ofControls}`;
}
