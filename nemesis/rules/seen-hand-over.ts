import type { NamedQuorums } from '../quorum/named-quorums.ts';
import { type MixedSide, otherSide } from '../scenes/mixed-settings.ts';
import type { PlayedScene } from '../scenes/scene.ts';
import { except, meets } from './node-lists.ts';
import { type Attempt, isMinimal, seenAttempts } from './seen-attempts.ts';

/**
 * Where a node had to pick between a write that exactly a fast quorum had chosen, and another value of that round: in its phase 1
 * (`election`), as the leader that recovers the instance (`recovery`), or in a phase 1 before the votes reached the writer (`late`).
 */
export type SplitPick = 'election' | 'recovery' | 'late';

/**
 * A node with the setting `learner` has got the votes for a write, and a node with the other setting has answered a read.
 * `isByFollower`: the writer acknowledged a fast write without its leader.
 */
export type HandOver = Readonly<{ learner: MixedSide; isByFollower: boolean; pick: SplitPick | null }>;

type Story = Readonly<Record<'rival' | 'write' | 'read', Attempt>>;

/** What a scene on nodes with two settings has put at stake. Null: nothing, or that is in doubt. Pure. */
export function seenHandOver(played: PlayedScene, quorums: Readonly<Record<MixedSide, NamedQuorums>>): HandOver | null {
  const { leader, changed = [] } = played.scene;
  const sideOf = (node: string): MixedSide => (changed.includes(node) ? 'to' : 'from');
  const attempts = { from: seenAttempts(played, quorums.from), to: seenAttempts(played, quorums.to) };
  const place = attempts.from.findLastIndex(({ request, resumes }) => request === 'write' && resumes === null);
  const learner = sideOf(attempts.from[place]?.node ?? '');
  const [own, other] = [quorums[learner], quorums[otherSide(learner)]];
  const [rival, write] = [attempts[learner][place - 1], attempts[learner][place]];
  const read = attempts[otherSide(learner)].slice(place + 1).find(({ resumes }) => resumes === null);
  if (write === undefined || read?.request !== 'read' || read.outcome !== 'ok') return null;
  if (write.senders.some((node) => sideOf(node) !== learner) || sideOf(read.node) === learner) return null;
  if (leader !== undefined && !read.hasLed) return null;
  // A read may propose nothing.
  const isRival =
    rival?.outcome === 'open' &&
    rival.request !== 'read' &&
    rival.waves.length === 1 &&
    !meets(rival.told, write.senders);
  const story = isRival ? { rival, write, read } : null;
  if (write.outcome !== 'ok') {
    const isLate = story !== null && hearsRival(story, other) && own.hold('fast', lateVoters(played, write));
    return isLate ? { learner, isByFollower: false, pick: 'late' } : null;
  }
  // A fast quorum may be no larger than a classic one. Only a fast round lets two nodes propose at once then.
  const isFast = write.isFast || (isRival && rival.isFast && isMinimal(own, 'fast', write.asked));
  const isByFollower = isFast && leader !== undefined && !write.hasLed && write.senders.length === 1;
  if (!isFast || story === null) return { learner, isByFollower, pick: null };
  const isRecovered = story.rival.node === leader && read.node === leader && !write.told.includes(leader);
  return { learner, isByFollower, pick: isRecovered ? 'recovery' : hearsRival(story, other) ? 'election' : null };
}

/** A node that knows the choice may report it, so that nothing is left to pick. Some quorums cannot do without that node. */
function hearsRival({ rival, write, read }: Story, quorums: NamedQuorums): boolean {
  const isAcceptor = (node: string): boolean => quorums.isAcceptor(node);
  const canAvoidLearner = quorums.hold('leader-change', except(quorums.nodes, write.senders));
  if (canAvoidLearner && meets(read.promisers, write.senders)) return false;
  return meets(except(rival.told, write.told).filter(isAcceptor), read.promisers);
}

/** The writer, and its voters whose held messages have reached it in turns of their own. */
function lateVoters({ scene, steps }: PlayedScene, write: Attempt): readonly string[] {
  const reaching = scene.steps.flatMap((step, place) =>
    step.kind === 'turn' && steps[place]?.waves?.some(({ reached }) => reached.includes(write.node)) ? step.node : [],
  );
  return [write.node, ...reaching.filter((node) => write.told.includes(node))];
}
