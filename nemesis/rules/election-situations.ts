/** The situations of nodes that elect no node that is behind, as in Raft. All are pure, and false in doubt. */
import type { NamedQuorums } from '../quorum/named-quorums.ts';
import type { PlayedScene } from '../scenes/scene.ts';
import { areAll, common, except, meets } from './node-lists.ts';
import { type Attempt, isMinimal, seenAttempts } from './seen-attempts.ts';
import type { Situation } from './situations.ts';

/** How an election ended for a node that had missed a successful write. */
export type Candidacy = 'won' | 'lost';

/** Such a node may also win in Raft, if the old leader has brought it up to date meanwhile. */
const lossesPerWin = 3;

/** Whether these ends are those of nodes that elect no node that is behind. */
export function electsNoneBehind(candidacies: readonly Candidacy[]): boolean {
  const wins = candidacies.filter((end) => end === 'won').length;
  return candidacies.length - wins > lossesPerWin * wins;
}

/** With fast rounds there are none, because no node is then known to have all that was chosen. */
export function candidaciesBehind(played: PlayedScene, quorums: NamedQuorums): readonly Candidacy[] {
  if (quorums.has('fast')) return [];
  return seenAttempts(played, quorums).flatMap((write, place, all) => {
    const next = electedAfter(write, all.slice(place + 1));
    return next === undefined ? [] : write.knowing.includes(next.node) ? 'lost' : 'won';
  });
}

/** A node that has missed a successful write asks a phase-1 quorum to elect it, and the winner answers a read. */
export const candidateIsBehind: Situation = ([write, ...later]) => electedAfter(write, later) !== undefined;

/** The same, and only the last node that it asks has a reason to refuse. */
export const lastRefusalMatters: Situation = ([write, ...later], { quorums }) => {
  const { canvassed = [] } = electedAfter(write, later) ?? {};
  return isMinimal(quorums, 'leader-change', canvassed) && !meets(canvassed.slice(0, -1), write.knowing);
};

/** The only nodes that know of an election restart, and are then asked by another candidate or by the old leader. */
export function lostElectionVote(loss: 'restarted' | 'powerless'): Situation {
  return ([winner, old]) => {
    if (areAll(common(winner.promisers, winner.canvassedByRival), winner[loss])) return true;
    if (old?.hasLed !== true || old.node === winner.node || old.request !== 'write' || old.promisers.length > 0)
      return false;
    return areAll(common(old.asked, winner.told), common(except(winner.promisers, winner.knowing), old[loss]));
  };
}

/** The read after the next election, if its candidate had missed the write. The requests in between must not have spread that write. */
function electedAfter(write: Attempt, later: readonly Attempt[]): Attempt | undefined {
  if (write.request !== 'write' || write.outcome !== 'ok') return undefined;
  const next = later.find(({ canvassed, asked }) => canvassed.length > 0 || meets(asked, write.knowing));
  const [candidate] = next?.canvassed ?? [];
  const isBehind = candidate !== undefined && !write.knowing.includes(candidate);
  return isBehind && next?.request === 'read' && next.outcome === 'ok' ? next : undefined;
}
