import { invariant } from '#foundation';
import type { CallRule, Fault, NodesInRoles } from '#interfaces';
import {
  type FaultPlan,
  type FaultStep,
  hitLinks,
  isAllowed,
  placeOutcomes,
  plannedKind,
  roleOfNode,
  triggerSorts,
  trueNames,
} from '#nemesis';
import { withReplaced } from '../lab/edit-plan.ts';
import type { Experiment, Experimenter, Failed, Passed } from './experimenter.ts';
import { differenceWords } from './explanation-words.ts';

/** The one respect in which a twin differs from a failing run. */
export type Difference =
  | Milder
  | Readonly<{ kind: 'muted' }>
  | Readonly<{ kind: 'kill' }>
  | Readonly<{ kind: 'across-call'; side: 'before' | 'after'; call: string }>;

/** A fault that does a part of what the trigger does. `ends`: two roles, or the clients and a role. */
export type Milder =
  | Readonly<{ kind: 'one-part'; fault: string }>
  | Readonly<{ kind: 'one-role'; role: string }>
  | Readonly<{ kind: 'two-roles'; ends: readonly string[] }>
  // `variant` is left out. If `isPartial`, the kill still has another one.
  | Readonly<{ kind: 'plain-kill'; variant: string; isPartial?: true }>
  | Readonly<{ kind: 'one-node' | 'error-once' }>;

export type Twin<Run = Passed | Failed> = Readonly<{ difference: Difference; run: Run }>;

type Candidate = Readonly<{ plan: FaultPlan; difference: Exclude<Difference, { kind: 'muted' }> }>;

/** A fault without regard to how it gets its nodes. */
type Trouble = Readonly<{ kind: string; variant?: string; nodes?: readonly string[] }> &
  Partial<Pick<Extract<Fault, { rules: unknown }>, 'rules' | 'ending' | 'keepsNames'>>;

export type MilderTwins = Readonly<{
  /** The run with the mildest fault that fails. */
  failing: Failed;
  /** The passing run that differs least from it. */
  nearest: Twin<Passed> | null;
  /** Those that have passed, and those that have failed and are no milder. */
  twins: readonly Twin[];
  notNeeded: readonly Milder[];
  /** Whether a kill in place of the power failure has passed. */
  needsDataLoss: boolean;
}>;

/** Replaces one step of a failing run by milder faults, one respect after the other, as long as `mayRun`. */
export async function milderTwins(
  first: Failed,
  index: number,
  { lab, mayRun }: Readonly<{ lab: Experimenter; mayRun: () => boolean }>,
): Promise<MilderTwins> {
  let failing = first;
  let nearest: MilderTwins['nearest'] = null;
  const [twins, notNeeded]: [Twin[], Milder[]] = [[], []];
  for (const candidatesOf of respects) {
    const step = failing.plan.schedule.steps[index];
    invariant(step !== undefined, 'a trigger is a step of its plan', { index });
    const nameOf = trueNames(first.plan, step, first.steps.find((one) => one.index === index)?.anchor ?? null);
    const roleOf: RoleOf = (node) => roleOfNode(first.plan, nameOf(node))?.name;
    for (const { plan, difference } of candidatesOf(step.plan, roleOf)) {
      if (!mayRun()) break;
      if (!isAllowed(plan, failing.plan)) continue;
      const question = differenceWords(difference).replace(/^./, (letter) => letter.toLowerCase());
      const run: Experiment = await lab.run(withReplaced(failing.plan, index, plan), question, { keepsMessages: true });
      if (run.outcome === 'open') continue;
      if (run.outcome === 'passes') nearest = { difference, run };
      if (run.outcome === 'passes' || difference.kind === 'across-call') {
        twins.push({ difference, run });
        continue;
      }
      // The twins so far differ from this run in two respects.
      [failing, nearest] = [run, null];
      // An earlier step may have lost the data.
      if (difference.kind !== 'kill') notNeeded.push(difference);
      break;
    }
  }
  const needsDataLoss = twins.some(({ difference }) => difference.kind === 'kill');
  return { failing, nearest, twins, notNeeded, needsDataLoss };
}

/** The name of the role that a node of a plan had in the run; undefined: it stands for the clients. */
type RoleOf = (node: string) => string | undefined;

/** The last one gives the nearest twin. */
const respects: readonly ((plan: FaultPlan, roleOf: RoleOf) => readonly Candidate[])[] = [
  oneOfOverlap,
  killForPower,
  plainKill,
  oneRole,
  twoRoles,
  oneNode,
  errorOnce,
  acrossCall,
];

function oneOfOverlap(plan: FaultPlan): readonly Candidate[] {
  return (plan.on === 'overlap' ? plan.parts : []).map((part) => ({
    plan: part,
    difference: { kind: 'one-part', fault: plannedKind(part) },
  }));
}

function killForPower(plan: FaultPlan): readonly Candidate[] {
  return losesData({ plan }) ? [{ plan: asKill(plan), difference: { kind: 'kill' } }] : [];
}

function plainKill(plan: FaultPlan): readonly Candidate[] {
  if (plan.on === 'overlap')
    return plan.parts.flatMap((part, at) =>
      plainKill(part).map((one) => ({
        ...one,
        plan: { ...plan, parts: plan.parts.with(at, one.plan as typeof part) },
      })),
    );
  const { kind, variant: own, nodes = [] } = troubleOf(plan) ?? {};
  const variant = kind === 'recreate' ? kind : kind === 'kill' ? own : undefined;
  if (variant === undefined || plan.on === 'quorums') return [];
  const kill = (kept: Readonly<{ variant?: 'vanish' | 'move' }>): FaultPlan =>
    plan.on === 'nodes'
      ? { ...plan, fault: { kind: 'kill', ...kept, nodes } }
      : { on: 'leader', kind: 'kill', ...kept, ...(plan.role !== undefined && { role: plan.role }) };
  const halves: readonly Candidate[] = [
    { plan: kill({ variant: 'vanish' }), difference: { kind: 'plain-kill', variant: 'move', isPartial: true } },
    { plan: kill({ variant: 'move' }), difference: { kind: 'plain-kill', variant: 'vanish', isPartial: true } },
  ];
  return [
    { plan: kill({}), difference: { kind: 'plain-kill', variant } },
    ...(variant === 'vanish-move' ? halves : []),
  ];
}

