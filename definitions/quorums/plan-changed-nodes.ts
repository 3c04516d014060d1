import { UsageError } from '#foundation';
import type { SystemPlan } from '#harness/plan';
import type { NodesInRoles } from '#interfaces';
import type { Procedure, QuorumSystem } from '#quorums';
import type { SystemDefinition } from '../definition.ts';
import { type ChangeMethod, isProcedure } from './change-method.ts';

/** The part of a plan that changes the cluster `before` into `after`, whose quorums are `to`. @throws UsageError */
export function planChangedNodes(
  definition: SystemDefinition,
  to: QuorumSystem,
  { method, before, after }: Readonly<Record<'before' | 'after', NodesInRoles> & { method: ChangeMethod }>,
): Pick<SystemPlan<unknown>, 'changeTarget' | 'everyNode'> {
  if (isProcedure(method)) return planProcedure(method, to, { before, after });
  const [smaller, larger] = after.nodes.length < before.nodes.length ? [after, before] : [before, after];
  const member = method === 'members' ? larger.nodes.find((node) => !smaller.nodes.includes(node)) : undefined;
  const changeTarget = { to, procedure: { nodes: after.nodes, ...(member !== undefined && { member }) } };
  // Nodes without a model need not follow their quorums in a run, so their writes are no proof.
  if (before.nodes.join() === after.nodes.join() && definition.quorumModel === undefined) return { changeTarget };
  if (smaller.nodes.some((node) => !larger.nodes.includes(node)))
    throw new UsageError(
      `--change-to: the nodes would be called ${after.nodes.join(', ')} instead of ${before.nodes.join(', ')}; name them in two quorum files.`,
    );
  // The nodes that stay come first, so each has the same index in both lists.
  const roles = larger.roles.map((role, place) => ({
    ...role,
    nodes: [...new Set([...(smaller.roles[place]?.nodes ?? []), ...role.nodes])],
  }));
  return { changeTarget, everyNode: { nodes: roles.flatMap(({ nodes }) => nodes), roles } };
}

/** Nodes may join and leave in one change. Today's come first, so each keeps its index among all of them. */
function planProcedure(
  name: Procedure,
  to: QuorumSystem,
  { before, after }: Readonly<Record<'before' | 'after', NodesInRoles>>,
): Pick<SystemPlan<unknown>, 'changeTarget' | 'everyNode'> {
  const roles = before.roles.map((role, place) => ({
    ...role,
    nodes: [...new Set([...role.nodes, ...(after.roles[place]?.nodes ?? [])])],
  }));
  const nodes = roles.flatMap((role) => role.nodes);
  const moved = nodes.filter((node) => before.nodes.includes(node) !== after.nodes.includes(node));
  return {
    changeTarget: { to, procedure: { nodes: after.nodes, stated: { name, moved } } },
    everyNode: { nodes, roles },
  };
}
