import { seededRng } from '#foundation';
import type { RunPlan } from '#harness/plan';
import type { Place } from '#interfaces';
import { type FaultPlan, type FaultStep, onExposed, peersOf, placeFault, triggerSorts, withSteps } from '#nemesis';
import type { BegunStep } from './begun-steps.ts';
import { lastEpisodes, type Round } from './fresh-plans.ts';
import { inHitRoles } from './in-hit-roles.ts';
import { changesName, type StruckCall } from './struck-call.ts';

/** The numbers of earlier episodes with which the last one is tried. */
const earlierEpisodes = [0, 1, 3];
const strikeIntervals = 4;

/** The rounds to try in a fresh cluster, the smallest first. `struck`: the last of the `kept` steps, and its call. Pure. */
export function candidateRounds(
  plan: RunPlan,
  kept: readonly BegunStep[],
  struck: Readonly<{ step: BegunStep; call: StruckCall | null }> | null,
): readonly Round[] {
  const steps = inHitRoles(withSteps(plan, plan.schedule.steps.map(onAllItsNodes)), kept);
  const all = earlierEpisodes.map((earlier) => lastEpisodes(withSteps(plan, steps), kept, earlier));
  const rounds = all.filter((round, at) => round.live.length !== all[at - 1]?.live.length);
  if (struck === null || struck.call === null || plan.schedule.kind !== 'dense') return rounds;
  const { step, call } = struck;
  const [rule] = 'rules' in step.fault ? step.fault.rules : [];
  const isExact = rule !== undefined && (rule.place !== undefined || rule.files !== null);
  const isOneNode = 'nodes' in step.fault && step.fault.nodes.length === 1;
  if (isExact || !isOneNode || !changesName(call.place)) return rounds;
  const nodes = peersOf(plan, 'nodes' in step.fault ? (step.fault.nodes[0] ?? '') : '');
  return rounds.map((round) => pinned(round, { index: step.index, ...call }, { ...plan, nodes }));
}

/** One node may have sufficed in the stored run. In another run, it is not known which node will make the call that the fault waits for. */
function onAllItsNodes(step: FaultStep): FaultStep {
  const { plan, replaced, aim } = step;
  if (aim !== undefined || plan.on !== 'nodes' || replaced?.on !== 'nodes') return step;
  if (!('rules' in plan.fault && 'rules' in replaced.fault)) return step;
  return { ...step, plan: { ...plan, target: replaced.target, fault: { ...plan.fault, nodes: replaced.fault.nodes } } };
}

/**
 * The round in which a step that ended one node waits for the very call at which it did that. A step that counts renames, or that
 * only follows one, would hit another call in most runs.
 */
function pinned(
  round: Round,
  { index, place, isAfter }: Readonly<{ index: number; place: Place; isAfter: boolean }>,
  { nodes, roles, nemesisIntervalMs, seed }: RunPlan,
): Round {
  const atCall = (plan: FaultPlan): FaultPlan => {
    const ending = triggerSorts(plan).includes('power') ? 'power' : 'crash';
    const everywhere = placeFault(place, `${ending}-${isAfter ? 'after' : 'before'}`, nodes, seededRng(seed));
    return onExposed(everywhere, { nodes, roles }) ?? plan;
  };
  const pin = ({ cue: _cue, ...step }: FaultStep): FaultStep => {
    const withinMs = step.hitWithinMs ?? strikeIntervals * nemesisIntervalMs;
    return {
      ...step,
      ...(step.aim === 'cue' && { aim: 'same' }),
      plan: atCall(step.plan),
      ...(step.replaced !== undefined && { replaced: atCall(step.replaced) }),
      hitWithinMs: withinMs,
      strikeWithinMs: withinMs,
    };
  };
  return { ...round, steps: round.steps.map((one) => (one.index === index ? { index, step: pin(one.step) } : one)) };
}

/** The rounds that have such steps before their last one, with those steps muted. */
export function withoutSteps(rounds: readonly Round[], isUnwanted: (step: FaultStep) => boolean): readonly Round[] {
  return rounds.flatMap((round) => {
    const live = round.live.filter((index) => !round.steps.some((one) => one.index === index && isUnwanted(one.step)));
    return live.length < round.live.length && live.at(-1) === round.live.at(-1) ? { ...round, live } : [];
  });
}
