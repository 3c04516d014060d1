import { OperatingError } from '#foundation';
import type { ChangeStage } from './change-stage.ts';
import type { QuorumSets } from './station.ts';

/** A whole cluster may need much longer than a quorum, for example to replay its logs. */
const wholePatienceFactor = 2;
const lookEveryMs = 250;
/** After a heal, a candidate may still collect its promises. */
const steadyMs = 750;

/**
 * Waits until the whole cluster takes writes, and exactly one node leads if the system has a leader. Returns that node. `backOffMs`: the
 * nodes may wait so long before they try again. @throws OperatingError
 */
export async function settle(
  stage: ChangeStage,
  station: QuorumSets,
  { hasLeader, backOffMs = 0 }: Readonly<{ hasLeader: boolean; backOffMs?: number }>,
): Promise<string | null> {
  const fronts = station.fronts();
  const wholePatienceMs = wholePatienceFactor * stage.patienceMs + backOffMs;
  const endMs = stage.nowMs + wholePatienceMs;
  let hasWritten = false;
  let steady: Readonly<{ leaders: readonly string[]; sinceMs: number }> = { leaders: [], sinceMs: 0 };
  while (await stage.writes([...new Set([...steady.leaders, ...fronts])], station.nodes, endMs - stage.nowMs)) {
    if (!hasLeader) return null;
    hasWritten = true;
    const leaders = await stage.leadersAmong(fronts);
    if (leaders.join() !== steady.leaders.join()) steady = { leaders, sinceMs: stage.nowMs };
    else if (leaders.length === 1 && stage.nowMs - steady.sinceMs >= steadyMs) return leaders.join();
    await stage.sleep(lookEveryMs);
  }
  if (hasWritten) throw new Error('"leader" was not true for exactly one node, so the quorums could not be measured');
  throw outage(`no write succeeded in ${wholePatienceMs / 1000} s although all nodes were up`);
}

export function outage(sentence: string): OperatingError {
  return new OperatingError('NODE_NOT_READY', sentence);
}
