/** Scenes about the number of votes that elect a node. They also work if nodes ask for pre-votes, or refuse candidates while they hear a leader. */
import { without } from '../grudge.ts';
import { common, type Nodes } from '../rules/node-lists.ts';
import { joined } from './draw-quorums.ts';
import type { LogDraft } from './log-draft.ts';
import type { Scene } from './scene.ts';

/** No node hears a leader or is behind, so none has a reason to refuse. The round trips of the winner show how many answers it waits for. */
export function plainElection(draft: LogDraft): Scene {
  const { leader } = draft;
  const node = draft.proposerIn(draft.othersThan(leader));
  const promisers = draft.quorum('leader-change', [node], draft.othersThan(leader));
  draft.cutOff(...draft.quorums.frontNodes);
  draft.elect(node, promisers);
  draft.turn(node, 'write', [{ to: promisers }]);
  return draft.endWithReadsAt(node);
}

/**
 * The last node of a phase-1 quorum answers the first requests of a candidate, and then votes for a write of the old leader. Its held answer
 * completes a pre-vote, so only the vote can stop the candidate, which asks that node last.
 *
 * A leader may give up without a quorum, and its followers may refuse candidates. So some followers keep it in office before the write, and
 * the voters of the write do afterwards. `waits`: the election begins only when those first followers have timed out.
 */
export function writeBeforeVote(draft: LogDraft, waits: boolean): Scene {
  const { leader, quorums } = draft;
  const path = quorums.has('fast') ? 'fast' : 'classic';
  const node = draft.proposerIn(draft.othersThan(leader));
  const promisers = draft.quorum('leader-change', [node], draft.othersThan(leader));
  const outsiders = draft.othersThan(node, ...promisers);
  const voters = draft.quorum(path, [leader], outsiders, promisers.toReversed());
  const keepers = draft.quorum('classic', [leader], outsiders, promisers);
  const knowing = [leader, ...voters];
  const canStand = (nodes: Nodes): Nodes => common(nodes, quorums.frontNodes);
  const away = joined([node], draft.othersThan(leader, ...keepers));
  draft.cutOffUntil(away, canStand(away));
  // A pre-vote may count only until the next timeout of the candidate, so its attempt has to be fresh.
  draft.cutOffUntil(away, [node]);
  draft.tell(node, 'resume', common(promisers, knowing));
  draft.turn(leader, 'write', [{ to: voters }]);
  if (waits) draft.cutOffUntil(draft.othersThan(...knowing), canStand(without(common(promisers, keepers), knowing)));
  draft.lead(node, { to: promisers });
  draft.turn(node, 'read', [{ to: draft.quorum('classic', [node], promisers) }]);
  return draft.endWithReadsAt(node);
}
