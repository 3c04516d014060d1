/** The plans of the runs with which a hunt with a baseline begins. */

import { firstRequests } from '#harness/judge';
import type { RunPlan } from '#harness/plan';
import { withSteps } from '#nemesis';
import type { Combinations } from '../draws/combinations.ts';
import type { Combination } from '../runs/combination.ts';

/** About 500 operations, so that a small pool or buffer runs out. */
const calm = { timeLimit: '4s', rate: '100' } as const;
/** Clients write for `afterMs` first, so that a store with small limits has a snapshot too. */
const restart = { afterMs: 2000, window: '2s', rate: '60' } as const;
/** So many draws are searched for settings with which the nodes have to survive a kill. */
const drawsMax = 12;

/** The workload and the settings of all these runs. They do not depend on the seed of the hunt. */
export function openingChoice(combinations: Combinations): Combination {
  const first = combinations.draw(0);
  const hasKills = (one: Combination): boolean => combinations.faults(one).some(({ name }) => name === 'kill');
  let one = first;
  for (let seed = 1; seed < drawsMax && combinations.keepsData && !hasKills(one); seed++) one = combinations.draw(seed);
  return { ...(hasKills(one) ? one : first), faults: [], sort: 'opening', tracesEffects: combinations.canCompare };
}

/** The first run of the baseline. If its first requests fail, it cannot serve as one, and so that is no violation. @throws UsageError */
export function openingCalmPlan(combinations: Combinations): RunPlan {
  const plan = combinations.calmPlan(openingChoice(combinations), combinations.keepsLoad ? {} : calm);
  // A client that gives up early would turn a slower build into errors.
  return { ...plan, hasImpatientClients: false, calm: { excused: [firstRequests] }, isEdited: true };
}

/** All nodes end at once, and start again. @throws UsageError */
export function restartPlan(combinations: Combinations, fault: 'kill' | 'stop'): RunPlan {
  const { afterMs, window, rate } = restart;
  const options = { nemesis: `${fault}@all`, timeLimit: window, nemesisInterval: window, rate };
  const plan = combinations.calmPlan(openingChoice(combinations), options);
  const steps = plan.schedule.steps.map((step) => ({ ...step, atMs: step.atMs + afterMs }));
  return { ...withSteps(plan, steps), timeLimitMs: plan.timeLimitMs + afterMs, isEdited: true };
}

/** The nodes begin as `firstBuild`, and an upgrade takes the place of the restart in `plan`. */
export function upgradePlan(plan: RunPlan, firstBuild: NonNullable<RunPlan['firstBuild']>): RunPlan {
  const fault = { kind: 'upgrade', variant: 'keep', nodes: plan.nodes } as const;
  const steps = plan.schedule.steps.map((step) => ({ ...step, plan: { on: 'nodes', target: null, fault } as const }));
  const upgrades = { nemesis: 'upgrade', faultKinds: ['upgrade'], declaredFaults: ['upgrade'] } as const;
  return { ...withSteps(plan, steps), firstBuild, ...upgrades };
}
