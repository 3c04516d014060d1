import type { NamedQuorums } from '../quorum/named-quorums.ts';
import { type MixedSide, otherSide } from '../scenes/mixed-settings.ts';
import type { PlayedScene } from '../scenes/scene.ts';
import { except, meets } from './node-lists.ts';
import { type Attempt, isMinimal, seenAttempts } from './seen-attempts.ts';

/**
 * A node with the setting `learner` has acknowledged a write, and a node with the other setting has then run phase 1 and answered a read.
 * `isSplit`: exactly a fast quorum chose the write, and that phase 1 also heard a vote for another value of the round.
 */
export type HandOver = Readonly<{ learner: MixedSide; isFast: boolean; isSplit: boolean }>;

/** What a scene on nodes with two settings has put at stake. Null: nothing, or that is in doubt. Pure. */
export function seenHandOver(played: PlayedScene, quorums: Readonly<Record<MixedSide, NamedQuorums>>): HandOver | null {
  const { leader, changed = [] } = played.scene;
  const sideOf = (node: string): MixedSide => (changed.includes(node) ? 'to' : 'from');
  const attempts = { from: seenAttempts(played, quorums.from), to: seenAttempts(played, quorums.to) };
  const place = attempts.from.findLastIndex(({ request, outcome }) => request === 'write' && outcome === 'ok');
  const learner = sideOf(attempts.from[place]?.node ?? '');
  const write = attempts[learner][place];
  const read = attempts[otherSide(learner)].slice(place + 1).find(({ outcome }) => outcome === 'ok');
  if (write === undefined || read?.request !== 'read' || write.senders.some((node) => sideOf(node) !== learner))
    return null;
  if (sideOf(read.node) === learner || (leader !== undefined && !read.hasLed)) return null;
  const rival = attempts[learner][place - 1];
  const isRival = rival?.outcome === 'open' && rival.waves.length === 1 && !meets(rival.told, write.senders);
  // A fast quorum may be no larger than a classic one. Only a fast round lets two nodes propose at once then.
  const isFast = write.isFast || (isRival && rival.isFast && isMinimal(quorums[learner], 'fast', write.asked));
  // A read may propose nothing.
  const isSplit =
    isFast && isRival && rival.request !== 'read' && hearsRival({ rival, write, read }, quorums[otherSide(learner)]);
  return { learner, isFast, isSplit };
}

/** A node that knows the choice may report it, so that nothing is left to pick. Some quorums cannot do without that node. */
function hearsRival(
  { rival, write, read }: Readonly<Record<'rival' | 'write' | 'read', Attempt>>,
  quorums: NamedQuorums,
): boolean {
  const isAcceptor = (node: string): boolean => quorums.isAcceptor(node);
  const canAvoidLearner = quorums.hold('leader-change', except(quorums.nodes, write.senders));
  if (canAvoidLearner && meets(read.promisers, write.senders)) return false;
  return meets(except(rival.told, write.told).filter(isAcceptor), read.promisers);
}
