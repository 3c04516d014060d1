import { traitsOf } from '#harness/plan';
import { type RuleCount, scenesOfRule } from './staged-rules.ts';

/** For example `Scenes have tested 27 of the 28 rules of Paxos that apply.`. */
export function testedRulesSentence(rules: readonly RuleCount[]): string {
  const applying = rules.filter(({ applies }) => applies);
  return `Scenes have tested ${applying.filter(({ notTested }) => notTested === null).length} of the ${applying.length} rules of Paxos that apply.`;
}

/** Names the rules that apply, and were not tested or only thinly. */
export function weakRulesSentences(rules: readonly RuleCount[]): readonly string[] {
  const untested = Map.groupBy(
    rules.filter(({ applies, notTested }) => applies && notTested !== null),
    ({ notTested }) => notTested,
  );
  const reasons = Array.from(untested, ([why, own]) => `${own.map(({ id }) => id).join(', ')} (${why})`);
  const thin = rules.flatMap(({ id, scenes }) => {
    const count = Object.values(scenes).reduce((sum, one) => sum + one, 0);
    return count > 0 && count < scenesOfRule ? `${id} (${count})` : [];
  });
  const sentences = [
    ...(reasons.length > 0 ? [`Rules not tested: ${reasons.join('; ')}.`] : []),
    ...(thin.length > 0 ? [`Rules with fewer than ${scenesOfRule} scenes: ${thin.join(', ')}.`] : []),
  ];
  return sentences.length > 0 ? sentences : [`Each rule that applies had at least ${scenesOfRule} scenes.`];
}

/** For example `3 as processes, 40 in the simulator`. */
export function stagedText({ scenes }: RuleCount): string {
  return Object.entries(scenes)
    .map(([environment, count]) => `${count} ${traitsOf(environment).where}`)
    .join(', ');
}
