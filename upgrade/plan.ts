import type { StoredPlan } from '#harness/plan';
import { declaredNames, type FaultPlan } from '#nemesis';
import { upgradeSystemAndFaults } from './system-and-faults.ts';

/** Each release that changed a rule added one of these to its plans of version 1. They tell what a stored run has done. */
const switches = [
  'readsBack',
  'endsAtLostNode',
  'triesEachKind',
  'judgesRefusals',
  'testsCheck',
  'watchesRoles',
  'sparesDeadNodes',
  'readsEveryKey',
  'judgesReach',
  'recordsErrorKinds',
  'reliesOnHitNodes',
  'endsWaitsEarly',
] as const;

/** The content of a `plan.json` of any release. */
export type AnyPlan = Omit<StoredPlan, 'version' | 'append' | 'declaredFaults'> &
  Partial<Pick<StoredPlan, 'append' | 'declaredFaults'> & Record<(typeof switches)[number], boolean>> &
  Readonly<{
    version: 1 | 2;
    proposers?: readonly string[];
    system?: Readonly<{ source?: string; hasOwnWorkload?: boolean }>;
  }>;

/** `branch` changed the seed in the middle of a simulation. */
const droppedFields: readonly string[] = [...switches, 'branch'];

/** The options of `append` before plans stored them. */
const firstAppend: StoredPlan['append'] = { keysInUse: 10, appendsPerKey: 128, microsMax: 4 };

/** A stored plan with today's fields. It runs by today's rules. */
export function upgradePlan(stored: object): StoredPlan {
  const fields = Object.entries(upgradeSystemAndFaults(stored)).filter(([name]) => !droppedFields.includes(name));
  const plan = withRoles(Object.fromEntries(fields) as AnyPlan);
  return {
    ...plan,
    version: 2,
    append: plan.append ?? firstAppend,
    declaredFaults: plan.declaredFaults ?? certainFaults(plan),
  };
}

/** A dense schedule is cut off at the time limit, and made no room for its declared faults before it listed them. */
function certainFaults({ when, schedule }: AnyPlan): readonly string[] {
  return when === undefined ? declaredNames(schedule.filter(({ isMuted }) => isMuted !== true)) : [];
}

/** Before roles, a plan listed its proposers. The other nodes were the acceptors. */
function withRoles(plan: AnyPlan): AnyPlan {
  const { nodes, proposers, schedule } = plan;
  if (proposers === undefined) return plan;
  const roles = [
    { name: 'proposers', nodes: proposers, servesClients: true },
    { name: 'acceptors', nodes: nodes.slice(proposers.length), servesClients: false, votes: true, getsActions: true },
  ];
  return { ...plan, roles, schedule: schedule.map((step) => ({ ...step, plan: onDrawnNodes(step.plan) })) };
}

/** Such a plan drew the minority or majority for an action among all its nodes. Today these words mean a part of one role. */
function onDrawnNodes(plan: FaultPlan): FaultPlan {
  const isDrawn = plan.on === 'nodes' && ['minority', 'majority', 'all'].includes(plan.target ?? '');
  return isDrawn && plan.fault.kind === 'action' ? { ...plan, target: null } : plan;
}
