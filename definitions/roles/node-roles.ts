import { UsageError } from '#foundation';
import type { ClusterNode, NodesInRoles } from '#interfaces';
import { clientNodes, namedRoles, roleOfNode } from '#nemesis';
import type { SystemDefinition } from '../definition.ts';
import { type DeclaredRole, declaredRoles } from './declared-roles.ts';

/** The nodes of a run, and the definition that they come from. */
export type DefinedNodes = NodesInRoles & Readonly<{ definition: SystemDefinition }>;

/** The role of a node in the definition. @throws UsageError if the plan is older than the definition, and has another role */
export function declaredRoleOf(cluster: DefinedNodes, node: string): DeclaredRole {
  const declared = declaredRoles(cluster.definition);
  const name = roleOfNode(cluster, node)?.name;
  const found = declared.length === 1 ? declared[0] : declared.find((role) => role.name === name);
  if (found !== undefined) return found;
  throw new UsageError(
    `${node} has the role "${name}" in this run, but the definition has no such role; start a new run.`,
  );
}

/** `node` as the functions of its definition see it. */
export function inRole<Node extends ClusterNode>(node: Node, cluster: DefinedNodes): Node {
  const { definition } = cluster;
  const roles = namedRoles(cluster);
  if (roles.length === 0) return node;
  const { name, own } = declaredRoleOf(cluster, node.name);
  return {
    ...(typeof own.port === 'number' && { port: own.port }),
    ...node,
    index: roleOfNode(cluster, node.name)?.nodes.indexOf(node.name),
    role: name,
    roles: Object.fromEntries(roles.map((role) => [role.name, role.nodes])),
    ...(definition.proposers !== undefined && { proposers: clientNodes(cluster) }),
  };
}
