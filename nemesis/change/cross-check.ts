import { without } from '../grudge.ts';
import type { ChangeStage } from './change-stage.ts';
import type { QuorumSets } from './station.ts';

/** `leader`: the one before the cluster was split. Null: the system has none. */
type Split = Readonly<{ stage: ChangeStage; station: QuorumSets; leader: string | null }>;

/** `node` has served a request for `key`, while it could reach only `side`. */
type Served = Readonly<{ node: string; side: readonly string[]; key: string }>;

/**
 * A write that has timed out may have reached the node, and excuses one read. Without registers, the workload chooses the operations, and so
 * many turns include reads and writes of the same data.
 */
const turnsMax = { registers: 3, drawn: 10 } as const;
const readsMs = 3000;

/**
 * Keeps a node cut off, and connects the others. They read and overwrite its key, and the node reads it again. If its answers were wrong, the
 * history then has a lost write or a stale read.
 */
export async function crossCheck(split: Split, { node, side, key }: Served): Promise<void> {
  const { stage, station } = split;
  // The others may have lost their leader, and need the rest of the side to elect one.
  for (const apart of side.length > 1 ? [side, [node]] : [side]) {
    if (!canWriteWithout(split, apart)) continue;
    const others = without(station.nodes, apart);
    await stage.split([apart, others], station.nodes);
    const serve = async (f: 'read' | 'write'): Promise<boolean> => {
      const patience = { withinMs: stage.patienceMs, answering: others };
      return (await stage.insist(station.fronts(others), () => ({ f, key }), patience)) !== null;
    };
    let turns = 0;
    while (
      turns < turnsMax[stage.clients.hasRegisters ? 'registers' : 'drawn'] &&
      (await serve('read')) &&
      (await serve('write'))
    ) {
      await stage.insist([node], () => ({ f: 'read', key }), { withinMs: readsMs, answering: apart });
      turns += 1;
    }
    if (turns > 0) return;
  }
}

/** Whether the quorums let the other nodes take a write. If not, `side` is right to answer reads. Pure. */
export function canWriteWithout({ station, leader }: Omit<Split, 'stage'>, side: readonly string[]): boolean {
  const others = without(station.nodes, side);
  return station.holds('classic', others) && (others.includes(leader ?? '') || station.holds('phase1', others));
}
