/** The plans that may bring a stored failure back in the simulator, the likeliest first. */
import { isDeepStrictEqual } from 'node:util';
import { orElse } from '#foundation';
import { type PlannedTest, prepareRun, type RunPlan, type TestedSystem, withPortableHolds } from '#harness/plan';
import { givenOptions } from '#harness/report';
import {
  type FaultStep,
  hasSeveralRoles,
  isDeclared,
  kindsIn,
  namesIn,
  plannedWords,
  renamedStep,
  scheduleOf,
  withSteps,
} from '#nemesis';
import { followsAddedFault, withAddedSteps } from '../explain/added-steps.ts';
import type { BegunStep } from '../explain/begun-steps.ts';
import { freshPlan, lastEpisodes } from '../explain/fresh-plans.ts';
import { endingWith, withMuted, withWindows } from '../lab/edit-plan.ts';
import { laterSeed } from '../lab/later-seed.ts';
import type { RepeatableRun } from '../lab/repeatable-run.ts';
import { readShortPlan } from '../lab/short-plan.ts';
import { type NamedPlan, planBeforeShrinking, retestPlans } from '../retest/retest-plans.ts';
import { type Course, healedMs } from './course.ts';
import { victims } from './tie.ts';

export type LikelyPlan = NamedPlan &
  Readonly<{
    /** The number of its earlier runs. */
    turn: number;
    /** Whether it has only the faults that came closest to the violation. */
    isNarrow?: boolean;
    /** Whether its faults may hit the leader in one run and a follower in the next, while another plan keeps them to their targets. */
    mayStray?: boolean;
    /** Whether its faults are known to be the cause. */
    isExplained?: boolean;
  }>;

/** The explained steps are short and fail often, so they get this many runs before the other plans get any. */
const firstOfExplained = 4;
/** Operations are what makes a simulation dear. So a run has about this many, and twice as many in each later round, up to the stored rate. */
const firstOps = 600;
const drawnIntervals = 20;
const placeholder: Pick<FaultStep, 'plan' | 'isMuted'> = { plan: { on: 'leader', kind: 'pause' }, isMuted: true };

/** For a simulated run. Each plan has its own seed first, because a similar program often makes a similar run. */
export function plansOfSimulation({ files, plan }: RepeatableRun, count: number): readonly LikelyPlan[] {
  const short = readShortPlan(files, plan);
  const explained =
    short === null ? [] : [{ name: 'the explained steps', plan: withPortableHolds(short), isExplained: true }];
  const round = retestPlans(plan, planBeforeShrinking(files)).flatMap((named) => [named, ...explained]);
  const times = (length: number, plans: readonly NamedPlan[]) => Array.from({ length }, () => plans).flat();
  const order = [...times(firstOfExplained, explained), ...times(count, round)].slice(0, count);
  return order.map((named, at) => {
    const turn = order.slice(0, at).filter((earlier) => earlier === named).length;
    return { ...named, turn, ...(turn > 0 && { plan: { ...named.plan, seed: laterSeed(named.plan, at) } }) };
  });
}

/** For a run on real nodes, without end. `test`: its plan in the simulator. No plan has a fault that came only after the violation. */
export function* plansOfRealRun(test: PlannedTest, system: TestedSystem, course: Course): Generator<LikelyPlan> {
  const { plan } = test;
  const { steps, nearest } = course;
  const whole = untilViolation(plan, course);
  const untilNearest = steps.slice(0, steps.findLastIndex((step) => nearest.includes(step)) + 1);
  const aimed = aimedAsHit(plan, nearest);
  const canAim = nearest.some(
    ({ index }) => !isDeepStrictEqual(aimed.schedule.steps[index]?.plan, plan.schedule.steps[index]?.plan),
  );
  let count = 0;
  const seed = (): number => laterSeed(plan, count++);
  const repeated = (from: RunPlan, earlier: number): RunPlan =>
    freshPlan(from, lastEpisodes(from, untilNearest, earlier), seed()).plan;
  for (let turn = 0; ; turn++) {
    const likely = (name: string, one: RunPlan, isNarrow = false): LikelyPlan => ({
      name,
      turn,
      isNarrow,
      mayStray: canAim,
      plan: affordable(one, turn),
    });
    // The test of recovery may pause other nodes in a simulation, or not come so far.
    if (followsAddedFault(course)) {
      const added = course.added?.slice(-1) ?? [];
      const alone = withAddedSteps({ ...course, plan: withWindows(plan, []), steps: [], added });
      yield { ...likely('the fault that the run had added', { ...alone, seed: seed() }, true), mayStray: false };
    }
    yield likely('the stored faults', turn === 0 ? whole : { ...whole, seed: seed() }, steps.length === nearest.length);
    if (steps.length === 0 || plan.schedule.kind === 'scenes') continue;
    yield { ...likely('the faults just before the violation', repeated(aimed, 0), true), mayStray: false };
    yield likely('the same faults as they were planned', repeated(plan, 0), true);
    if (untilNearest.length > nearest.length)
      yield likely(
        'those faults after the earlier ones',
        repeated(turn % 2 === 0 ? aimedAsHit(plan, untilNearest) : plan, (turn % 3) + 1),
      );
    const drawn = orElse(() => drawnPlan(test, system, turn % 2 === 0 ? nearest : steps, seed()), null);
    if (drawn !== null) yield likely('new faults of the same kinds', drawn, turn % 2 === 0);
  }
}

