import { UsageError } from '#foundation';
import type { NodesInRoles } from '#interfaces';
import { clientNodes, votingNodes } from '#nemesis';
import { expectedLatencies, nodeNames, type QuorumSystem } from '#quorums';
import { type DelayTable, delaysBetween, geographyOf } from '#quorums/report';

/** The table of `--latency`, for the nodes of one cluster and with their names. */
export type LatencyPlaces = Readonly<{
  /** From the node of the row to the node of the column, in the order of the cluster's nodes. */
  delaysMs: readonly (readonly number[])[];
  /** The leader of the table, and the nodes that would give the same times as leaders. */
  leaders: readonly string[];
  /** A node that is listed several times has more weight. */
  clients: readonly string[];
  /** No quorum can answer any node sooner. */
  writeMinMs: number;
  /** Whether two nodes would give the same times as leaders. */
  areAlike: (one: string, other: string) => boolean;
}>;

/** The table may call an acceptor as the quorums do, such as `n1`. Pure. @throws UsageError if it lacks a node, or none of its clients can be used */
export function latencyPlaces(cluster: NodesInRoles, quorums: QuorumSystem, table: DelayTable): LatencyPlaces {
  const { nodes } = cluster;
  const [voters, takers] = [votingNodes(cluster), clientNodes(cluster)];
  const rowOf = (node: string): string =>
    table.nodes.includes(node) ? node : (nodeNames(quorums)[voters.indexOf(node)] ?? node);
  const rows = nodes.map(rowOf);
  const { delaysMs, leader, homes } = geographyOf(rows, table);
  const clients = homes.flatMap((home) => takers.find((node) => node === nodes[home]) ?? []);
  if (clients.length === 0) throw new UsageError(`--latency has no client among ${takers.join(', ')}.`);
  const ofVoters = delaysBetween(voters.map(rowOf), table, '--latency');
  /** The time of a write at the leader itself. */
  const ownTimes = voters.map((_, at) => expectedLatencies(quorums, { delaysMs: ofVoters, leader: at, homes: [at] }));
  const ownMs = (node: string): number | undefined => ownTimes[voters.indexOf(node)]?.classic?.medianMs;
  const weightOf = (node: string): number => clients.filter((client) => client === node).length;
  const areAlike = (one: string, other: string): boolean =>
    ownMs(one) === ownMs(other) &&
    weightOf(one) === weightOf(other) &&
    haveSameDelays(delaysMs, nodes.indexOf(one), nodes.indexOf(other));
  const named = nodes[leader] ?? '';
  const first = table.leader === null && !takers.includes(named) ? (takers[0] ?? named) : named;
  const quorumsMs = ownTimes.flatMap(({ classic, fast }) => [classic, fast].flatMap((path) => path?.medianMs ?? []));
  return {
    delaysMs,
    leaders: takers.filter((node) => areAlike(first, node)),
    clients,
    writeMinMs: nodes.length === voters.length ? Math.min(...quorumsMs) : 0,
    areAlike,
  };
}

function haveSameDelays(ms: LatencyPlaces['delaysMs'], one: number, other: number): boolean {
  if (one < 0 || other < 0) return false;
  return ms.every(
    (row, third) =>
      third === one || third === other || (row[one] === row[other] && ms[one]?.[third] === ms[other]?.[third]),
  );
}
