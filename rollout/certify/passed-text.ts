import { isProcedure } from '#definitions';
import { testedRulesSentence } from '../rules/rules-text.ts';
import type { Certificate } from './certificate.ts';
import { needsItsSteps } from './way-of-change.ts';

type Passed = Pick<Certificate, 'controls' | 'paths' | 'rules'> &
  Partial<Pick<Certificate, 'change' | 'performedChange' | 'isChangePerformed'>>;

/** What the tests have shown, if they found nothing wrong. If the change is safe only in its steps, it begins with those. Pure. */
export function passedTextOf(certificate: Passed, nodesWords: string): string {
  const { controls, paths, rules, change = null } = certificate;
  const convicted = new Intl.ListFormat('en-GB').format(controls.map(({ what }) => what));
  const hidden = paths.find(({ isHidden }) => isHidden === true);
  const seen =
    hidden === undefined
      ? `${nodesWords} behaved like these quorums, and the tests found nothing wrong`
      : `the tests found nothing wrong, but the ${hidden.path} was not measured: ${hidden.sentence}`;
  const found = `${seen}. ${testedRulesSentence(rules)} On the same code the tests convicted ${convicted}`;
  const afterSteps = (steps: string): string => `${steps}. ${found.charAt(0).toUpperCase()}${found.slice(1)}`;
  if (change !== null && needsItsSteps(change))
    return afterSteps(
      `only in ${change.steps.length} steps, because ${change.method === 'members' ? 'changing these members at once' : 'a single rolling restart'} can lose writes`,
    );
  if (!isProcedure(change?.method ?? '') || certificate.performedChange === undefined) return found;
  const performed = certificate.isChangePerformed === true ? 'performed under faults' : 'not performed';
  return afterSteps(`in these steps, which we have ${performed}`);
}
