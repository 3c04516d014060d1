/**
 * A frequent bug ends runs early and spoils the rest of them, so it hides rarer bugs. A hunt that goes on therefore mutes the steps that
 * do all that the trigger of an explained finding has done. It mutes no other, because other bugs may need the same faults.
 */

import * as z from 'zod/mini';
import { invariant } from '#foundation';
import type { RunPlan } from '#harness/plan';
import type { NodesInRoles, Place } from '#interfaces';
import { type FaultStep, familyOf, isNamed, printPlace, tellingSorts, triggerSorts } from '#nemesis';
import { functionOfSite } from '#simulator';
import { withMuted, withoutRaces, withoutSceneSorts } from '../lab/edit-plan.ts';
import { includes, type StepTraits, stepTraits, stepTraitsSchema, traitsText } from './step-traits.ts';

/** A trigger, and the other steps that were needed `before` and `after` it, in their order. */
export type AvoidedSteps = Readonly<{ kind: 'steps'; trigger: StepTraits }> &
  Readonly<Record<'before' | 'after', readonly StepTraits[]>>;

/** Plain data. `sorts`: the sorts of trigger that scenes leave out. `racing`: the functions of a race. `faults` are all of one sort of trigger. */
export type Avoided =
  | AvoidedSteps
  | Readonly<{ kind: 'scenes'; sorts: readonly string[] }>
  | Readonly<{ kind: 'race'; racing: readonly string[] }>
  | Readonly<{ kind: 'faults'; sort: string }>;

export const avoidedSchema: z.ZodMiniType<Avoided> = z.discriminatedUnion('kind', [
  z.object({
    kind: z.literal('steps'),
    trigger: stepTraitsSchema,
    before: z.array(stepTraitsSchema),
    after: z.array(stepTraitsSchema),
  }),
  z.object({ kind: z.literal('scenes'), sorts: z.array(z.string()) }),
  z.object({ kind: z.literal('race'), racing: z.array(z.string()) }),
  z.object({ kind: z.literal('faults'), sort: z.string() }),
]);

/** Fewer than so many other faults may stand between the steps of a trigger. */
const otherFaultsMax = 6;

/** `place`: the call at which the trigger struck. `enough`: the steps that suffice, with the trigger; empty: they are not known. */
export function avoidedOf(
  { step, place, enough }: Readonly<{ step: FaultStep; place: Place | null; enough: readonly FaultStep[] }>,
  cluster: NodesInRoles,
): AvoidedSteps {
  const traitsOf = (steps: readonly FaultStep[]): readonly StepTraits[] =>
    steps.flatMap((one) => stepTraits(one, cluster));
  const parts = traitsOf([step]);
  const own = parts.at(-1);
  invariant(own !== undefined, 'a step has a fault', { step });
  const same = enough.findLastIndex((one) => one.plan === step.plan);
  // Experiments may have given the trigger a milder fault than it has among those steps.
  const at = same >= 0 ? same : enough.findLastIndex((one) => traitsOf([one]).some((part) => isKin(part, own)));
  const atCall = place?.kind === 'call' && {
    call: own.call && place.call,
    place: printPlace(place),
    hitsLeader: null,
  };
  return {
    kind: 'steps',
    trigger: { ...own, ...atCall },
    before: [...traitsOf(at < 0 ? enough : enough.slice(0, at)), ...parts.slice(0, -1)],
    after: traitsOf(at < 0 ? [] : enough.slice(at + 1)),
  };
}

/** For a fault that is only suspected, so that its targets and its moment say nothing. */
export function avoidedFault({ fault, losesPower }: StepTraits): AvoidedSteps {
  const anyhow = { variant: null, nodeCount: 1, hitsLeader: null, roles: [], cue: null, call: null, place: null };
  return { kind: 'steps', trigger: { fault, losesPower, ...anyhow }, before: [], after: [] };
}

/** For a scene that needs these sorts. */
export function avoidedScenes(needs: readonly string[]): Avoided {
  return { kind: 'scenes', sorts: needs.includes('power') ? ['power'] : tellingSorts(needs) };
}

/** For a race in these functions. Its other faults stay, because they do no harm without the holds. */
export function avoidedRace(racing: readonly string[]): Avoided {
  return { kind: 'race', racing };
}

/** Whether two faults are of one family, as all that end a node are. */
export function isKin(one: StepTraits, other: StepTraits): boolean {
  return familyOf(one.fault) === familyOf(other.fault);
}

