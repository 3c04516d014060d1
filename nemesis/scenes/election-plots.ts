/** Scenes for nodes that elect no node that is behind, as in Raft. Their safety rests on the votes of an election, and not on a pick. */
import { without } from '../grudge.ts';
import type { LogDraft, Nodes } from './log-draft.ts';
import type { Scene } from './scene.ts';

/**
 * Each writes its steps into a draft, and returns the scene. `winsAtOnce`: candidates can win while their voters hear nobody else. Only then
 * can a restart come between a vote and the first entry of the winner. Pure, apart from the draft.
 */
export function electionPlots(winsAtOnce: boolean): readonly ((draft: LogDraft) => Scene)[] {
  return [longerLog, ...(winsAtOnce ? [secondVote] : []), shorterLog];
}

/** More than a new leader adds with an empty entry and a write. */
const lostEntries = 3;

/** The nodes that have elected one candidate restart, and are then asked by another one that has stood at the same time. */
function secondVote(draft: LogDraft): Scene {
  const one = draft.proposerIn(draft.othersThan(draft.leader));
  const other = draft.proposerIn(draft.othersThan(draft.leader, one), [draft.leader]);
  const first = draft.quorum('leader-change', [one], draft.othersThan(other));
  const second = draft.quorum('leader-change', [other], draft.othersThan(one, ...first), first.toReversed());
  draft.cutOff(...new Set([one, other]));
  draft.lead(one, { to: first });
  draft.restart(second.filter((node) => first.includes(node)));
  draft.lead(other, { to: second }, true);
  const waves = [{ to: draft.othersThan(one, other) }];
  draft.turn(one, 'write', waves);
  draft.turn(other, 'read', waves);
  return draft.endWithReadsAt(one, other);
}

/** An old leader has many entries that nobody else has, and has missed a write of its successor. It stands for election again. */
function longerLog(draft: LogDraft): Scene {
  const { leader } = draft;
  const successor = draft.proposerIn(draft.othersThan(leader));
  const promisers = draft.quorum('leader-change', [successor], draft.othersThan(leader));
  const voters = draft.quorum('classic', [successor], promisers, draft.othersThan(leader));
  draft.cutOff(successor);
  // Reads may not go through the log, and a write without an answer may take effect late. A cas has neither drawback.
  for (let entry = 0; entry < lostEntries; entry += 1) draft.tell(leader, 'cas', []);
  draft.lead(successor, { to: promisers });
  draft.turn(successor, 'write', [{ to: voters }]);
  draft.exchange(leader, without(voters, [leader]).slice(-1));
  return standsBehind(draft, leader, [successor, ...voters]);
}

/** A follower has missed a write, and stands for election. */
function shorterLog(draft: LogDraft): Scene {
  const { leader } = draft;
  const voters = draft.quorum('classic', [leader]);
  draft.turn(leader, 'write', [{ to: voters }]);
  return standsBehind(draft, draft.proposerIn(draft.othersThan(leader, ...voters), voters), [leader, ...voters]);
}

/** The candidate asks as few nodes that know the write as possible, and asks them last. It has to lose, or to learn the write. */
function standsBehind(draft: LogDraft, node: string, knowing: Nodes): Scene {
  const promisers = draft.quorum('leader-change', [node], draft.othersThan(...knowing), knowing.toReversed());
  draft.elect(node, promisers);
  draft.turn(node, 'read', [{ to: draft.quorum('classic', [node], promisers) }]);
  return draft.endWithReadsAt(node);
}
