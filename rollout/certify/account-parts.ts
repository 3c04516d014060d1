/** The account of a certificate, as its screen and its page show it. */

import type { AnswerPart } from '#foundation';
import { type Account, keptPromises, notTestedPart, promiseItems, promisesText, untestedOf } from '#harness/judge';
import { faultKindOf } from './summed-runs.ts';

type LabelledPart = AnswerPart & Readonly<{ label: string }>;

/** `reason`: that of the answer, which is not repeated. Pure. */
export function accountParts(account: Account, reason: string): Readonly<Record<'tested' | 'untested', LabelledPart>> {
  const kept = keptPromises(account);
  const faults = account.tested.flatMap(({ subject }) => faultKindOf(subject) ?? []);
  const items = [
    ...(kept.length === 0 ? [] : [`${promisesText(account)}.`, ...promiseItems(kept)]),
    ...(faults.length === 0 ? [] : [`Faults that took effect in passing runs: ${faults.join(', ')}.`]),
  ];
  const untold = account.missing.filter(({ why }) => why === '' || !reason.includes(why));
  return { tested: { label: 'Tested', items }, untested: notTestedPart(untestedOf(untold)) };
}
