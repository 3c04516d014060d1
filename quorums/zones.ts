import { QuorumSettingError } from './cardinality.ts';

/** A group of nodes that may fail together, such as a data centre. */
export type Zone = Readonly<{ name: string; nodes: readonly string[] }>;

/**
 * Divides `nodes` into zones: `a=n1,n2;b=n3` names them, and `3,2,2` counts them, in their order, as zones z1, z2 and z3.
 * @throws QuorumSettingError unless every node is in one zone
 */
export function parseZoneList(text: string, nodes: readonly string[]): readonly Zone[] {
  const zones = /^\d+(,\d+)*$/.test(text.trim()) ? countedZones(text, nodes) : text.split(';').map(namedZone);
  const placed = zones.flatMap((zone) => zone.nodes);
  const unknown = placed.find((node) => !nodes.includes(node));
  if (unknown !== undefined) refuse(text, `there is no node "${unknown}"; the nodes are ${nodes.join(', ')}`);
  const missing = nodes.find((node) => !placed.includes(node));
  if (missing !== undefined) refuse(text, `${missing} is in no zone`);
  const twice = placed.find((node, place) => placed.indexOf(node) !== place);
  if (twice !== undefined) refuse(text, `${twice} is in two zones`);
  const names = zones.map(({ name }) => name);
  if (new Set(names).size < names.length) refuse(text, 'two zones have the same name');
  return zones;
}

function countedZones(text: string, nodes: readonly string[]): readonly Zone[] {
  const sizes = text.split(',').map(Number);
  const sum = sizes.reduce((total, size) => total + size, 0);
  if (sizes.includes(0)) refuse(text, 'a zone needs at least one node');
  if (sum !== nodes.length) refuse(text, `the sizes add up to ${sum} nodes, but there are ${nodes.length}`);
  let first = 0;
  return sizes.map((size, place) => {
    const zone = { name: `z${place + 1}`, nodes: nodes.slice(first, first + size) };
    first += size;
    return zone;
  });
}

function namedZone(text: string): Zone {
  const [, name = '', members = ''] = /^\s*([^\s=,;@+]+)\s*=\s*(\S.*)$/.exec(text) ?? [];
  if (name === '') refuse(text, 'zones have the form "a=n1,n2;b=n3", or "2,1" for their sizes');
  return { name, nodes: members.split(',').map((node) => node.trim()) };
}

function refuse(text: string, why: string): never {
  throw new QuorumSettingError(`"${text.trim()}": ${why}`);
}
