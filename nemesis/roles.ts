import type { NodesInRoles, Role } from '#interfaces';

/** No definition can give a role this name. */
export const equalRole = 'nodes';

/** A cluster whose definition names no roles. Its nodes are one role. */
export function equalNodes(nodes: readonly string[]): NodesInRoles {
  return { nodes, roles: [{ name: equalRole, nodes, servesClients: true, votes: true }] };
}

/** Whether the nodes are different programs. */
export function hasSeveralRoles({ roles }: Pick<NodesInRoles, 'roles'>): boolean {
  return roles.length > 1;
}

/** The roles that the user has named, and so knows in targets, test files and messages. */
export function namedRoles({ roles }: Pick<NodesInRoles, 'roles'>): readonly Role[] {
  return roles.length === 1 && roles[0]?.name === equalRole ? [] : roles;
}

/** The cluster without its nodes after the first `count`. */
export function firstNodes({ nodes: all, roles }: NodesInRoles, count: number): NodesInRoles {
  const nodes = all.slice(0, count);
  return { nodes, roles: roles.map((role) => ({ ...role, nodes: role.nodes.filter((node) => nodes.includes(node)) })) };
}

/** Undefined: the cluster has no such node. */
export function roleOfNode(cluster: NodesInRoles, node: string): Role | undefined {
  return cluster.roles.find(({ nodes }) => nodes.includes(node));
}

/** The nodes of the same role, with the node itself. */
export function peersOf(cluster: NodesInRoles, node: string): readonly string[] {
  return roleOfNode(cluster, node)?.nodes ?? [];
}

/** The nodes to which clients send their operations. */
export function clientNodes(cluster: NodesInRoles): readonly string[] {
  return nodesWhere(cluster, ({ servesClients }) => servesClients);
}

/** The nodes of which the quorums are made; none if the system has no quorums. */
export function votingNodes(cluster: NodesInRoles): readonly string[] {
  return nodesWhere(cluster, ({ votes }) => votes === true);
}

/**
 * The nodes among which the target `leader` is found: those that serve clients, or else those of the first role that has a leader. With
 * `ofRole`, those of the target `ROLE:leader`.
 */
export function leaderNodes(cluster: NodesInRoles, ofRole?: string): readonly string[] {
  if (ofRole !== undefined) return nodesWhere(cluster, ({ name }) => name === ofRole);
  const first = cluster.roles.find(({ hasLeader }) => hasLeader === true);
  if (first === undefined) return clientNodes(cluster);
  return first.servesClients
    ? nodesWhere(cluster, (role) => role.servesClients && role.hasLeader === true)
    : first.nodes;
}

function nodesWhere(cluster: NodesInRoles, isWanted: (role: Role) => boolean): readonly string[] {
  return cluster.roles.flatMap((role) => (isWanted(role) ? role.nodes : []));
}
