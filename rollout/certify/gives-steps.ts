import { lostText } from '#quorums/report';
import type { Answer, Certificate } from './certificate.ts';
import { changeObjection } from './change-over.ts';
import { failuresIn } from './failures.ts';

/** Whether the answer shows how to make the change. After DO NOT, it does so only if the steps remove the only objection. Pure. */
export function givesSteps(
  { change, trials, zones }: Pick<Certificate, 'change' | 'trials' | 'zones'>,
  { verdict }: Pick<Answer, 'verdict'>,
): boolean {
  if (change === null) return false;
  if (verdict !== 'invalid') return true;
  return changeObjection(change)?.verdict === 'invalid' && failuresIn(trials).length === 0 && lostText(zones) === null;
}
