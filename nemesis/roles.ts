import type { NodesInRoles, Role } from '#interfaces';

/** The roles of a cluster. Equal nodes are one role. */
export function rolesOf({ nodes, roles }: NodesInRoles): readonly Role[] {
  return roles ?? [{ name: 'nodes', nodes, servesClients: true, votes: true }];
}

/** Undefined: the cluster has no such node. */
export function roleOfNode(cluster: NodesInRoles, node: string): Role | undefined {
  return rolesOf(cluster).find(({ nodes }) => nodes.includes(node));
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
  const first = rolesOf(cluster).find(({ hasLeader }) => hasLeader === true);
  if (first === undefined) return clientNodes(cluster);
  return first.servesClients
    ? nodesWhere(cluster, (role) => role.servesClients && role.hasLeader === true)
    : first.nodes;
}

function nodesWhere(cluster: NodesInRoles, isWanted: (role: Role) => boolean): readonly string[] {
  return rolesOf(cluster).flatMap((role) => (isWanted(role) ? role.nodes : []));
}
