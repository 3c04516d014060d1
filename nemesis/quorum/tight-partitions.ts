import type { FaultStage } from '#interfaces';
import type { NamedQuorums } from './named-quorums.ts';
import { cutOff, quorumPartition } from './quorum-cuts.ts';
import type { QuorumMoment } from './quorum-moment.ts';
import { stageMs } from './stage-parts.ts';
import { tightSets } from './tight-sets.ts';

/** Long enough for several decisions, and shorter than usual election timeouts. */
const exactQuorumMs = 400;

/**
 * A tight fault for nodes whose rounds and timeouts are unknown. Exactly one phase-2 quorum decides, and then exactly one phase-1 quorum
 * has to find the decisions. It uses only partitions: a node that was paused may not be ready again before it has a leader. With unsafe
 * quorums both groups go on separately. null: the quorums do not allow it around this leader. Pure.
 */
export function tightPartitions(
  variant: 'tight-classic' | 'tight-fast',
  quorums: NamedQuorums,
  moment: QuorumMoment,
): readonly FaultStage[] | null {
  const path = variant === 'tight-classic' ? 'classic' : 'fast';
  const sets = tightSets(quorums, path, moment);
  if (sets === null) return null;
  const { nodes } = quorums;
  const { voters, reporters } = sets;
  const deciding = voters.length === nodes.length ? [] : [quorumPartition(variant, cutOff(nodes, voters))];
  const faults = [quorumPartition(variant, cutOff(nodes, reporters))];
  return [
    { name: `an exact ${path} quorum`, faults: deciding, forMs: exactQuorumMs },
    { name: 'an exact phase-1 quorum', faults, forMs: stageMs.election, untilLedBy: reporters },
    { name: 'it stays cut off', faults, forMs: null },
  ];
}
