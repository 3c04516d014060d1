import type { ProcessStart, System } from '#interfaces';

const host = '127.0.0.1';

/** All that a definition tells `once` of a node, without its ports and paths. Nodes with the same text share a result. Null: it has no such step. */
export function onceKey(system: System, node: string): string | null {
  const { process, container, nodes } = system;
  if (process !== undefined) {
    const start = loneStart(system, node, { dataDirectory: '/data', filesFolder: '/files', ports: [] });
    const command = process.once?.(start) ?? null;
    return command === null ? null : JSON.stringify([command, process.files?.(start)]);
  }
  const place = { name: node, index: nodes.indexOf(node), address: host, all: nodes };
  const script = container?.once?.(place) ?? null;
  // Each node may have another image.
  return script === null
    ? null
    : JSON.stringify([node, script, container?.environment(place), container?.files(place)]);
}

/** A start while no other node exists, so all those have the port 0. `ports`: its own one, and then its named ones. */
export function loneStart(
  { nodes, process }: System,
  node: string,
  { ports, ...paths }: Readonly<{ dataDirectory: string; filesFolder: string; ports: readonly number[] }>,
): ProcessStart & Readonly<{ filesFolder: string }> {
  const names = process?.portNames ?? [];
  const nowhere = Object.fromEntries(nodes.map((name) => [name, `${host}:0`]));
  return {
    node,
    installation: { node: '', sources: '' },
    directory: '',
    logFile: '',
    ...paths,
    isFirst: true,
    listen: { host, port: ports[0] ?? 0 },
    namedPorts: Object.fromEntries(names.map((name, at) => [name, ports[at + 1] ?? 0])),
    peers: Object.fromEntries(nodes.filter((name) => name !== node).map((name) => [name, { host, port: 0 }])),
    advertised: Object.fromEntries(names.map((name) => [name, nowhere])),
  };
}
