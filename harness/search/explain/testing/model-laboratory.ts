/** A laboratory without a simulator. A rule of the test says which plans fail. */
import { preparePaxosRun } from '#cluster-node/system';
import type { RunPlan } from '#harness/plan';
import { runFiles } from '#harness/stored';
import type { Fault } from '#interfaces';
import { type FaultStep, scheduleOf, stepsBeforeCut } from '#nemesis';
import type { BegunStep } from '../begun-steps.ts';
import type { Experiment, Experimenter } from '../experimenter.ts';

const violation = {
  kind: 'lost',
  family: 'data',
  sentence: 'a write is lost',
  check: '',
  place: null,
  atMs: null,
} as const;

/** Each experiment costs 1, and no node renames a file. `plans` has those that were made. */
export function modelLaboratory(
  outcomeOf: (plan: RunPlan) => Experiment['outcome'],
  budget = 100,
): Experimenter & Readonly<{ plans: readonly RunPlan[] }> {
  const plans: RunPlan[] = [];
  return {
    plans,
    left: () => budget - plans.length,
    repeats: async () => true,
    run: async (plan) => {
      plans.push(plan);
      const waits = new Map(
        plan.schedule.steps.flatMap(({ cue }, index) =>
          cue === undefined ? [] : [[index, { on: cue.on, node: cue.on === 'rename' ? null : 'n1', waitedMs: 70 }]],
        ),
      );
      return {
        plan,
        cost: 1,
        steps: [],
        waits,
        files: runFiles(`run-${plans.length}`),
        violation,
        outcome: outcomeOf(plan),
      };
    },
  };
}

/** A dense plan with one fault a second. Each list is an episode. */
export function densePlan(...episodes: readonly (readonly Fault[])[]): RunPlan {
  const steps = episodes.flatMap((faults) =>
    faults.map((fault, at) => ({ plan: { on: 'nodes', target: null, fault } as const, isOpening: at === 0 })),
  );
  const schedule = steps.map((step, at): FaultStep => ({ ...step, atMs: 1000 * (at + 1), healAfterMs: 500 }));
  return { ...preparePaxosRun('register', { seed: '1', nodes: '3' }), schedule: scheduleOf(schedule, { when: 'any' }) };
}

/** The steps of a run in which everything went as planned. */
export function stepsOf(plan: RunPlan): readonly BegunStep[] {
  return faultsOf(plan).map((fault, index): BegunStep => {
    const effectMs = 1000 * (index + 1);
    const window = { injectedNs: effectMs * 1e6, endNs: (effectMs + 500) * 1e6, outcome: 'effective' };
    return { index, fault, window: window as BegunStep['window'], anchor: null, leader: null, isIdle: false, effectMs };
  });
}

/** The faults that a run of the plan would inject. */
export function faultsOf({ schedule }: RunPlan): readonly Fault[] {
  return stepsBeforeCut(schedule.steps).flatMap(({ plan, isMuted }) =>
    isMuted !== true && plan.on === 'nodes' ? plan.fault : [],
  );
}

export function on(kind: 'kill' | 'pause' | 'stop' | 'power', ...nodes: readonly string[]): Fault {
  return { kind, nodes };
}
