/**
 * A frequent bug ends runs early and spoils the rest of them, so it hides rarer bugs. A hunt that goes on therefore mutes the steps that
 * look like the trigger of an explained finding. It mutes as few as it can, because other bugs may need the same faults.
 */

import * as z from 'zod/mini';
import type { RunPlan } from '#harness/plan';
import type { NodesInRoles, Place } from '#interfaces';
import { type FaultStep, familyOf, hitNodes, isNamed, namedRoles, namesIn, printPlace, tellingSorts } from '#nemesis';
import { functionOfSite } from '#simulator';
import { withMuted, withoutRaces, withoutSceneSorts } from '../lab/edit-plan.ts';

/** What tells a step from others, in any run. Plain data. */
export type StepTraits = Readonly<{
  /** As in the pairs of a hunt: `down` for all that end a node, `partition`, or the name of an action. */
  family: string;
  losesPower: boolean;
  /** The variant of a kill; absent: it has none. */
  killVariant?: string | undefined;
  /** Null: it is not aimed by the leader. */
  hitsLeader: boolean | null;
  /** The kind of call at which it strikes, and the printed place; null: any. */
  call: string | null;
  place: string | null;
  /** The roles whose nodes it hits. Absent: they are not known, or the nodes are equal. */
  roles?: readonly string[] | undefined;
}>;

/** A trigger, and the families of the other steps that were needed with it. `racing`: the functions of a race (default: all). */
export type Avoided = Readonly<{
  trigger: StepTraits;
  context: readonly string[];
  racing?: readonly string[] | undefined;
}>;

export const avoidedSchema: z.ZodMiniType<Avoided> = z.object({
  trigger: z.object({
    family: z.string(),
    losesPower: z.boolean(),
    killVariant: z.optional(z.string()),
    hitsLeader: z.nullable(z.boolean()),
    call: z.nullable(z.string()),
    place: z.nullable(z.string()),
    roles: z.optional(z.array(z.string())),
  }),
  context: z.array(z.string()),
  racing: z.optional(z.array(z.string())),
});

/** The other steps have to be among this many before or after the trigger. A fault at a place is planned before the steps that lead there. */
const contextSteps = 6;
/** No action can have this name. */
const holdsFamily = 'threads:held';

/** `place`: the call at which the trigger struck. `enough`: the steps that suffice, with the trigger; empty: they are not known. */
export function avoidedOf(
  { step, place, enough }: Readonly<{ step: FaultStep; place: Place | null; enough: readonly FaultStep[] }>,
  cluster: NodesInRoles,
): Avoided {
  const own = traitsOf(step, cluster);
  const atCall = place?.kind === 'call' ? { call: place.call, place: printPlace(place), hitsLeader: null } : {};
  const families = enough.map((one) => traitsOf(one, cluster).family);
  const at = families.lastIndexOf(own.family);
  return { trigger: { ...own, ...atCall }, context: families.filter((_, other) => other !== at) };
}

/** For a scene that needs these sorts. Its family is `scene:` and the most telling one. */
export function avoidedScenes(needs: readonly string[]): Avoided {
  const family = `scene:${tellingSorts(needs).join()}`;
  return {
    trigger: { family, losesPower: needs.includes('power'), hitsLeader: null, call: null, place: null },
    context: [],
  };
}

/** For a race in these functions. Its other faults stay, because they do no harm without the holds. */
export function avoidedRace(racing: readonly string[]): Avoided {
  return {
    trigger: { family: holdsFamily, losesPower: false, hitsLeader: null, call: null, place: null },
    context: [],
    racing,
  };
}

export function isRace({ trigger }: Avoided): boolean {
  return trigger.family === holdsFamily;
}

/** For a finding that still comes: its trigger is avoided wherever it is, on any node. */
export function widened({ trigger: { roles: _roles, ...trigger } }: Avoided): Avoided {
  return {
    trigger: { ...trigger, hitsLeader: null, place: null, ...(trigger.call !== 'rename' && { call: null }) },
    context: [],
  };
}

