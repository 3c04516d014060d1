/** The plans with which a hunt compares the costs of two builds. Each repeats one fault, and leaves the cluster time to recover from it. */

import { durationMs, UsageError } from '#foundation';
import type { RunPlan } from '#harness/plan';
import { printFault } from '#nemesis';
import { type Combinations, choicesOf } from '../draws/combinations.ts';
import type { Combination } from '../runs/combination.ts';

export type CostPlan = Readonly<{ one: Combination; plan: RunPlan }>;

const repetitions = 4;
/** A fault takes half of its interval. The long ones outlast a timeout of ten seconds, and let a node fall behind. Operations only add noise. */
const loads = { short: { intervalMs: 8000, rate: '4' }, long: { intervalMs: 24_000, rate: '8' } } as const;

type Load = (typeof loads)[keyof typeof loads];

/** The first turns cut a node off and kill one. Null: the system has to survive no fault. */
export function costPlan(combinations: Combinations, turn: number, seed: number): CostPlan | null {
  const { fixed, roles, givenFaults } = combinations;
  const drawn = combinations.draw(seed);
  const plansOf = (load: Load, ...choices: readonly string[]): readonly CostPlan[] => {
    const isGiven = fixed.nemesisInterval !== undefined && fixed.when === undefined;
    const intervalMs = isGiven
      ? durationMs('--nemesis-interval', fixed.nemesisInterval ?? '', { bare: 'seconds' })
      : load.intervalMs;
    const timeLimit = `${repetitions * (givenFaults?.length ?? 1) * intervalMs}ms`;
    const options = { nemesisInterval: `${intervalMs}ms`, timeLimit, rate: fixed.rate ?? load.rate };
    for (const nemesis of choices)
      try {
        const plan = combinations.calmPlan(drawn, { ...options, nemesis });
        const faults = [...new Set(nemesis.split(',').map((entry) => entry.split(/[:@]/)[0] ?? ''))].map((name) => ({
          name,
        }));
        return [
          {
            one: { ...drawn, faults, intervalMs, sort: 'costs', isAdded: true },
            plan: { ...plan, hasImpatientClients: false, isEdited: true },
          },
        ];
      } catch (error) {
        // A system may lack a leader, and a role may be spared a fault.
        if (!(error instanceof UsageError)) throw error;
      }
    return [];
  };
  if (fixed.nemesis !== undefined)
    return givenFaults?.length ? (plansOf(turn % 2 === 0 ? loads.short : loads.long, fixed.nemesis)[0] ?? null) : null;

  const offered = combinations.faults(drawn).flatMap(choicesOf).map(printFault);
  // The same node gets each kill, so the others run all the time.
  const victims = roles.flatMap(({ nodes }) => nodes.slice(-1)).toReversed();
  const onLeader = (fault: string): readonly string[] => ['leader', ...victims].map((target) => `${fault}@${target}`);
  const usual = [onLeader('partition:isolate'), ...victims.map((node) => [`kill@${node}`]), onLeader('pause')].filter(
    ([first = '']) =>
      offered.some((name) => first.startsWith(`${name}@`) || (name === 'partition' && first.startsWith(`${name}:`))),
  );
  const others = offered.filter((name) => !/^(partition|kill|pause|quorum)\b/.test(name)).map((name) => [name]);
  const all = [
    ...usual.map((choices) => () => plansOf(loads.short, ...choices)),
    ...usual.map((choices) => () => plansOf(loads.long, ...choices)),
    ...others.map((choices) => () => plansOf(loads.short, ...choices)),
  ];
  return all[turn % all.length]?.()[0] ?? null;
}
