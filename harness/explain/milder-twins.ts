import type { CallRule, Fault, NodesInRoles } from '#interfaces';
import {
  type FaultPlan,
  type FaultStep,
  hitLinks,
  isAllowed,
  placeOutcomes,
  roleOfNode,
  triggerSorts,
  trueNames,
} from '#nemesis';
import { withReplaced } from '../lab/edit-plan.ts';
import type { Experiment, Experimenter, Failed, Passed } from './experimenter.ts';

/**
 * A fault that differs from the trigger in one respect. `instead`: the beginning of a sentence about it. `spares`: what is not needed if it
 * fails too; null: it is no milder, so the trigger stays as it is.
 */
type Twin = Readonly<{ plan: FaultPlan; instead: string; spares: string | null }>;

/** A fault without regard to how it gets its nodes. */
type Trouble = Readonly<{ kind: string; variant?: string; nodes?: readonly string[] }> &
  Partial<Pick<Extract<Fault, { rules: unknown }>, 'rules' | 'ending' | 'keepsNames'>>;

/** `failing`: the run with the mildest fault that fails. `nearest`: the passing run that differs least from it, with its sentence. */
export type MilderTwins = Readonly<{
  failing: Failed;
  nearest: Readonly<{ run: Passed; sentence: string }> | null;
  sentences: readonly string[];
  notNeeded: readonly string[];
  /** Whether a kill in place of the power failure has passed. */
  needsDataLoss: boolean;
}>;

export const dataLoss = 'the loss of unsynced data';
const withKill = 'With a kill in place of the power failure';
export const passesWithKill: string = `${withKill}, the run passes.`;

/** Replaces one step of a failing run by milder faults, one respect after the other, as long as `mayRun`. */
export async function milderTwins(
  first: Failed,
  index: number,
  { lab, mayRun }: Readonly<{ lab: Experimenter; mayRun: () => boolean }>,
): Promise<MilderTwins> {
  let failing = first;
  let needsDataLoss = false;
  let nearest: MilderTwins['nearest'] = null;
  const [sentences, notNeeded]: [string[], string[]] = [[], []];
  for (const twinsOf of respects) {
    const step = failing.plan.schedule[index];
    if (step === undefined) break;
    const nameOf = trueNames(first.plan, step, first.steps.find((one) => one.index === index)?.anchor ?? null);
    const roleOf: RoleOf = (node) => roleOfNode(first.plan, nameOf(node))?.name;
    for (const { plan, instead, spares } of twinsOf(step.plan, roleOf)) {
      if (!mayRun()) break;
      if (!isAllowed(plan, failing.plan)) continue;
      const question = instead.replace(/^./, (letter) => letter.toLowerCase());
      const ended: Experiment = await lab.run(withReplaced(failing.plan, index, plan), question, {
        keepsMessages: true,
      });
      if (ended.outcome === 'passes') {
        nearest = { run: ended, sentence: `${instead}, the run passes.` };
        sentences.push(nearest.sentence);
        needsDataLoss ||= spares === dataLoss;
      }
      if (ended.outcome !== 'fails') continue;
      if (spares === null) sentences.push(`${instead}, the run fails too.`);
      else {
        // The twins so far differ from this run in two respects.
        [failing, nearest] = [ended, null];
        // An earlier step may have lost the data.
        if (spares !== dataLoss) notNeeded.push(spares);
        break;
      }
    }
  }
  return { failing, nearest, sentences, notNeeded, needsDataLoss };
}

/** The name of the role that a node of a plan had in the run; undefined: it stands for the clients. */
type RoleOf = (node: string) => string | undefined;

/** The last one gives the nearest twin. */
const respects: readonly ((plan: FaultPlan, roleOf: RoleOf) => readonly Twin[])[] = [
  oneOfOverlap,
  killForPower,
  oneRole,
  twoRoles,
  oneNode,
  errorOnce,
  acrossCall,
];

function oneOfOverlap(plan: FaultPlan): readonly Twin[] {
  return (plan.on === 'overlap' ? plan.parts : []).map((part) => ({
    plan: part,
    instead: `With only the ${troubleOf(part)?.kind} of these faults`,
    spares: 'the fault that overlapped it',
  }));
}

