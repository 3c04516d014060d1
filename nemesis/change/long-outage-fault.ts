import type { ProbeResult, QuorumFault } from '#interfaces';
import type { WindowActive } from '../fault-actions.ts';
import type { NamedQuorums } from '../quorum/named-quorums.ts';
import type { NodeTraits } from '../quorum/quorum-moment.ts';
import { ChangeStage, type ChangeStageParts } from './change-stage.ts';
import { probeText, type QuorumProbe } from './measured-step.ts';
import { longOutage, probeLongOutage } from './probe-long-outage.ts';
import { settle } from './settle.ts';
import { QuorumSets } from './station.ts';

type LongOutageParts = ChangeStageParts &
  Readonly<{ fault: QuorumFault; quorums: NamedQuorums; traits: NodeTraits; isRealTime: boolean }>;

/** Performs `quorum:long-outage` from its split to the recovery. It has taken effect if the nodes have done without a quorum to its end. */
export async function longOutageFault(parts: LongOutageParts): Promise<WindowActive> {
  const { fault, quorums, traits, isRealTime, clients } = parts;
  const [stage, station] = [new ChangeStage(parts), new QuorumSets(quorums)];
  const [hasLeader, keepsData] = [traits.isLeaderless !== true, traits.losesData !== true];
  const { watchMs, singlyMs, afterRestartMs } = longOutage[isRealTime ? 'real' : 'simulated'];
  const probes: QuorumProbe[] = [];
  let objection: string | null;
  clients.begin();
  try {
    const leader = await settle(stage, station, { hasLeader });
    const note = (probe: QuorumProbe): void => void probes.push(probe);
    const { watchedMs, lateRead } = await probeLongOutage(
      { stage, station, leader, note, isMeasured: false },
      {
        watchMs,
        singlyMs,
        afterRestartMs: keepsData ? afterRestartMs : 0,
      },
    );
    const certain = probes.find(({ isCertain }) => isCertain);
    const cutShort =
      watchedMs < watchMs ? `no node was left without a quorum after ${Math.round(watchedMs / 1000)} s` : null;
    objection = certain === undefined ? (lateRead ?? cutShort) : probeText(certain);
    // Correct nodes may have backed off for minutes.
    await (keepsData ? stage.restartAll(station.nodes) : stage.release());
    if (objection === null) await settle(stage, station, { hasLeader, backOffMs: keepsData ? 0 : watchMs + singlyMs });
  } finally {
    clients.end();
  }
  const restarted = keepsData ? ', and stayed apart after a restart' : '';
  const evidence = objection ?? `the nodes were split for at least ${watchMs / 1000} s${restarted}`;
  let healed = false;
  return {
    fault,
    probe: async (): Promise<ProbeResult> => ({ effective: objection === null && !healed, healed, evidence }),
    heal: async () => void (healed = true),
  };
}
