import type { ClusterNode } from '#interfaces';

/** Why `ports` of a definition cannot be used; null if it can. */
export function portsObjection(ports: unknown): string | null {
  const isPort = ([name, port]: [string, unknown]): boolean =>
    /^[A-Za-z]\w*$/.test(name) && typeof port === 'number' && Number.isInteger(port) && port >= 1 && port <= 65_535;
  if (typeof ports === 'object' && ports !== null && Object.entries(ports).every(isPort)) return null;
  return '"ports" takes names of letters, digits and "_" with port numbers, such as "ports: { raft: 2380 }".';
}

/** `node` with the named ports of its definition. Containers reach each other by name. */
export function inContainer(node: ClusterNode, namedPorts: ClusterNode['namedPorts']): ClusterNode {
  if (namedPorts === undefined) return node;
  const addresses = (port: number): Readonly<Record<string, string>> =>
    Object.fromEntries(node.all.map((name) => [name, `${name}:${port}`]));
  const advertised = Object.fromEntries(Object.entries(namedPorts).map(([name, port]) => [name, addresses(port)]));
  return { ...node, namedPorts, advertised };
}
