import type { ClusterNode, LocalNode } from '#interfaces';

/** `node` without the nodes of the run that its setting does not have. `members` undefined: it has all. */
export function amongMembers<Node extends ClusterNode & Partial<Pick<LocalNode, 'peers'>>>(
  node: Node,
  members: readonly string[] | undefined,
): Node {
  if (members === undefined) return node;
  const { all, peers, advertised, roles, cluster } = node;
  const isKnown = (name: string): boolean => members.includes(name);
  const known = (byNode: Readonly<Record<string, string>>): Readonly<Record<string, string>> =>
    Object.fromEntries(Object.entries(byNode).filter(([name]) => isKnown(name)));
  return {
    ...node,
    all: all.filter(isKnown),
    ...(peers !== undefined && { peers: known(peers) }),
    ...(advertised !== undefined && { advertised: mapped(advertised, known) }),
    ...(roles !== undefined && { roles: mapped(roles, (nodes) => nodes.filter(isKnown)) }),
    ...(cluster !== undefined && {
      cluster: cluster.filter(({ name }) => isKnown(name)).map((other) => amongMembers(other, members)),
    }),
  };
}

function mapped<Value>(
  record: Readonly<Record<string, Value>>,
  change: (value: Value) => Value,
): Record<string, Value> {
  return Object.fromEntries(Object.entries(record).map(([key, value]) => [key, change(value)]));
}
