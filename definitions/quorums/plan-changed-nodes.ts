import { UsageError } from '#foundation';
import type { SystemPlan } from '#harness/plan';
import type { NodesInRoles } from '#interfaces';
import type { QuorumSystem } from '#quorums';
import type { SystemDefinition } from '../definition.ts';
import { changeMethodOf } from './change-method.ts';

/** The part of a plan that changes the cluster `before` into `after`, whose quorums are `to`. @throws UsageError */
export function planChangedNodes(
  definition: SystemDefinition,
  to: QuorumSystem,
  { before, after }: Readonly<Record<'before' | 'after', NodesInRoles>>,
): Pick<SystemPlan<unknown>, 'changeTarget' | 'everyNode'> {
  const [smaller, larger] = after.nodes.length < before.nodes.length ? [after, before] : [before, after];
  const member =
    changeMethodOf(definition) === 'members' ? larger.nodes.find((node) => !smaller.nodes.includes(node)) : undefined;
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
