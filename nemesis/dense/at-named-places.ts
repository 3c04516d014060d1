import type { NamedPlaces, Rng } from '#interfaces';
import { isAllowed, onExposed } from '../allowed-faults.ts';
import { faultSource } from '../fault-kinds.ts';
import { type FaultPlan, plannedKind } from '../fault-plan.ts';
import { FaultPlanError } from '../fault-plan-error.ts';
import type { FaultStep } from '../fault-schedule.ts';
import type { SingleSpec } from '../fault-spec.ts';
import type { ClusterShape } from '../faults/fault-type.ts';
import { type PlaceOutcome, placeFault } from '../place-fault.ts';
import type { When } from './cue.ts';

export type NamedPlacesRequest = Readonly<{
  specs: readonly SingleSpec[];
  when: When;
  /** All actions of the definition. */
  actions: readonly SingleSpec[];
  cluster: ClusterShape;
  intervalMs: number;
  rng: Rng;
}>;

/** A call for an action may fail at the strike. It needs this many intervals for the restart and another try. */
const actionIntervals = 4;

/**
 * Moves the faults at calls of a dense schedule from their cue to the very place that `--when` names. A function may run only after an
 * action, so actions come with each fault that waits for one: those of `--nemesis`, or else all. Without actions, a crash that has waited in
 * vain gets a restart, because many functions run only when a node starts or rejoins.
 * @throws FaultPlanError
 */
export function atNamedPlaces(steps: readonly FaultStep[], request: NamedPlacesRequest): readonly FaultStep[] {
  const { specs, when, actions, cluster, intervalMs, rng } = request;
  const moved = steps.map((step) => movedStep(step, request));
  const named = specs.filter(({ kind }) => kind === 'action');
  const causes = named.length > 0 ? named : actions;
  if (when.isMixed || !when.events.some(({ on }) => on === 'function') || named.length === specs.length) return moved;
  const decks = causes.flatMap((spec) => faultSource('action').deck(spec, cluster, rng.fork(spec.text)) ?? []);
  let wasAtPlace = true;
  return moved.flatMap(({ isOpening = false, ...step }): readonly FaultStep[] => {
    if (step.isLastTry === true) return [{ ...step, isOpening }];
    if (plannedKind(step.plan) === 'action') return [];
    const { hitWithinMs: _, ...unawaited } = step;
    const isAtPlace = step.cue === undefined && step.strikeWithinMs !== undefined;
    const acts = rng.shuffled(decks).map((deck) => ({
      atMs: step.atMs,
      healAfterMs: actionIntervals * intervalMs,
      plan: deck.deal().draw(rng, false),
    }));
    // A cue holds up the schedule, so the actions begin before it; first those that have to find the leader. After another fault, such as a
    // kill, a place is armed at once, because it may lie in the start that follows.
    const [first, ...rest] = isAtPlace
      ? [unawaited, ...(acts.length > 0 ? acts : restartFor(step, request))]
      : [...acts.toSorted((one, other) => Number(other.plan.on === 'leader') - Number(one.plan.on === 'leader')), step];
    const opens = wasAtPlace || (isOpening && !isAtPlace);
    wasAtPlace = isAtPlace;
    return first === undefined ? [] : [{ ...first, ...(opens && { isOpening: true }) }, ...rest];
  });
}

function restartFor(
  { atMs, plan }: FaultStep,
  { when, cluster, intervalMs, rng }: NamedPlacesRequest,
): readonly FaultStep[] {
  if (plannedKind(plan) !== 'crash' || when.events.some(({ on }) => on !== 'function')) return [];
  const nodes = plan.on === 'nodes' && 'nodes' in plan.fault ? [rng.pick(plan.fault.nodes)] : null;
  const kill: FaultPlan =
    nodes === null
      ? { on: 'leader', kind: 'kill', ...ledRole(plan) }
      : { on: 'nodes', target: null, fault: { kind: 'kill', nodes } };
  return isAllowed(kill, cluster) ? [{ atMs, healAfterMs: intervalMs / 2, plan: kill, isFallback: true }] : [];
}

function movedStep(step: FaultStep, { specs, cluster, rng }: NamedPlacesRequest): FaultStep {
  const { cue, aim: _aim, plan, ...rest } = step;
  const fault = plan.on === 'nodes' ? plan.fault : plan;
  const [rule] = 'rules' in fault ? fault.rules : [];
  if (cue?.text === undefined || cue.on === 'answer' || !('rules' in fault) || rule === undefined) return step;
  const { kind, ending, variant } = fault;
  const isPlain = specs.some((spec) => spec.kind === kind && spec.variants === null && spec.files === undefined);
  const hasOwnEnding = kind !== 'crash' && ending !== null;
  // With a variant, the line only tells from when the calls count.
  if (cue.on === 'log-line' && (!isPlain || kind === 'error' || hasOwnEnding)) return step;
  if (hasOwnEnding) throw new FaultPlanError(`"${kind}+${ending}" cannot wait in a function; leave out "+${ending}".`);
  const place: NamedPlaces =
    cue.on === 'log-line'
      ? { kind: 'text', text: cue.text }
      : isPlain && kind !== 'error'
        ? { kind: 'entry', name: cue.text }
        : { kind: 'within', name: cue.text, ...(!isPlain && { call: rule.call }) };
  const isAfter = place.kind === 'text' || (place.kind === 'within' && variant.startsWith('after'));
  const outcomes: Readonly<Record<typeof kind, () => PlaceOutcome>> = {
    crash: () => `${ending === 'power' ? 'power' : 'crash'}-${isAfter ? 'after' : 'before'}`,
    error: () => `${rule.outcome === 'EIO' ? 'eio' : 'enospc'}${rng.pick(['', '-once'] as const)}`,
    delay: () => 'stall',
  };
  const isAimed = plan.on === 'nodes' && plan.target !== null;
  // A function makes many calls to the disk, and each may be the one that matters.
  const nth = place.kind === 'within' ? rule.nth : 1;
  const nodes = isAimed && 'nodes' in fault ? fault.nodes : cluster.nodes;
  const atPlace = onExposed(placeFault(place, outcomes[kind](), nodes, rng, { nth, files: rule.files }), cluster);
  if (atPlace === null) return step;
  return { ...rest, plan: aimedLike(plan, atPlace), hitWithinMs: cue.withinMs, strikeWithinMs: cue.withinMs };
}

/** `plan` with the target of `like`. */
export function aimedLike(like: FaultPlan, plan: FaultPlan): FaultPlan {
  if (plan.on !== 'nodes' || !('rules' in plan.fault)) return plan;
  const { nodes: _, ...trouble } = plan.fault;
  if (like.on === 'leader') return { on: 'leader', ...trouble, ...ledRole(like) };
  return like.on === 'nodes' ? { ...plan, target: like.target } : plan;
}

function ledRole(plan: FaultPlan): Readonly<{ role?: string }> {
  return plan.on === 'leader' && plan.role !== undefined ? { role: plan.role } : {};
}