/** The plan with those steps muted that look like one of the triggers. Pure. */
export function avoiding(plan: RunPlan, avoided: readonly Avoided[]): RunPlan {
  const all = plan.schedule.steps.map((step) => traitsOf(step, plan));
  const isMuted = (index: number): boolean =>
    avoided.some(({ trigger, context }) => {
      const own = all[index];
      if (own === undefined || !isLike(own, trigger)) return false;
      const later = own.place === null ? [] : all.slice(index + 1, index + 1 + contextSteps);
      const near = [...all.slice(Math.max(0, index - contextSteps), index), ...later].map(({ family }) => family);
      return context.every((family) => near.includes(family));
    });
  const sorts = avoided.flatMap(({ trigger }) =>
    trigger.losesPower ? 'power' : (/^scene:(.*)/.exec(trigger.family)?.[1] ?? []),
  );
  const muted = withoutSceneSorts(all.some((_, index) => isMuted(index)) ? withMuted(plan, isMuted) : plan, sorts);
  return avoided.filter(isRace).reduce((rest, { racing }) => withoutHoldsIn(rest, racing ?? 'all'), muted);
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

function isLike(own: StepTraits, trigger: StepTraits): boolean {
  const agrees = <Value>(one: Value | null, other: Value | null): boolean =>
    one === null || other === null || one === other;
  return (
    own.family === trigger.family &&
    (own.losesPower || !trigger.losesPower) &&
    (trigger.killVariant === undefined || own.killVariant === trigger.killVariant) &&
    (own.roles?.some((role) => trigger.roles?.includes(role) ?? true) ?? true) &&
    agrees(own.hitsLeader, trigger.hitsLeader) &&
    (trigger.call === null || own.call === trigger.call) &&
    agrees(own.place, trigger.place)
  );
}

function traitsOf({ plan, aim, cue, standIn }: FaultStep, cluster: NodesInRoles): StepTraits {
  const top = standIn ?? cluster.nodes[0];
  const fault = plan.on === 'nodes' ? plan.fault : plan;
  const [rule] = 'rules' in fault ? fault.rules : [];
  const place = rule?.place;
  const isExact = place?.kind === 'call' || place?.kind === 'function' || place?.kind === 'line';
  const isByLeader = plan.on === 'nodes' && (aim === 'leader' || aim === 'same') && place === undefined;
  const cutOff =
    'grudge' in fault ? Object.keys(fault.grudge).filter((node) => (fault.grudge[node] ?? []).length > 1) : null;
  const hit = 'nodes' in fault ? fault.nodes : cutOff;
  const victims =
    aim === 'cue' && cue?.on !== 'write' ? (cue?.among ?? []) : plan.on === 'nodes' ? hitNodes(plan.fault) : [];
  const roles = namedRoles(cluster).filter(({ nodes }) => nodes.some((node) => victims.includes(node)));
  return {
    ...(roles.length > 0 && { roles: roles.map(({ name }) => name) }),
    family: familyOf(namesIn(plan).at(-1) ?? ''),
    losesPower: ('kind' in fault && fault.kind === 'power') || ('ending' in fault && fault.ending === 'power'),
    ...('variant' in fault && fault.kind === 'kill' && { killVariant: fault.variant }),
    hitsLeader: plan.on === 'leader' ? true : isByLeader && hit !== null ? hit.includes(top ?? '') : null,
    call:
      place?.kind === 'call'
        ? place.call
        : place === undefined
          ? (rule?.call ?? (cue?.on === 'rename' ? 'rename' : null))
          : null,
    place: isExact ? printPlace(place) : null,
    // The same fault at the answer to another request may show another bug.
    ...(cue?.on === 'answer' && { call: cue.on, place: cue.text?.replace(/^.*>/, '') ?? null }),
  };
}