function killForPower(plan: FaultPlan): readonly Twin[] {
  return losesData({ plan }) ? [{ plan: asKill(plan), instead: withKill, spares: dataLoss }] : [];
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
function oneRole(plan: FaultPlan, roleOf: RoleOf): readonly Twin[] {
  const { nodes = [], rules: [rule] = [] } = troubleOf(plan) ?? {};
  const groups = Map.groupBy(nodes, roleOf);
  if (plan.on !== 'nodes' || groups.size < 2 || rule?.place !== undefined) return [];
  return Array.from(groups, ([role, own]) => ({
    plan: { ...changed(plan, { nodes: own }), target: null },
    instead: `With only ${role} hit`,
    spares: 'the same fault on the other roles',
  }));
}

/** Each pair of roles whose links the fault hits, alone. */
function twoRoles(plan: FaultPlan, roleOf: RoleOf): readonly Twin[] {
  if (plan.on !== 'nodes') return [];
  const { fault } = plan;
  const groups = Map.groupBy(hitLinks(fault), ({ from, to }) => {
    const [one, other] = [from, to].map((end) => roleOf(end) ?? `the ${end}`).toSorted();
    return one === other ? `within ${one}` : `between ${one} and ${other}`;
  });
  if (groups.size < 2) return [];
  return Array.from(groups, ([where, own]) => {
    const ends = Object.keys('grudge' in fault ? fault.grudge : 'links' in fault ? fault.links : {});
    const links = Object.fromEntries(ends.map((end) => [end, own.flatMap(({ from, to }) => (to === end ? from : []))]));
    return {
      plan: { ...plan, target: null, fault: { ...fault, ...('grudge' in fault ? { grudge: links } : { links }) } },
      instead: `With only the links ${where} hit`,
      spares: 'the same fault on the other links',
    };
  });
}

function oneNode(plan: FaultPlan, roleOf: RoleOf): readonly Twin[] {
  const { nodes = [], rules: [rule] = [] } = troubleOf(plan) ?? {};
  // A fault at a place waits on several nodes, and strikes only one.
  if (nodes.length < 2 || new Set(nodes.map(roleOf)).size > 1 || rule?.place !== undefined) return [];
  const one = changed(plan, { nodes: nodes.slice(0, 1) });
  return [
    {
      plan: one.on === 'nodes' ? { ...one, target: null } : one,
      instead: 'With only one of these nodes hit',
      spares: 'the same fault on the other nodes',
    },
  ];
}

function errorOnce(plan: FaultPlan): readonly Twin[] {
  const { kind, variant, rules: [rule] = [] } = troubleOf(plan) ?? {};
  if (kind !== 'error' || rule?.place === undefined || rule.isOnce === true) return [];
  const once = changed(plan, { variant: `${variant}-once`, rules: [{ ...rule, isOnce: true }] });
  return [{ plan: once, instead: 'If only the first call gets the error', spares: 'the errors after the first' }];
}

function acrossCall(plan: FaultPlan): readonly Twin[] {
  const { kind, variant = '', rules: [rule] = [] } = troubleOf(plan) ?? {};
  if (kind !== 'crash' || rule === undefined) return [];
  const [from, to] = rule.outcome === 'halt-after' ? (['after', 'before'] as const) : (['before', 'after'] as const);
  const { place } = rule;
  if (place !== undefined && !placeOutcomes(place).some(({ outcome }) => outcome === `crash-${to}`)) return [];
  const moved: CallRule = { ...rule, outcome: `halt-${to}` };
  const instead = `If the node ends just ${to} that ${place?.kind === 'call' ? place.call : rule.call}`;
  return [{ plan: changed(plan, { variant: variant.replace(from, to), rules: [moved] }), instead, spares: null }];
}

function troubleOf(plan: FaultPlan): Trouble | null {
  return plan.on === 'nodes' ? plan.fault : plan.on === 'leader' ? plan : null;
}

/** The callers keep the fields of each kind of fault together. */
function changed<Plan extends FaultPlan>(plan: Plan, fields: Partial<Trouble>): Plan {
  return plan.on === 'nodes' ? { ...plan, fault: { ...plan.fault, ...fields } } : { ...plan, ...fields };
}
