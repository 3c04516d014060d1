import { invariant, suggestion, UsageError } from '#foundation';
import type { ClockMode, Rng } from '#interfaces';
import {
  aimedGrudge,
  type Fault,
  type FaultPlan,
  grudgeLinks,
  placeFault,
  placeOutcomes,
  targetWords,
  zonesOfRun,
} from '#nemesis';
import { planFaults } from '../plan/plan-faults.ts';
import type { SystemPlan } from '../plan/tested-system.ts';
import { type Aim, aimOf, type Cast, linksOf, nodeOf, shapes, wordsOf } from './roles.ts';
import type { WrittenStep } from './test-file.ts';
import { readPlace } from './written-place.ts';

/** `zones`: the value of `--zones`. `hasWindows`: the schedule is not dense, so its only role is the leader. */
export type FaultSetting = Cast &
  Readonly<{ system: SystemPlan<unknown>; zones: string | undefined; hasWindows: boolean; rng: Rng }>;

export type StepFault = Readonly<{ plan: FaultPlan; aim: Aim; clock: ClockMode | null }>;

type SinglePlan = Extract<FaultPlan, { on: 'overlap' }>['parts'][number];

/** One of the faults that overlap in a step. `entry`: for `--nemesis`. `roles`: its true target; null: the entry has it. */
type Part = Readonly<{ entry: string; roles: string | null }>;

/** The fault of a step. It is drawn as an entry of `--nemesis` is, and then gets the roles and the details of the step. @throws UsageError */
export function stepFault(step: WrittenStep, setting: FaultSetting): StepFault {
  const { system, nodes, rng } = setting;
  if (step.at?.[0] !== undefined) return atPlace(step, step.at[0], setting);
  if (step.fault.includes(','))
    throw new UsageError(`"${step.fault}": a step has one fault, and spaces separate its nodes; remove the comma.`);
  const parts = overlapping(step.fault).map((text) => partOf(text, setting));
  const { schedule, clock } = planFaults(parts.map(({ entry }) => entry).join('+'), system, {
    environment: 'sim',
    seed: rng.int(0, 2 ** 30),
    timeLimitMs: 1000,
    nemesisIntervalMs: 1000,
    zones: zonesOfRun(setting.zones, nodes, system.zones),
    askedClock: null,
  });
  const drawn = schedule[0]?.plan;
  invariant(drawn !== undefined, 'an entry has a window');
  const used = new Set<string>();
  const finished = (plan: SinglePlan, at: number): SinglePlan => {
    if (plan.on === 'leader') return withDetails(plan, step, used);
    const roles = parts[at]?.roles ?? null;
    const fault = withDetails(roles === null ? plan.fault : onRoles(plan.fault, roles, setting), step, used);
    const { other } = step;
    const takesOther = other !== undefined && (fault.kind === 'action' || fault.kind.endsWith('-member'));
    if (takesOther) used.add('other');
    return {
      on: 'nodes',
      target: null,
      fault: { ...fault, ...(takesOther && { other: nodeOf(other, setting) }) },
    };
  };
  const plan: FaultPlan =
    drawn.on === 'quorums'
      ? drawn
      : drawn.on === 'overlap'
        ? { on: 'overlap', parts: drawn.parts.map(finished) }
        : finished(drawn, 0);
  const unused = (['nth', 'delay', 'offset', 'other'] as const).find((key) => key in step && !used.has(key));
  if (unused !== undefined) throw new UsageError(`"${unused}" does not apply to ${step.fault}; remove it.`);
  const words = wordsOf([...parts.map(({ roles }) => roles), step.other].join(' '));
  const roles = words.filter((word) => !nodes.includes(word));
  const aim = aimOf(roles);
  const isForeign = (word: string): boolean =>
    !['*', 'clients'].includes(word) && aimOf([word]) !== aim && !/^other\d*$/.test(word);
  if (aim !== undefined && words.some(isForeign))
    throw new UsageError(`"${step.fault}" mixes roles that may be the same node; give each a step of its own.`);
  return { plan, aim, clock };
}

/** A fault at calls and its ending stay together, with their one target at the end. */
function overlapping(text: string): readonly string[] {
  return text
    .replaceAll(/((?:^|\+)(?:crash|delay|error)\b[^+@]*)(@[^+]*)(\+(?:kill|power))(?=\+|$)/g, '$1$3$2')
    .split(/(?<!(?:^|\+)(?:crash|delay|error)\b[^+@]*)\+|\+(?!kill|power)/)
    .map((part) => part.trim());
}

