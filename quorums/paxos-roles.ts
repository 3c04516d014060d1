/** What a node learns of the roles of Paxos. */
export type PaxosPlace = Readonly<{
  /** The nodes that only propose, if the definition has `proposers`. The others are the acceptors. */
  proposers?: readonly string[];
}>;

/** The plans of earlier releases list the proposers instead of the roles. Other plans stay as they are. */
export function withPaxosRoles<Plan extends Readonly<{ nodes: readonly string[] }>>(stored: Plan & PaxosPlace): Plan {
  const { nodes, proposers } = stored;
  if (proposers === undefined) return stored;
  const roles = [
    { name: 'proposers', nodes: proposers, servesClients: true },
    { name: 'acceptors', nodes: nodes.slice(proposers.length), servesClients: false, votes: true, getsActions: true },
  ];
  return { ...stored, roles };
}
