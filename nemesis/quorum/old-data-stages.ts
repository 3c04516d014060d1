import type { Fault, FaultStage } from '#interfaces';
import { without } from '../grudge.ts';
import type { NamedQuorums } from './named-quorums.ts';
import type { QuorumMoment } from './quorum-moment.ts';
import { asleep } from './stage-parts.ts';

/**
 * The four stages in which a correct system loses a write: the nodes that two quorums share get their old data back. Each quorum is a
 * minimal set that can both elect and write, because it has to serve clients alone. The other nodes are killed and not cut off, since a
 * connection that survives a cut would deliver the write later. `OldDataFault` decides when a stage ends. Pure.
 */
export function oldDataStages(quorums: NamedQuorums, { leader, order }: QuorumMoment): readonly FaultStage[] {
  const { nodes, frontNodes } = quorums;
  const quorumWithout = (spared: readonly string[]): readonly string[] =>
    quorums.smallest(['leader-change', 'classic'], nodes, spared);
  const writers = quorumWithout([...without(order, [leader]), leader]);
  const readers = quorumWithout([...order.filter((node) => writers.includes(node)), ...order]);
  const only = (name: string, living: readonly string[]): FaultStage => ({
    name,
    faults: without(nodes, living).map((node): Fault => ({ kind: 'kill', nodes: [node] })),
    forMs: 0,
    clientsAt: living.filter((node) => frontNodes.includes(node)),
  });
  const shared = writers.filter((node) => readers.includes(node));
  return [
    { ...only('the data of the shared nodes is copied', nodes), faults: asleep(shared) },
    only('one quorum writes', writers),
    only('the shared nodes get their old data back', []),
    { ...only('another quorum reads', readers), forMs: null },
  ];
}
