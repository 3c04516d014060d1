import type { FaultStage } from '#interfaces';
import { completeGrudge, without } from '../grudge.ts';
import type { NamedQuorums } from './named-quorums.ts';
import { quorumPartition } from './quorum-cuts.ts';
import type { QuorumMoment } from './quorum-moment.ts';
import { rivalQuorums } from './rival-quorums.ts';
import { quietStage, stageMs, untilLedBy } from './stage-parts.ts';

/**
 * The stages in which two phase-1 quorums without a common node each elect a leader. They start from the same term, so nodes whose rounds
 * have no owners get two leaders of one term. null: the quorums or the nodes do not allow it. Pure.
 */
export function rivalStages(quorums: NamedQuorums, moment: QuorumMoment): readonly FaultStage[] | null {
  const { leader, order, losesData = false, isLeaderless = false } = moment;
  const sides = isLeaderless ? null : rivalQuorums(quorums, [leader, ...without(order, [leader])]);
  if (sides === null) return null;
  const members = sides.flat();
  // Only a restart makes the old leader stand for election again.
  if (losesData && members.includes(leader)) return null;
  const split = quorumPartition('rivals', completeGrudge([...sides, without(order, members)]));
  const faults = [split];
  const restart: FaultStage = {
    name: 'two phase-1 quorums restart apart',
    faults: [{ kind: 'kill', nodes: members }, split],
    forMs: stageMs.asleep,
    clientsAt: [],
  };
  return [
    quietStage,
    ...(losesData ? [] : [restart]),
    { name: 'one phase-1 quorum elects a leader', faults, ...untilLedBy(sides[0]) },
    { name: 'the other one does too', faults, ...untilLedBy(sides[1]) },
    { name: 'both leaders get requests', faults, forMs: stageMs.votes, readyWithinMs: 0 },
    // A leader that hears no classic quorum soon gives up, so the split has to be short.
    { name: 'both reach all nodes', faults: [], forMs: stageMs.candidacy, readyWithinMs: 0 },
    { name: 'the two quorums are apart again', faults, forMs: null, readyWithinMs: 0 },
  ];
}
