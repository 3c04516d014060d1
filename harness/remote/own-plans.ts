/** A worker says which run it has made. This machine plans that run again from its own options, and never runs the worker's plan. */
import { isDeepStrictEqual } from 'node:util';
import * as z from 'zod/mini';
import { isObject, orElse } from '#foundation';
import { usualEnvironment } from '../plan/environment-traits.ts';
import { runOptions } from '../plan/run-options.ts';
import type { RunPlan } from '../plan/run-plan.ts';
import type { PlannedTest, TestedSystem } from '../plan/tested-system.ts';
import { type Combination, Combinations, type FixedOptions } from '../search/combinations.ts';

/** The run that a command makes with the seed and the draws in a worker's plan. It may throw if there is none. */
export type Planner = (asked: RunPlan) => Promise<PlannedTest | undefined>;

const number = z.optional(z.string().check(z.regex(/^(?:\d+(?:\.\d+)?n?|max)$/)));
const drawnNumbers = {
  nemesisInterval: number,
  timeLimit: number,
  rate: number,
  concurrency: number,
  opTimeout: number,
  linkDelay: number,
};
const combination = z.object({
  workload: z.string(),
  set: z.array(z.string()),
  faults: z.array(z.string()),
  intervalS: z.number(),
  isBusy: z.optional(z.boolean()),
  dense: z.optional(
    z.strictObject({
      ...drawnNumbers,
      nodes: number,
      when: z.optional(z.literal('any')),
      episodes: z.optional(z.string()),
    }),
  ),
  options: z.optional(z.strictObject(drawnNumbers)),
  seed: z.int(),
});

/** The run of one of the `planners` that has exactly the plan `asked`; null: none has. */
export async function ownRun(planners: readonly Planner[], asked: RunPlan): Promise<PlannedTest | null> {
  for (const planner of planners) {
    const test = await planner(asked).catch(() => undefined);
    if (test !== undefined && isDeepStrictEqual(JSON.parse(JSON.stringify(test.plan)), asked)) return test;
  }
  return null;
}

/** Plans the runs of a simulated hunt. */
export class HuntPlans {
  readonly #system: TestedSystem;
  readonly #fixed: FixedOptions;
  readonly #combinations: Combinations;

  constructor(system: TestedSystem, fixed: FixedOptions) {
    this.#system = system;
    this.#fixed = fixed;
    // With a check, it also offers crashes.
    this.#combinations = new Combinations(system, { environment: usualEnvironment(system), ...fixed }, null, () => {});
  }

  /** Null: the hunt cannot draw this `Combination`. */
  of(asked: unknown): RunPlan | null {
    const one = combination.safeParse(asked).data as Combination | undefined;
    return orElse(() => (one !== undefined && this.#canDraw(one) ? this.#combinations.plan(one) : null), null);
  }

  readonly planner: Planner = async (asked) => {
    const plan = this.of(this.#drawsIn(asked));
    return plan === null ? undefined : this.#system.open(plan);
  };

  #canDraw(one: Combination): boolean {
    const { workloads, settings } = this.#combinations;
    const { workload, set, faults, dense } = one;
    const hasOwnSettings = set.length === settings.length && set.every((value, at) => settings[at]?.includes(value));
    if (!workloads.includes(workload) || !hasOwnSettings) return false;
    const entries = this.#combinations.faults(one).flatMap(({ whole, variants }) => [whole, ...variants]);
    const isOffered = (entry: string): boolean =>
      entries.includes(entry) || (entry === 'crash+power' && entries.includes('power'));
    return (
      faults.every((entry) => isOffered(entry) || isOffered(entry.replace(/@leader$/, ''))) &&
      (dense?.nodes === undefined || this.#sizes.includes(Number(dense.nodes)))
    );
  }

  #drawsIn(plan: RunPlan): unknown {
    const { workload, nemesis, nodes, seed } = plan;
    const system: unknown = Reflect.get(plan, 'system');
    const set = Object.entries(isObject(system) && isObject(system['set']) ? system['set'] : {}).map((pair) =>
      pair.join('='),
    );
    const options = Object.entries(runOptions)
      .filter(
        ([name]) =>
          (name === 'when' || name === 'episodes' || name in drawnNumbers) &&
          Reflect.get(this.#fixed, name) === undefined,
      )
      .map(([name, { print }]) => [name, print(plan)?.toString()]);
    return {
      workload,
      set: this.#combinations.settings.map((values) => values.find((value) => set.includes(value))),
      faults: this.#fixed.nemesis !== undefined || nemesis === 'none' ? [] : nemesis.split(','),
      intervalS: 10,
      dense: {
        ...Object.fromEntries(options.filter(([, value]) => value !== undefined)),
        ...(this.#sizes.includes(nodes.length) && { nodes: String(nodes.length) }),
      },
      seed,
    };
  }

  get #sizes(): readonly number[] {
    return this.#fixed.nodes === undefined && this.#fixed.quorums === undefined ? (this.#system.hunt?.nodes ?? []) : [];
  }
}
