import { textTableRow } from '#foundation';
import type { NodeCosts } from './node-costs.ts';
import { sizesText } from './paxos-cluster.ts';
import { type PredictedMessages, predictedMessages, predictedTotal } from './predicted-messages.ts';
import type { QuorumMeasurement } from './quorum-benchmark.ts';

const columns = ['', 'sent', 'predicted', 'received', 'predicted', 'B sent', 'B received', 'cpu ms'];
const widths = [22, 6, 9, 8, 9, 7, 10, 6];

/** With a smaller share of fast decisions, the costs are not those of fast rounds. */
const fastShareMin = 0.9;

/** The report of one measurement: costs per decision for each role, and the share of the leader. */
export function quorumReport(measurement: QuorumMeasurement): readonly string[] {
  const { kind, nodes, costs } = measurement;
  const predicted = predictedMessages(kind, nodes);
  return [
    title(measurement),
    textTableRow(widths, columns),
    line('all nodes', costs.total, predictedTotal(predicted, nodes)),
    line('leader', costs.leader, predicted.leader),
    line('home node', costs.home, predicted.home),
    ...(nodes > 2 ? [line('each other node', costs.other, predicted.other)] : []),
    ...shares(measurement),
    ...remarks(measurement),
    '',
  ];
}

function title({ kind, nodes, sizes, decisions, newRounds, idleMessagesPerSecond }: QuorumMeasurement): string {
  const total = decisions.fast + decisions.classic;
  return [
    `${kind} rounds, ${nodes} nodes ${sizesText(sizes)}: ${total} decisions`,
    `${percent(decisions.fast / total)} fast`,
    `${newRounds} new rounds`,
    `${idleMessagesPerSecond.toFixed(0)} idle messages/s subtracted`,
  ].join(', ');
}

function line(role: string, costs: NodeCosts, predicted: PredictedMessages): string {
  return textTableRow(widths, [
    `  ${role}`,
    costs.sentMessages.toFixed(2),
    String(predicted.sent),
    costs.receivedMessages.toFixed(2),
    String(predicted.received),
    costs.sentBytes.toFixed(0),
    costs.receivedBytes.toFixed(0),
    costs.cpuMs.toFixed(3),
  ]);
}

/** Fast rounds with many recoveries also have the costs of classic rounds. */
function remarks({ kind, decisions: { fast, classic } }: QuorumMeasurement): readonly string[] {
  if (kind === 'classic' || fast >= fastShareMin * (fast + classic)) return [];
  return [
    `  less than ${percent(fastShareMin)} of the decisions are fast: repeat this on a quieter machine, or with fewer clients`,
  ];
}

/** The share of the leader in the costs of all nodes, and its ratio to the mean of the others. */
function shares({ nodes, costs }: QuorumMeasurement): readonly string[] {
  const quantities: readonly (readonly [string, (of: NodeCosts) => number])[] = [
    ['messages', ({ sentMessages, receivedMessages }) => sentMessages + receivedMessages],
    ['bytes', ({ sentBytes, receivedBytes }) => sentBytes + receivedBytes],
    ['processor time', ({ cpuMs }) => cpuMs],
  ];
  const parts = quantities.map(([name, quantity]) => {
    const leader = quantity(costs.leader);
    const total = quantity(costs.total);
    const follower = (total - leader) / (nodes - 1);
    return `${percent(leader / total)} of ${name} (${(leader / follower).toFixed(1)} : 1)`;
  });
  return [`  leader's share, and leader : mean follower: ${parts.join(', ')}`];
}

function percent(fraction: number): string {
  return `${(fraction * 100).toFixed(0)} %`;
}
