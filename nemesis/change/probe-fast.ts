import type { MessageGate } from '#interfaces';
import { without } from '../grudge.ts';
import { seeFastWrite, type WriteTrial } from './fast-writes.ts';
import type { Probing } from './probe-leaders.ts';

/** Measures the fast quorum that each node counts. A partition cannot show it, because the nodes would go on in a classic round. */
export async function probeFast(probing: Probing, gate: MessageGate): Promise<void> {
  const { stage, station, note } = probing;
  const { clients, cluster, signal } = stage;
  const load: WriteTrial['load'] = {
    set isHeld(isHeld: boolean) {
      if (isHeld) clients.begin();
      else clients.end();
    },
    repeatWrite: (node) => stage.writes([node], station.nodes, stage.answerMs).catch(() => false),
  };
  const leader = await probing.settle();
  const trial = { system: station.setting.quorums, leader, gate, clock: cluster.clock, load, signal };
  for (const [place, proposer] of without(station.fronts(), leader === null ? [] : [leader]).entries()) {
    const seen = await seeFastWrite({ ...trial, proposer }, station.voters);
    clients.begin();
    if (seen.kind === 'none' && place === 0) note(station.probe('fast', station.nodes, missed));
    if (seen.kind !== 'fast') return;
    const needed = [proposer, ...seen.voters];
    const spared = seen.voters.filter((node) => node !== proposer && node !== leader);
    note(
      station.probe('fast', needed, { hasWorked: true, isCertain: false }),
      ...spared.slice(0, 1).map((node) => station.probe('fast', without(needed, [node]), missed)),
    );
  }
}

const missed = { hasWorked: false, isCertain: false } as const;
