import { assertMeaningfulSystem } from '../systems/meaningful-system.ts';
import { nodeNames } from '../systems/nodes.ts';
import type { QuorumSystem } from '../systems/system.ts';
import { byPath, type PathSide, type QuorumPath } from './quorum-paths.ts';
import { quorumsBySize } from './quorums-by-size.ts';

/**
 * The average time that each path waits for its quorum, in units of the mean reply time, if reply times are independent and
 * exponential. The fast path waits for replies from all; on the other paths the leader's own reply takes no time.
 * A recovery waits for reports that settle every collision, and then for a classic quorum; the leader may notice the collision
 * later. Null: the path exists only with fast rounds, or the result is too expensive to compute.
 * `leader` is a node's index; it matters only where nodes differ. protocol.md 3.2.
 * @throws QuorumSettingError for an invalid system
 */
export function expectedWaitingTimes(system: QuorumSystem, leader = 0): Readonly<Record<QuorumPath, number | null>> {
  assertMeaningfulSystem(system);
  return byPath(system, (phases) => {
    const times = phases.map((phase) => waitingTime({ system, phase }, phase === 'fast' ? null : leader));
    return times.reduce((sum, time) => (sum === null || time === null ? null : sum + time), 0);
  });
}

/**
 * After k of n replies the next one takes 1/(n - k) on average, and any k nodes are equally likely to be the first. Each such
 * interval counts with the probability that these k are not yet a quorum. For sizes this is H(n) - H(n - k).
 */
function waitingTime(side: PathSide, local: number | null): number | null {
  const known = local === null ? 0 : 1;
  const remote = nodeNames(side.system).length - known;
  const quorums = quorumsBySize(side, local);
  if (quorums === null) return null;
  let time = 0;
  let sets = 1;
  for (let replies = 0; replies < remote; replies += 1) {
    time += (1 - (quorums[replies + known] ?? 0) / sets) / (remote - replies);
    sets = (sets * (remote - replies)) / (replies + 1);
  }
  return time;
}