/** A plan that repeats only these steps of a run on real nodes. Its operations are doubled `doublings` times. */
export function planOfRivals(
  plan: RunPlan,
  rivals: readonly BegunStep[],
  turn: number,
  doublings: number = 0,
): LikelyPlan {
  const aimed = aimedAsHit(plan, rivals);
  const fresh = freshPlan(aimed, lastEpisodes(aimed, rivals, rivals.length), laterSeed(plan, -1 - turn)).plan;
  return { name: 'only the other faults of that time', turn, plan: affordable(fresh, doublings) };
}

function affordable(plan: RunPlan, turn: number): RunPlan {
  const rateMax = Math.ceil((firstOps * 2 ** Math.min(turn, 4) * 1000) / faultsMs(plan));
  const ratePerSecond = Math.min(rateMax, plan.ratePerSecond === 'max' ? Infinity : plan.ratePerSecond);
  return { ...plan, ratePerSecond, endsAtViolation: true, isEdited: true };
}

/** About how long a plan runs. A dense one ends with its last step. */
function faultsMs({ schedule, timeLimitMs }: RunPlan): number {
  const live = schedule.steps.filter(({ isMuted }) => isMuted !== true);
  if (schedule.kind !== 'dense' || live.length === 0) return timeLimitMs;
  return Math.min(
    timeLimitMs,
    live.reduce((sum, step) => sum + step.healAfterMs, live.at(-1)?.atMs ?? 0),
  );
}

function untilViolation(plan: RunPlan, { steps, violation }: Course): RunPlan {
  const last = Math.max(-1, ...steps.map(({ index }) => index));
  if (plan.schedule.kind === 'dense' && last >= 0)
    return endingWith(
      withMuted(plan, (index) => index > last),
      last,
    );
  const nextMs = plan.schedule.steps[last + 1]?.atMs ?? plan.timeLimitMs;
  const timeLimitMs = Math.min(
    plan.timeLimitMs,
    Math.ceil(Math.max(nextMs, violation.atMs ?? 0, plan.nemesisIntervalMs)),
  );
  return { ...withWindows(plan, plan.schedule.steps.slice(0, last + 1)), timeLimitMs };
}

/**
 * The plan in which each step hits the leader or a follower, as it happened to do. Another node leads in the next run, and only a dense step
 * can be aimed like that. If the leaders are not known, the steps keep to their nodes.
 */
function aimedAsHit(plan: RunPlan, begun: readonly BegunStep[]): RunPlan {
  const { schedule, nodes, nemesisIntervalMs } = plan;
  const [first = ''] = nodes;
  const canBeDense = begun.every(({ fault }) => fault.kind !== 'overlap' && fault.kind !== 'quorum');
  const isAimed = canBeDense && !hasSeveralRoles(plan) && begun.some(({ leader }) => leader !== null);
  const steps = schedule.steps.map((step, index): FaultStep => {
    const { fault, leader = null } = begun.find((one) => one.index === index) ?? {};
    if (fault === undefined || fault.kind === 'overlap' || fault.kind === 'quorum' || step.aim !== undefined)
      return step;
    if (step.plan.on !== 'nodes' || schedule.steps[index + 1]?.aim === 'same') return step;
    if (!isAimed)
      return {
        ...step,
        plan: {
          ...step.plan,
          target: victims(fault, nodes).length === 1 ? victims(fault, nodes).join() : step.plan.target,
        },
      };
    if (leader === null) return step;
    const swapped = (node: string): string => (node === leader ? first : node === first ? leader : node);
    return { ...renamedStep({ ...step, plan: { ...step.plan, target: null } }, swapped), aim: 'leader' };
  });
  if (!isAimed || schedule.kind === 'dense') return withSteps(plan, steps);
  // In a dense schedule, the time before an episode counts from the last heal.
  const episodes = steps.map((step, index) => ({
    ...step,
    atMs: Math.round(((index + 1) * nemesisIntervalMs) / 2),
    // A window that cannot be dense only keeps its place, because it is not among those that are repeated.
    ...(step.plan.on !== 'nodes' && step.plan.on !== 'leader' && placeholder),
    isOpening: true,
    // A window also lasts while it is probed and healed, and real nodes take their time for that.
    healAfterMs: Math.ceil(
      Math.max(step.healAfterMs, ...begun.flatMap((one) => (one.index === index ? healedMs(one) - one.effectMs : []))),
    ),
  }));
  return { ...plan, schedule: scheduleOf(episodes, { when: 'write' }) };
}

/** The stored plan with faults as a hunt draws them, of the kinds of `steps`. @throws UsageError if those cannot be dense */
function drawnPlan(test: PlannedTest, system: TestedSystem, steps: readonly BegunStep[], seed: number): RunPlan {
  const { plan } = test;
  const faults = steps.flatMap(({ index }) => plan.schedule.steps[index]?.plan ?? []);
  const words = faults.flatMap((fault) => (kindsIn(fault).some(isDeclared) ? namesIn(fault) : plannedWords(fault)));
  const given = givenOptions(test).filter(
    ([name, value]) => value !== null && !['system', 'episodes', 'clock', 'failover'].includes(name),
  );
  const set = given.flatMap(([name, value]) => (name === 'set' ? String(value) : []));
  const options = given.map(([name, value]) => [
    name.replaceAll(/-(.)/g, (_, letter: string) => letter.toUpperCase()),
    value === true || String(value),
  ]);
  const timeLimit = `${drawnIntervals * plan.nemesisIntervalMs}ms`;
  const asked = { set, nemesis: [...new Set(words)].join(), when: 'any', timeLimit, seed: String(seed) };
  const { schedule, clock, timeLimitMs } = prepareRun(
    plan.scenario,
    { ...Object.fromEntries(options), ...asked },
    system,
  );
  return withWindows({ ...plan, schedule, clock, timeLimitMs, seed }, schedule.steps);
}
