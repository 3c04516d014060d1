import type { FaultStage } from '#interfaces';
import { without } from '../grudge.ts';

/** Longer than most election timeouts. */
const aloneMs = 700;
/** A new fast round can take a while. */
const untilLeaderMs = 3_000;
/** Enough time for requests that waited for a leader. */
const settledMs = 500;

/**
 * Makes `successor` the leader, in a fast round if `roundKind` is fast. While all other nodes are down, it becomes a
 * candidate. When they return, it contacts them before any of them can time out.
 */
export function handOverStages(
  successor: string,
  nodes: readonly string[],
  roundKind: 'classic' | 'fast',
): readonly FaultStage[] {
  const others = without(nodes, [successor]);
  const kind = roundKind === 'fast' ? ({ untilRound: 'fast' } as const) : {};
  return [
    { name: `all but ${successor} are down`, faults: [{ kind: 'kill', nodes: others }], forMs: aloneMs },
    { name: `${successor} is to lead`, faults: [], forMs: untilLeaderMs, untilLedBy: [successor], ...kind },
    { name: `${successor} leads`, faults: [], forMs: settledMs },
  ];
}
