import { decimalNumber, UsageError } from '#foundation';
import { readDelayTable } from '#harness/plan';
import { zonesOfRun } from '#nemesis';
import { nodeNames, type QuorumModel, type QuorumSystem } from '#quorums';
import { type Circumstances, usualCircumstances } from '#quorums/report';
import { askedSystem } from './asked-system.ts';
import { noToday } from './asked-today.ts';

/** The options for failure probabilities and delays, which determine the cost of quorums. */
export type AskedCircumstances = Readonly<{
  failure?: string;
  zoneFailure?: string;
  latency?: string;
  zones?: string;
  today?: string;
}>;

const probability = { min: 0, max: 1 } as const;

/** @throws UsageError for a wrong probability or delay table, and for --zone-failure without zones */
export function askedCircumstances(
  { failure, zoneFailure, latency, zones, today }: AskedCircumstances,
  systems: readonly QuorumSystem[],
  model: QuorumModel = {},
): Circumstances {
  if (zoneFailure !== undefined && !systems.some(({ kind }) => kind === 'zones')) {
    throw new UsageError('--zone-failure needs a system with zones, such as examples/three-zones.json.');
  }
  const current = today === undefined || today === noToday ? null : todayIn(today, systems);
  const all = current === null ? systems : [...systems, current];
  const clusters = systems.map((system) => clusterOf(system, all));
  // Each node of every system has to be in one zone.
  const [asked = null] = zones === undefined ? [] : clusters.map((nodes) => zonesOfRun(zones, nodes));
  const known = asked ?? systems.find((system) => system.kind === 'zones')?.zones ?? [];
  return {
    failure: failure === undefined ? usualCircumstances.failure : decimalNumber('--failure', failure, probability),
    zoneFailure: zoneFailure === undefined ? null : decimalNumber('--zone-failure', zoneFailure, probability),
    delays: latency === undefined ? null : { ...readDelayTable(latency, known), compared: clusters.flat() },
    zones: asked,
    today: current,
    model,
  };
}

/** @throws UsageError if it names its nodes in another way than one of the systems */
function todayIn(text: string, systems: readonly QuorumSystem[]): QuorumSystem {
  const today = askedSystem(text, {});
  const other = systems.find((system) => !areOneCluster(system, today));
  if (other === undefined) return today;
  throw new UsageError(
    `--today ${text}: it has different nodes, and none of ${nodeNames(other).join(', ')}; give the nodes the same names in both.`,
  );
}

/** The nodes of a system, with those that join or leave it in `others`. */
function clusterOf(system: QuorumSystem, others: readonly QuorumSystem[]): readonly string[] {
  const nodes = [...new Set([system, ...others.filter((other) => areOneCluster(system, other))].flatMap(nodeNames))];
  if (nodes.length === nodeNames(system).length || !nodes.every(isNumbered)) return nodes;
  return nodes.toSorted((one, other) => Number(one.slice(1)) - Number(other.slice(1)));
}

function areOneCluster(one: QuorumSystem, other: QuorumSystem): boolean {
  const nodes = [one, other].flatMap(nodeNames);
  return new Set(nodes).size < nodes.length || nodes.every(isNumbered);
}

function isNumbered(node: string): boolean {
  return /^n\d+$/.test(node);
}
