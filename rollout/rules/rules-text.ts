import { limit, type WantedProof } from '#harness/judge';
import { traitsOf } from '#harness/plan';
import { type RuleCount, scenesOfRule } from './staged-rules.ts';

/** A longer list would lose its reason on a screen. The page has a row for each rule. */
const namedMax = 8;

/** For example `Scenes have tested 27 of the 28 rules of Paxos that apply.`. */
export function testedRulesSentence(rules: readonly RuleCount[]): string {
  const applying = rules.filter(({ applies }) => applies);
  return `Message schedules have tested ${applying.filter(({ notTested }) => notTested === null).length} of the ${applying.length} rules of Paxos that apply.`;
}

/** The rules that apply and had no scene or only a few, as entries of an account. */
export function limitsOfRules(rules: readonly RuleCount[]): readonly WantedProof[] {
  const applying = rules.filter(({ applies }) => applies);
  const named = (own: readonly RuleCount[]): string =>
    own.length > namedMax
      ? `${own.length} rules of Paxos`
      : `the ${own.length === 1 ? 'rule' : 'rules'} ${own.map(({ id }) => id).join(', ')}`;
  const byReason = Map.groupBy(applying, ({ notTested }) => notTested);
  const thin = (byReason.get(null) ?? []).filter(
    ({ scenes }) => Object.values(scenes).reduce((sum, one) => sum + one, 0) < scenesOfRule,
  );
  return [
    ...[...byReason].flatMap(([why, own]) => (why === null ? [] : limit(named(own), why))),
    ...(thin.length === 0 ? [] : [limit(`${named(thin)} in depth`, `fewer than ${scenesOfRule} message schedules`)]),
  ];
}

/** For example `3 as processes, 40 in the simulator`. */
export function stagedText({ scenes }: RuleCount): string {
  return Object.entries(scenes)
    .map(([environment, count]) => `${count} ${traitsOf(environment).where}`)
    .join(', ');
}
