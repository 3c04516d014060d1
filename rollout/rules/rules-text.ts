import { traitsOf } from '#harness/plan';
import type { RuleCount } from './staged-rules.ts';

/** The rules for the terminal, one in each line. */
export function rulesLines(rules: readonly RuleCount[]): readonly string[] {
  if (rules.length === 0) return [];
  const width = Math.max(...rules.map(({ words }) => words.length));
  const result = (rule: RuleCount): string =>
    rule.notTested === null ? stagedText(rule) : `not tested: ${rule.notTested}`;
  return [rulesSentence(rules), ...rules.map((rule) => `  ${rule.words.padEnd(width)}  ${result(rule)}`)];
}

export function rulesSentence(rules: readonly RuleCount[]): string {
  return `Scenes have tested ${rules.filter(({ notTested }) => notTested === null).length} of the ${rules.length} rules of Paxos.`;
}

/** For example `3 as processes, 40 in the simulator`. */
export function stagedText({ scenes }: RuleCount): string {
  return Object.entries(scenes)
    .map(([environment, count]) => `${count} ${traitsOf(environment).where}`)
    .join(', ');
}