export function losesData({ plan, isMuted }: Pick<FaultStep, 'plan' | 'isMuted'>): boolean {
  return isMuted !== true && triggerSorts(plan).includes('power');
}

/** Whether some of the steps lose data, and the roles allow kills in their place. */
export function canSpareData(steps: readonly FaultStep[], cluster: NodesInRoles): boolean {
  const losing = steps.filter(losesData);
  return losing.length > 0 && losing.every(({ plan }) => isAllowed(asKill(plan), cluster));
}

/** The step with a kill in place of its power failure, if it has one. */
export function withoutDataLoss(step: FaultStep): FaultStep {
  return losesData(step) ? { ...step, plan: asKill(step.plan), replaced: step.replaced ?? step.plan } : step;
}

function asKill<Plan extends FaultPlan>(plan: Plan): Plan {
  if (plan.on === 'overlap') return { ...plan, parts: plan.parts.map(asKill) };
  const { kind, ending, variant = '' } = troubleOf(plan) ?? {};
  if (kind === 'power') return changed(plan, { kind: 'kill' });
  if (ending !== 'power') return plan;
  return changed(plan, { ending: 'kill', keepsNames: false, variant: variant.replace('power', 'crash') });
}

/** Each role that the fault hits, alone. */
function oneRole(plan: FaultPlan, roleOf: RoleOf): readonly Candidate[] {
  const { nodes = [], rules: [rule] = [] } = troubleOf(plan) ?? {};
  const groups = Map.groupBy(nodes, roleOf);
  if (plan.on !== 'nodes' || groups.size < 2 || rule?.place !== undefined) return [];
  return Array.from(groups, ([role = '', own]) => ({
    plan: { ...changed(plan, { nodes: own }), target: null },
    difference: { kind: 'one-role', role },
  }));
}

/** Each pair of roles whose links the fault hits, alone. */
function twoRoles(plan: FaultPlan, roleOf: RoleOf): readonly Candidate[] {
  if (plan.on !== 'nodes') return [];
  const { fault } = plan;
  const groups = Map.groupBy(hitLinks(fault), ({ from, to }) =>
    [from, to]
      .map((end) => roleOf(end) ?? `the ${end}`)
      .toSorted()
      .join(),
  );
  if (groups.size < 2) return [];
  return Array.from(groups, ([pair, own]) => {
    const ends = Object.keys('grudge' in fault ? fault.grudge : 'links' in fault ? fault.links : {});
    const links = Object.fromEntries(ends.map((end) => [end, own.flatMap(({ from, to }) => (to === end ? from : []))]));
    return {
      plan: { ...plan, target: null, fault: { ...fault, ...('grudge' in fault ? { grudge: links } : { links }) } },
      difference: { kind: 'two-roles', ends: pair.split(',') },
    };
  });
}

function oneNode(plan: FaultPlan, roleOf: RoleOf): readonly Candidate[] {
  const { nodes = [], rules: [rule] = [] } = troubleOf(plan) ?? {};
  // A fault at a place waits on several nodes, and strikes only one.
  if (nodes.length < 2 || new Set(nodes.map(roleOf)).size > 1 || rule?.place !== undefined) return [];
  const one = changed(plan, { nodes: nodes.slice(0, 1) });
  return [
    {
      plan: one.on === 'nodes' ? { ...one, target: null } : one,
      difference: { kind: 'one-node' },
    },
  ];
}

function errorOnce(plan: FaultPlan): readonly Candidate[] {
  const { kind, variant, rules: [rule] = [] } = troubleOf(plan) ?? {};
  if (kind !== 'error' || rule?.place === undefined || rule.isOnce === true) return [];
  const once = changed(plan, { variant: `${variant}-once`, rules: [{ ...rule, isOnce: true }] });
  return [{ plan: once, difference: { kind: 'error-once' } }];
}

function acrossCall(plan: FaultPlan): readonly Candidate[] {
  const { kind, variant = '', rules: [rule] = [] } = troubleOf(plan) ?? {};
  if (kind !== 'crash' || rule === undefined) return [];
  const [from, to] = rule.outcome === 'halt-after' ? (['after', 'before'] as const) : (['before', 'after'] as const);
  const { place } = rule;
  if (place !== undefined && !placeOutcomes(place).some(({ outcome }) => outcome === `crash-${to}`)) return [];
  const moved: CallRule = { ...rule, outcome: `halt-${to}` };
  const difference = { kind: 'across-call', side: to, call: place?.kind === 'call' ? place.call : rule.call } as const;
  return [{ plan: changed(plan, { variant: variant.replace(from, to), rules: [moved] }), difference }];
}

function troubleOf(plan: FaultPlan): Trouble | null {
  return plan.on === 'nodes' ? plan.fault : plan.on === 'leader' ? plan : null;
}

/** The callers keep the fields of each kind of fault together. */
function changed<Plan extends FaultPlan>(plan: Plan, fields: Partial<Trouble>): Plan {
  return plan.on === 'nodes' ? { ...plan, fault: { ...plan.fault, ...fields } } : { ...plan, ...fields };
}
