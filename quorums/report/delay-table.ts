import { UsageError } from '#foundation';
import type { Geography, Zone } from '#quorums';

/** One-way delays between nodes in ms, the leader, and the nodes that have clients. */
export type DelayTable = Readonly<{
  nodes: readonly string[];
  /** Delay from the node of the row to the node of the column; 0 from a node to itself. */
  ms: readonly (readonly number[])[];
  /** Null: the first node of a system. */
  leader: string | null;
  /** The nodes that have clients; null: all of them. */
  clients: readonly string[] | null;
  /** The nodes of all compared systems. A system that lacks one of them does without it as its leader or client. */
  compared?: readonly string[];
}>;

/** Parses a table from JSON. It may name `zones` instead of nodes. @throws UsageError */
export function delayTable(value: unknown, zones: readonly Zone[] = []): DelayTable {
  if (typeof value !== 'object' || value === null) throw new UsageError('the table is not an object');
  if ('zones' in value) return delayTable(betweenNodes(value, zones));
  const { nodes, ms, leader = null, clients = null, ...others } = value as Readonly<Record<string, unknown>>;
  const [unknown] = Object.keys(others);
  if (unknown !== undefined) throw new UsageError(`the key "${unknown}" is unknown`);
  if (!isNames(nodes)) throw new UsageError('"nodes" must be a list of names');
  if (new Set(nodes).size < nodes.length) throw new UsageError('"nodes" names a node twice');
  if (!isSquare(ms, nodes.length)) {
    throw new UsageError(`"ms" must have ${nodes.length} rows of ${nodes.length} delays >= 0, one for each node`);
  }
  const away = nodes.findIndex((_, index) => ms[index]?.[index] !== 0);
  if (away >= 0)
    throw new UsageError(`"ms" has a delay of ${ms[away]?.[away]} from ${nodes[away]} to itself; it must be 0`);
  if (leader !== null && !(typeof leader === 'string' && nodes.includes(leader))) {
    throw new UsageError('"leader" must be one of the nodes');
  }
  if (clients !== null && !(isNames(clients) && clients.every((client) => nodes.includes(client)))) {
    throw new UsageError('"clients" must be a list of nodes');
  }
  return { nodes, ms, leader, clients };
}

/** Expands a table of zones into a table of nodes. The delay from a zone to itself is that between two of its nodes. */
function betweenNodes(
  { zones: names, ms, ...others }: Readonly<Record<string, unknown>>,
  zones: readonly Zone[],
): object {
  if (zones.length === 0) throw new UsageError('a table of zones needs --zones');
  if ('nodes' in others) throw new UsageError('"zones" and "nodes" cannot be combined');
  if (!isNames(names) || !zones.every(({ name }) => names.includes(name))) {
    throw new UsageError(`"zones" must be a list with ${zones.map(({ name }) => name).join(', ')}`);
  }
  if (!isSquare(ms, names.length)) {
    throw new UsageError(`"ms" must have ${names.length} rows of ${names.length} delays >= 0, one for each zone`);
  }
  const members = zones.flatMap(({ name, nodes }) => nodes.map((node) => ({ node, row: names.indexOf(name) })));
  return {
    ...others,
    nodes: members.map(({ node }) => node),
    ms: members.map((from) => members.map((to) => (from === to ? 0 : ms[from.row]?.[to.row]))),
  };
}

/**
 * The part of the table for these nodes.
 * @throws UsageError when the table lacks one of them, or its leader or a client is not among them
 */
export function geographyOf(nodes: readonly string[], table: DelayTable): Geography {
  const place = (node: string): number => {
    const index = nodes.indexOf(node);
    if (index >= 0) return index;
    throw new UsageError(`--latency names ${node} as leader or client, but the nodes are ${nodes.join(', ')}.`);
  };
  const isElsewhere = (node: string): boolean => !nodes.includes(node) && table.compared?.includes(node) === true;
  const clients = table.clients?.filter((node) => !isElsewhere(node)) ?? [];
  return {
    delaysMs: delaysBetween(nodes, table, '--latency'),
    leader: table.leader === null || isElsewhere(table.leader) ? 0 : place(table.leader),
    homes: (clients.length === 0 ? nodes : clients).map(place),
  };
}

/**
 * The delays from each of these nodes to each other one. `option`: the option that named the table.
 * @throws UsageError when the table lacks one of them
 */
export function delaysBetween(
  nodes: readonly string[],
  table: Pick<DelayTable, 'nodes' | 'ms'>,
  option: string,
): readonly (readonly number[])[] {
  const rows = nodes.map((node) => {
    const row = table.nodes.indexOf(node);
    if (row >= 0) return row;
    throw new UsageError(`${option} has no delays for ${node}; its nodes are ${table.nodes.join(', ')}.`);
  });
  return rows.map((from) => rows.map((to) => table.ms[from]?.[to] ?? 0));
}

function isNames(value: unknown): value is readonly string[] {
  return Array.isArray(value) && value.length > 0 && value.every((name) => typeof name === 'string');
}

function isSquare(value: unknown, size: number): value is readonly (readonly number[])[] {
  const isDelay = (delay: unknown): boolean => Number.isFinite(delay) && Number(delay) >= 0;
  const isRow = (row: unknown): boolean => Array.isArray(row) && row.length === size && row.every(isDelay);
  return Array.isArray(value) && value.length === size && value.every(isRow);
}
