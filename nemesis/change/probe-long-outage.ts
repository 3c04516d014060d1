import { without } from '../grudge.ts';
import type { QuorumProbe } from './measured-step.ts';
import type { Probing } from './probe-leaders.ts';
import type { Station } from './station.ts';

/** Nodes may give up on their peers after minutes, and go on without them. Only virtual time makes such a wait cheap, if requests are rare. */
export const longOutage = { watchMs: 180_000, lookEveryMs: 3000 } as const;

/** What succeeds within this time needs no outage, so the other probes judge it. */
const earlyMs = 5000;
const staysFor = { looks: 8, everyMs: 250 } as const;

type Group = readonly string[];

/**
 * Watches two groups at once: too few nodes for a write, with the leader, and too few for an election. All nodes restart afterwards,
 * because correct ones may have backed off for minutes.
 */
export async function probeLongOutage({ stage, station, settle, note }: Probing): Promise<void> {
  const leader = await settle();
  const watched = new Set(groupsOf(station, leader));
  await stage.split([...watched], station.nodes);
  const startMs = stage.nowMs;
  for (let turn = 0; stage.nowMs - startMs < longOutage.watchMs && watched.size > 0; turn += 1) {
    const isLate = stage.nowMs - startMs > earlyMs;
    for (const group of watched) {
      const fronts = station.fronts(group);
      const own = leader === null ? [] : await stage.leadersAmong(fronts);
      // At first each node is asked, because one of them may lead without saying so.
      const asked = turn === 0 ? fronts : own.length > 0 ? own : [fronts[turn % fronts.length] ?? ''];
      let hasWritten = false;
      for (const front of asked) hasWritten ||= await stage.writesOnce(front, group);
      const showsByLeader = !group.includes(leader ?? '') && !station.holds('classic', group);
      if (!hasWritten && !(showsByLeader && (await staysLeader(stage, own)))) continue;
      const phase = hasWritten && !station.holds('classic', group) ? 'classic' : 'phase1';
      watched.delete(group);
      const seen: Pick<QuorumProbe, 'hasWorked' | 'isCertain'> = {
        hasWorked: true,
        isCertain: hasWritten && (phase === 'classic' || leader !== null),
      };
      if (isLate) note({ ...station.probe(phase, group, seen), afterMs: Math.round(stage.nowMs - startMs) });
    }
    await stage.sleep(longOutage.lookEveryMs);
  }
  await stage.restartAll(station.nodes);
}

/** Some systems call a candidate the leader for a moment. */
async function staysLeader(stage: Probing['stage'], leaders: Group): Promise<boolean> {
  let staying = leaders;
  for (let look = 0; look < staysFor.looks && staying.length > 0; look += 1) {
    await stage.sleep(staysFor.everyMs);
    staying = await stage.leadersAmong(staying);
  }
  return staying.length > 0;
}

/** Neither group has a fast quorum, which takes writes without a leader. */
function groupsOf(station: Station, leader: string | null): readonly Group[] {
  const tooFew = (phase: QuorumProbe['phase'], wanted: Group): Group =>
    station.grown(wanted, (nodes) => station.holds(phase, nodes) || station.holds('fast', nodes)) ?? [];
  const others = without(station.nodes, [leader ?? '']);
  const writers = tooFew('classic', leader === null ? others : [leader, ...others]);
  const kept = leader === null || writers.includes(leader) ? writers : [];
  return [kept, tooFew('phase1', without(others, kept))].filter((group) => group.length > 0);
}