/** For example `pause then kill of the leader`. */
export function avoidedText(avoided: Avoided): string {
  if (avoided.kind === 'race') return `thread delays in ${avoided.racing.join(' and ')}`;
  if (avoided.kind === 'faults') return `faults of the sort "${avoided.sort}"`;
  if (avoided.kind === 'scenes') return `message schedules with ${avoided.sorts.join(' or ')}`;
  return [...avoided.before, avoided.trigger, ...avoided.after].map(traitsText).join(' then ');
}

/** The plan with those steps muted that complete one of the triggers. A step that is kin to one of the `spared` faults stays. Pure. */
export function avoiding(plan: RunPlan, avoided: readonly Avoided[], spared: readonly StepTraits[] = []): RunPlan {
  const triggers = avoided.filter((one) => one.kind === 'steps');
  const faults = plan.schedule.steps.flatMap((step, index) =>
    step.isMuted === true ? [] : stepTraits(step, plan).map((traits) => ({ index, step, traits })),
  );
  const muted = new Set<number>();
  for (const [at, { index, step, traits }] of faults.entries()) {
    if (stepTraits(step, plan).some((part) => spared.some((one) => isKin(one, part)))) continue;
    const live = (some: typeof faults): readonly StepTraits[] =>
      some.flatMap((one) => (muted.has(one.index) ? [] : one.traits));
    const completes = (one: AvoidedSteps): boolean =>
      includes(traits, one.trigger) && hasContext(one, live(faults.slice(0, at)), live(faults.slice(at + 1)));
    const hasSort = avoided.some((one) => one.kind === 'faults' && triggerSorts(step.plan).includes(one.sort));
    if (hasSort || triggers.some(completes)) muted.add(index);
  }
  const sorts = avoided.flatMap((one) => (one.kind === 'scenes' ? one.sorts : isAnyPower(one) ? 'power' : []));
  const rest = withoutSceneSorts(muted.size > 0 ? withMuted(plan, (index) => muted.has(index)) : plan, sorts);
  return avoided.reduce((left, one) => (one.kind === 'race' ? withoutHoldsIn(left, one.racing) : left), rest);
}

/** The plan that holds no thread in these functions. It is the same object if it holds none there anyway. Pure. */
export function withoutHoldsIn(plan: RunPlan, functions: 'all' | readonly string[]): RunPlan {
  const { races, holds, schedule } = plan;
  const stalls = schedule.steps.map((step) => step.isMuted !== true && holdsThreads(step.plan));
  if (races === undefined && !stalls.includes(true)) return plan;
  if (functions === 'all') return withMuted(withoutRaces(plan), (index) => stalls[index] === true);
  if (functions.every((name) => holds?.without?.includes(name))) return plan;
  const without = [...new Set([...(holds?.without ?? []), ...functions])];
  const isLeftOut = (site: string): boolean => without.some((name) => isNamed(name, functionOfSite(site)));
  if (typeof races === 'object' && races.every(isLeftOut)) return withoutHoldsIn(plan, 'all');
  return { ...plan, holds: { ...holds, without }, isEdited: true };
}

function holdsThreads(plan: FaultStep['plan']): boolean {
  if (plan.on === 'overlap') return plan.parts.some(holdsThreads);
  const fault = plan.on === 'nodes' ? plan.fault : plan;
  return 'kind' in fault && fault.kind === 'stall' && fault.variant === 'code';
}

/** Whether the other steps of a trigger are among the faults that come `earlier` and `later` in a plan. */
function hasContext(
  { trigger, before, after }: AvoidedSteps,
  earlier: readonly StepTraits[],
  later: readonly StepTraits[],
): boolean {
  const reach = otherFaultsMax + before.length + after.length - 1;
  const [last, next] = [earlier.slice(-reach), later.slice(0, reach)];
  // A fault at a place is planned before the steps that lead there, so the plan does not show when it strikes.
  if (trigger.place !== null) return hasInOrder([...last, ...next], [...before, ...after]);
  return hasInOrder(last, before) && hasInOrder(next, after);
}

function hasInOrder(faults: readonly StepTraits[], wanted: readonly StepTraits[]): boolean {
  let found = 0;
  for (const fault of faults) {
    const next = wanted[found];
    if (next !== undefined && includes(fault, next)) found += 1;
  }
  return found === wanted.length;
}

/** Whether the power failures that end a scene have this trigger too. */
function isAnyPower(avoided: Avoided): boolean {
  if (avoided.kind !== 'steps' || avoided.before.length + avoided.after.length > 0) return false;
  const { fault, losesPower, cue } = avoided.trigger;
  return fault === 'kill' && losesPower && cue === null;
}
