import type { FoundNode } from '#harness/cluster';
import type { Role } from '#interfaces';
import { equalNodes, targetWords } from '#nemesis';

/**
 * The roles of a set-up. Nodes that all have the same image are equal. Else services such as `etcd0` and `etcd1` are the role `etcd`
 * if they share an image. Each other one is a role of its own. The nodes keep their order, which gives them their addresses.
 */
export function setUpRoles(found: readonly Pick<FoundNode, 'node' | 'origin'>[]): readonly Role[] {
  if (new Set(found.map(({ origin }) => origin)).size < 2) return equalNodes(found.map(({ node }) => node)).roles;
  const taken: readonly string[] = ['', 'clients', ...targetWords, ...found.map(({ node }) => node)];
  const roles = Map.groupBy(found, ({ node, origin }) => {
    const stem = stemOf(node);
    const isAlike = (one: (typeof found)[number]): boolean => stemOf(one.node) === stem;
    const span = found.slice(found.findIndex(isAlike), found.findLastIndex(isAlike) + 1);
    const isGroup = span.length > 1 && span.every((one) => isAlike(one) && one.origin === origin);
    return isGroup && !taken.includes(stem) ? stem : node;
  });
  // Test commands may go to any service.
  return [...roles].map(([name, members]) => ({ name, nodes: members.map(({ node }) => node), servesClients: true }));
}

function stemOf(node: string): string {
  return node.replace(/[-_.]?\d+$/, '');
}
