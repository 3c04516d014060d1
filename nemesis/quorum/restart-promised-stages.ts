import type { FaultStage } from '#interfaces';
import { without } from '../grudge.ts';
import type { NamedQuorums } from './named-quorums.ts';
import { cutOff, quorumPartition } from './quorum-cuts.ts';
import type { QuorumMoment } from './quorum-moment.ts';
import { asleep, quietStage, stageMs, untilLedBy } from './stage-parts.ts';
import { tightSets } from './tight-sets.ts';

const restartMsMax = 3_000;
/** Enough for a restarted node to be connected again. */
const reconnectMs = 1_000;

/**
 * The stages in which only a promise on disk keeps Paxos safe. A phase-1 quorum promises a high round while the old leader sleeps. The
 * witnesses, which are also in a quorum with the old leader, restart before they vote. Then they meet only the old leader and its lower rounds.
 * In the end the first quorum goes on, and finds votes of the high round. null: the quorums or the nodes do not allow it. Pure.
 */
export function restartPromised(quorums: NamedQuorums, moment: QuorumMoment): readonly FaultStage[] | null {
  const sets = moment.losesData === true ? null : tightSets(quorums, 'classic', moment);
  if (sets === null || sets.shared.length === 0) return null;
  const { nodes } = quorums;
  const { voters, reporters, shared: witnesses } = sets;
  const around = (members: readonly string[]) =>
    members.length === nodes.length ? [] : [quorumPartition('restart-promised', cutOff(nodes, members))];
  const oldSide = around(voters);
  const newSide = around(reporters);
  const oldAsleep = asleep(without(voters, witnesses));
  const newAsleep = asleep(without(reporters, witnesses));
  const meeting = [...oldSide, ...newAsleep];
  const canElect = quorums.hold('leader-change', voters);
  return [
    quietStage,
    { name: 'the other nodes try higher rounds', faults: oldSide, forMs: stageMs.candidacy, clientsAt: [] },
    { name: 'a phase-1 quorum promises', faults: [...newSide, ...oldAsleep], ...untilLedBy(reporters) },
    {
      name: 'the witnesses are down while the others vote',
      faults: [...newSide, ...oldAsleep, { kind: 'kill', nodes: witnesses }],
      forMs: stageMs.votes,
      clientsAt: without(reporters, witnesses),
    },
    { name: 'they restart', faults: [...meeting, ...oldAsleep], forMs: 0, clientsAt: [], readyWithinMs: restartMsMax },
    {
      name: 'they meet the old leader',
      faults: meeting,
      forMs: reconnectMs,
      clientsAt: [moment.leader],
      readyWithinMs: 0,
    },
    ...(canElect ? [{ name: 'its side has a leader', faults: meeting, ...untilLedBy(voters) }] : []),
    { name: 'its side goes on', faults: meeting, forMs: reconnectMs, clientsAt: voters },
    { name: 'the phase-1 quorum goes on', faults: newSide, forMs: null, untilLedBy: reporters, readyWithinMs: 0 },
  ];
}
