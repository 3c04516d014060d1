/** Counts what each rule of the policy has cost, and which findings it has led to. `npm run bench -- yield` sums this over many hunts. */
import { familiesOfPair, sortOfFamily } from '#nemesis';
import type { HuntedPlan } from '../runs/hunt-runs.ts';
import type { FindingGroup } from './findings.ts';

/**
 * `rule`: a sort of run, or an episode. `cost`: in system calls. `needed`: the findings whose explanation has a step of it. `last`: the other
 * findings whose first sign came during it, which is weaker evidence.
 */
export type RuleYield = Readonly<{ rule: string } & Record<'tries' | 'cost' | 'needed' | 'last', number>>;

export class RuleYields {
  readonly #spent = new Map<string, Pick<RuleYield, 'tries' | 'cost'>>();

  /** The episodes share the cost of their run by their length. */
  add({ one, cost, performed }: HuntedPlan): void {
    const episodes = performed?.episodes ?? [];
    const wholeNs = Math.max(1, (episodes.at(-1)?.endNs ?? 0) - (episodes[0]?.startNs ?? 0));
    const parts = episodes.map(({ name, startNs, endNs }) => [ruleOf(name), (endNs - startNs) / wholeNs] as const);
    for (const [rule, share] of [[`run: ${one.sort}`, 1] as const, ...parts]) {
      const before = this.#spent.get(rule) ?? { tries: 0, cost: 0 };
      this.#spent.set(rule, { tries: before.tries + 1, cost: before.cost + Math.round(share * (cost?.whole ?? 0)) });
    }
  }

  with(findings: readonly FindingGroup[]): readonly RuleYield[] {
    const credits = findings.map(({ first, violation, explanations }) => {
      const needed = explanations.flatMap(({ episodes }) => episodes);
      const last = first.performed?.episodes.findLast(({ startNs }) => startNs / 1e6 <= (violation.atMs ?? -1));
      const names = explanations.length > 0 ? needed : last === undefined ? [] : [last.name];
      return { isProved: explanations.length > 0, rules: [`run: ${first.one.sort}`, ...names.map(ruleOf)] };
    });
    return [...this.#spent].map(([rule, spent]) => {
      const own = credits.filter(({ rules }) => rules.includes(rule));
      const needed = own.filter(({ isProved }) => isProved).length;
      return { rule, ...spent, needed, last: own.length - needed };
    });
  }
}

/** Systems have different actions, so a pair counts by the sorts of its two families. */
function ruleOf(episode: string): string {
  return `fault sequence: ${familiesOfPair(episode)?.map(sortOfFamily).join('>') ?? episode.split(':')[0]}`;
}
