import type { ClusterNode } from '#interfaces';

/** `node` with the named ports of its definition. Containers reach each other by name. */
export function inContainer(node: ClusterNode, namedPorts: ClusterNode['namedPorts']): ClusterNode {
  if (namedPorts === undefined) return node;
  const addresses = (port: number): Readonly<Record<string, string>> =>
    Object.fromEntries(node.all.map((name) => [name, `${name}:${port}`]));
  const advertised = Object.fromEntries(Object.entries(namedPorts).map(([name, port]) => [name, addresses(port)]));
  return { ...node, namedPorts, advertised };
}
