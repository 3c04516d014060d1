import type { StoredPlan } from '#harness/plan';

/** The content of a `plan.json` of any release. */
type AnyPlan = Omit<StoredPlan, 'append'> &
  Partial<Pick<StoredPlan, 'append'>> &
  Readonly<{ proposers?: readonly string[] }>;

/** The options of `append` before plans stored them. */
const firstAppend: StoredPlan['append'] = { keysInUse: 10, appendsPerKey: 128, microsMax: 4 };

/** A stored plan with today's fields. */
export function upgradePlan(stored: object): StoredPlan {
  const plan = withRoles(stored as AnyPlan);
  return { ...plan, append: plan.append ?? firstAppend };
}

/** Before roles, a plan listed its proposers. The other nodes were the acceptors. */
function withRoles(plan: AnyPlan): AnyPlan {
  const { nodes, proposers } = plan;
  if (proposers === undefined) return plan;
  const roles = [
    { name: 'proposers', nodes: proposers, servesClients: true },
    { name: 'acceptors', nodes: nodes.slice(proposers.length), servesClients: false, votes: true, getsActions: true },
  ];
  return { ...plan, roles };
}