function partOf(text: string, setting: FaultSetting): Part {
  const { system, nodes, hasWindows } = setting;
  const isOfProcess = text.includes('@') && Object.hasOwn(system.customFaults ?? {}, text.split(':')[0] ?? '');
  const [, head = '', sign, target] = (isOfProcess ? /^([^:]*)(:)(.+)$/ : /^([^@]*)(@)(.+)$/).exec(text) ?? [];
  if (target === undefined) return { entry: text, roles: null };
  if (hasWindows && wordsOf(target).includes('leader') && (target === 'leader' || /^(link|connection)/.test(head)))
    return { entry: `${head}${sign}leader`, roles: null };
  if (/^zone\b/.test(target) || (target !== 'leader' && targetWords.some((word) => word === target)))
    return { entry: text, roles: null };
  const first = target.includes('>') ? nodes[0] : nodeOf(wordsOf(target)[0] ?? '', setting);
  return { entry: `${head === 'partition' ? 'partition:isolate' : head}${sign}${first}`, roles: target };
}

function onRoles(fault: Fault, roles: string, cast: Cast): Fault {
  if ('links' in fault) return { ...fault, links: linksOf(roles, cast) };
  if (roles.includes('>')) {
    if (!('grudge' in fault)) throw new UsageError(`"${roles}": only partition, link and connection can hit links.`);
    const grudge = linksOf(roles, cast);
    const isMutual = grudgeLinks(grudge).every(({ from, to }) => grudge[from]?.includes(to));
    return { ...fault, variant: isMutual ? 'bridge' : 'deaf', grudge };
  }
  const victims = [...new Set(wordsOf(roles).map((word) => nodeOf(word, cast)))];
  if ('grudge' in fault) {
    const shape = shapes.find((one) => one === fault.variant) ?? 'isolate';
    return { ...fault, grudge: aimedGrudge(shape, cast.nodes, victims) };
  }
  if (!('skews' in fault)) return 'nodes' in fault ? { ...fault, nodes: victims } : fault;
  const skews = Object.values(fault.skews).flatMap((skew) => victims.map((node) => [node, skew] as const));
  return { ...fault, skews: Object.fromEntries(skews) };
}

/** `used` gets the keys that apply to this fault. */
function withDetails<Drawn extends Fault | Extract<FaultPlan, { on: 'leader' }>>(
  drawn: Drawn,
  { nth, delay, offset }: WrittenStep,
  used: Set<string>,
): Drawn {
  const fault: Fault | Extract<FaultPlan, { on: 'leader' }> = drawn;
  if ('rules' in fault) {
    used.add('nth').add('delay');
    const given = { ...(nth !== undefined && { nth }), ...(delay !== undefined && { delayMs: delay }) };
    return { ...drawn, rules: fault.rules.map((rule, at) => (at === 0 ? { ...rule, ...given } : rule)) };
  }
  if (fault.kind === 'link' && fault.variant === 'delay' && delay !== undefined) {
    used.add('delay');
    return { ...drawn, trouble: { delayMs: delay, jitterMs: Math.round(delay / 2) } };
  }
  if (fault.kind !== 'clock' || offset === undefined || !['bump', 'back'].includes(fault.variant)) return drawn;
  used.add('offset');
  const skew = { kind: 'jump', offsetMs: fault.variant === 'back' ? -offset : offset };
  if ('skew' in fault) return { ...drawn, skew };
  return { ...drawn, skews: Object.fromEntries(Object.keys(fault.skews).map((node) => [node, skew])) };
}

/** The fault strikes the first of its nodes that reaches the place. Plain `crash` and `power` stand for their first outcome there. */
function atPlace({ fault, at: _at, nth = 1, ...rest }: WrittenStep, text: string, setting: FaultSetting): StepFault {
  const { place, files } = readPlace(text);
  const [word = '', target = 'all'] = fault.split('@');
  const all = placeOutcomes(place);
  const found =
    all.find(({ outcome }) => outcome === word) ?? all.find(({ outcome }) => outcome.startsWith(`${word}-`));
  if (found === undefined) {
    const known = all.map(({ outcome }) => outcome);
    throw new UsageError(`"${word}" cannot happen at "${text}"; ${suggestion(word, known)}`);
  }
  const { plan, aim } = stepFault({ ...rest, fault: `${found.needs}@${target}` }, setting);
  invariant(plan.on === 'nodes' && 'nodes' in plan.fault, 'a fault at calls has nodes');
  return { plan: placeFault(place, found.outcome, plan.fault.nodes, setting.rng, { nth, files }), aim, clock: null };
}
