import type { NamedQuorums } from '../quorum/named-quorums.ts';
import type { PlayedScene } from '../scenes/scene.ts';
import { paxosRules } from './paxos-rules.ts';
import { seenAttempts } from './seen-attempts.ts';
import type { Story } from './situations.ts';

/** What the elections of a run have shown. */
export type ElectionHabits = Readonly<{ electsNoneBehind: boolean; mayPreVote: boolean }>;

/**
 * The ids of the rules that a scene has tested, from what was seen of it. `hasDatagrams`: the nodes are known to send some. Pure.
 */
export function testedRules(
  played: PlayedScene,
  quorums: NamedQuorums,
  hasDatagrams: boolean,
  { electsNoneBehind, mayPreVote }: ElectionHabits = { electsNoneBehind: false, mayPreVote: false },
): readonly string[] {
  const hasLeader = played.scene.leader !== undefined;
  const around = { quorums, hasLeader, isOrdered: hasLeader || !hasDatagrams };
  const attempts = seenAttempts(played, quorums, mayPreVote);
  const stories = [...attempts.entries()].flatMap(([place, first]) => {
    const later = attempts.slice(place + 1);
    return [[first, ...later] as const, ...(hasLeader ? withoutLateRival([first, ...later]) : [])];
  });
  return paxosRules
    .filter(({ situations, inElections = [] }) =>
      [...situations, ...(electsNoneBehind ? inElections : [])].some((isStaged) =>
        stories.some((story) => isStaged(story, around)),
      ),
    )
    .map(({ id }) => id);
}

/** With fewer scenes, it may be chance that no write was fast. */
const scenesForFastWrite = 15;

/**
 * Whether nodes with a leader never waited for a fast quorum where a classic one is smaller. Then their open requests may only look like
 * those of a fast round, as when a follower sends its request to all nodes. Pure.
 */
export function lacksFastWrites(scenes: readonly PlayedScene[], quorums: NamedQuorums): boolean {
  const led = scenes.filter(({ scene }) => scene.leader !== undefined);
  if (led.length < scenesForFastWrite || !quorums.has('fast')) return false;
  if (!quorums.hold('classic', quorums.smallest('fast', quorums.nodes, quorums.nodes).slice(0, -1))) return false;
  return !led.some((one) => seenAttempts(one, quorums).some(({ isFast, outcome }) => isFast && outcome === 'ok'));
}

/**
 * A rival that has missed a successful write, and hears nothing when it proposes after it, cannot spread that write. So the next request
 * finds what it would find without the rival. Empty: there is no such rival among the first attempts.
 */
function withoutLateRival(story: Story): readonly Story[] {
  const place = story.slice(0, 2).findIndex(({ request, outcome }) => request === 'write' && outcome === 'ok');
  const [write, rival, next] = place < 0 ? [] : story.slice(place);
  if (write === undefined || rival === undefined || next === undefined) return [];
  if (write.knowing.includes(rival.node) || rival.asked.length > 1) return [];
  const restarted = [...rival.restarted, ...next.restarted];
  const powerless = [...rival.powerless, ...next.powerless];
  const [first, ...later] = story;
  return [[first, ...later.toSpliced(place, 2, { ...next, restarted, powerless })]];
}
