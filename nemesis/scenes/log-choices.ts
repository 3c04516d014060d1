/** The ways in which a write gets chosen in one instance of a log, with as few votes as possible. Each adds its steps to a draft. */
import { without } from '../grudge.ts';
import { joined } from './draw-quorums.ts';
import type { LogDraft, Nodes } from './log-draft.ts';
import { logPolicy as policy } from './scene-policy.ts';

export type Choice = Readonly<{
  /** The nodes that know that the write is chosen. */
  learners: Nodes;
  /** Its other voters. The next leader asks the last ones, because a learner that waits for too few would not have reached them. */
  voters: Nodes;
  /** The nodes with a vote for another value in the same instance. */
  losers: Nodes;
  /** A node that has missed the write and still proposes, and whether it has a request already. */
  rival?: Readonly<{ node: string; hasRequest: boolean }>;
  /** The write has no answer. Only these nodes know of the hole before it, or of its first round, so the next leader avoids them. */
  avoided?: Nodes;
  /** The node that has to lead next (default: any). */
  successor?: string;
}>;

/** A fast quorum chooses the write, and the other nodes may vote for a rival. `missing`: the nodes that should be the others. */
export function chosenFast(
  draft: LogDraft,
  missing: Nodes = draft.has(policy.leaderMisses) ? [draft.leader] : [],
): Choice {
  const { leader } = draft;
  const proposer = draft.proposerIn(draft.othersThan(...missing));
  // In some stores only the leader counts the votes.
  const goesVia = proposer !== leader && !missing.includes(leader) && draft.has(policy.throughLeader);
  const learners = goesVia ? [proposer, leader] : [proposer];
  const voters = draft.quorum('fast', learners, draft.othersThan(...missing));
  const others = draft.othersThan(...learners, ...voters);
  const node = others.find((one) => draft.quorums.frontNodes.includes(one));
  const hasRequest =
    node !== undefined && draft.has(policy.rivalFirst[draft.trouble === 'none' ? 'calm' : 'withRestart']);
  if (hasRequest) draft.tell(node, draft.rng.pick(policy.rivalRequests), others);
  const dissenters = hasRequest && !goesVia && proposer !== leader && draft.has(policy.hearsDissent) ? others : [];
  const more = goesVia ? { via: leader } : { stops: proposer !== leader };
  // The writer answers the rival, which would end a wave. So that exchange is a turn of its own.
  if (dissenters.length > 0) draft.turn(proposer, 'write', [{ to: dissenters }], { stops: true });
  draft.turn(proposer, dissenters.length > 0 ? 'resume' : 'write', [{ to: voters }], more);
  return { learners, voters, losers: others, ...(node !== undefined && { rival: { node, hasRequest } }) };
}

/** A rival has too many votes for the fast round to choose the write, so the leader has to recover it in a classic round. */
export function chosenAfterCollision(draft: LogDraft): Choice {
  const { leader } = draft;
  const fast = draft.quorum('fast', [leader]);
  const tooFew = draft.has(policy.mostLosers)
    ? draft.quorum('classic', [leader], fast).slice(0, fast.length - 1)
    : fast.slice(0, -1);
  const losers = draft.othersThan(leader, ...tooFew);
  const node = draft.proposerIn(losers);
  draft.tell(node, draft.rng.pick(policy.rivalRequests), losers);
  const voters = draft.quorum('classic', [leader], tooFew, without(losers, [node]));
  const promisers = draft.quorum('leader-change', [leader], voters, tooFew, without(losers, [node]));
  draft.turn(leader, 'write', [{ to: joined(voters, promisers) }]);
  return { learners: [leader], voters, losers: without(losers, voters), rival: { node, hasRequest: true } };
}

/** Two followers collide. The leader recovers the write, with the vote of a node that had none in the fast round. */
export function chosenAtSilentNodes(draft: LogDraft): Choice {
  const { leader } = draft;
  const node = draft.proposerIn(draft.othersThan(leader));
  const proposer = draft.proposerIn(draft.othersThan(leader, node));
  const tooFew = draft.quorum('fast', [leader], [proposer], draft.othersThan(node)).slice(0, -1);
  const silent = draft.othersThan(leader, node, ...tooFew);
  draft.tell(node, draft.rng.pick(policy.rivalRequests), []);
  draft.tell(proposer, 'write', [leader, ...tooFew]);
  const promisers = draft.quorum('leader-change', [leader], tooFew, [node]);
  // A leader that waits for votes would ask the silent nodes for theirs.
  for (const voter of promisers) draft.tell(voter, 'resume', [leader]);
  const voters = draft.quorum('classic', [leader], silent, tooFew);
  draft.turn(leader, 'read', [{ to: joined(voters, promisers) }]);
  return { learners: [leader], voters: voters.toReversed(), losers: [node], rival: { node, hasRequest: true } };
}

/** The leader recovers a collision. Before it hears the classic votes, further votes for the rival arrive, and it talks to their nodes. */
export function chosenBeforeLateVotes(draft: LogDraft): Choice {
  const { leader } = draft;
  const tooFew = draft.quorum('fast', [leader]).slice(0, -1);
  const losers = draft.othersThan(leader, ...tooFew);
  const node = draft.proposerIn(losers);
  draft.tell(node, draft.rng.pick(policy.rivalRequests), losers);
  draft.tell(leader, 'write', tooFew);
  const promisers = draft.quorum('leader-change', [leader], without(losers, [node]), tooFew);
  for (const voter of promisers) draft.tell(voter, 'resume', [leader]);
  const voters = draft.quorum('classic', [leader], tooFew);
  draft.tell(leader, 'resume', voters);
  for (const voter of without(losers, promisers)) draft.tell(voter, 'resume', [leader]);
  // They lose the first proposal with their connections, and get what the leader sends again.
  draft.breakConnections(losers);
  draft.cutOff(leader);
  draft.tell(leader, 'resume', losers);
  draft.turn(leader, 'resume', [{ to: voters }]);
  return { learners: [leader], voters, losers };
}

/** An earlier request takes the instance before the write, and hardly any node gets it. */
export function chosenBehindHole(draft: LogDraft): Choice {
  const { leader, quorums } = draft;
  const request = draft.rng.pick(policy.rivalRequests);
  if (!quorums.has('fast')) {
    const voters = draft.quorum('classic', [leader]);
    draft.tell(leader, request, []);
    if (draft.has(1 / 2)) draft.breakConnections(voters);
    const wave = { to: voters, overtakes: true };
    draft.turn(leader, 'write', [wave, wave], { stops: true });
    return { learners: [leader], voters, losers: [], avoided: [leader] };
  }
  const proposer = draft.has(policy.leaderBehindHole) ? leader : draft.proposerIn(draft.othersThan(leader));
  const other = draft.proposerIn(draft.othersThan(proposer));
  const canAvoidBoth = quorums.hold('leader-change', without(quorums.nodes, [proposer, other]));
  const restarts = draft.ending !== null && proposer !== leader && !canAvoidBoth && draft.has(policy.holeByRestart);
  if (restarts) leaveOwnHole(draft, proposer);
  else draft.tell(other, request, [proposer]);
  const holeAt = restarts ? [proposer] : [proposer, other];
  const voters = draft.quorum('fast', [proposer], draft.othersThan(...holeAt, leader), [leader]);
  draft.turn(proposer, 'write', [{ to: voters }], { stops: true });
  return { learners: [proposer], voters, losers: [], avoided: holeAt };
}

/** A follower restarts, and so loses the messages of a request in a fast round. It then needs a heartbeat to go on. */
export function leaveOwnHole(draft: LogDraft, follower: string): void {
  draft.tell(follower, draft.rng.pick(policy.rivalRequests), []);
  draft.breakConnections([follower]);
  draft.tell(draft.leader, 'resume', [follower]);
}

/** A leader chooses the write in a classic round, and no other value has a vote. */
export function chosenClassic(draft: LogDraft): Choice {
  const leader = classicLeader(draft);
  const choice = writtenBy(draft, leader, []);
  const node = draft.proposerIn(
    [draft.leader].filter((old) => old !== leader),
    draft.othersThan(leader, ...choice.voters),
  );
  return { ...choice, rival: { node, hasRequest: false } };
}

/** A proposal of the old leader gets a few votes. A new leader misses them, and chooses the write in the same instance. */
export function chosenOverOldVotes(draft: LogDraft): Choice {
  const old = draft.has(policy.classicLoser) ? classicLeader(draft) : draft.leader;
  const successor = draft.proposerIn(draft.othersThan(old, draft.leader));
  const promisers = draft.quorum('leader-change', [successor], draft.othersThan(old));
  const losers = without(draft.quorums.nodes, [successor, ...promisers]);
  const isEarly = old === draft.leader;
  if (isEarly) draft.cutOff(successor);
  const hasRequest = !isEarly || draft.has(policy.oldLeaderFirst);
  if (hasRequest) draft.tell(old, draft.rng.pick(policy.rivalRequests), losers);
  if (isEarly) draft.lead(successor, { to: promisers });
  else draft.elect(successor, promisers);
  // The last voter is the witness, so its new vote has to replace its old one.
  const again = draft.has(policy.loserVotesAgain) ? without(losers, [old]).slice(0, 1) : [];
  const voters = draft.quorum('classic', [successor], again, promisers, draft.othersThan(...losers));
  const to = joined(without(voters, again), again);
  // It has not been asked for a promise, and a datagram can bring it the proposal alone.
  draft.turn(successor, 'write', [{ to, ...(again.length > 0 && { overtakes: true }) }]);
  return { learners: [successor], voters: to, losers: without(losers, voters), rival: { node: old, hasRequest } };
}

/** A leader restarts after a few nodes have voted for its proposal. It is elected again without them, and chooses the write. */
export function chosenByRestartedLeader(draft: LogDraft): Choice {
  const leader = classicLeader(draft);
  const promisers = draft.quorum('leader-change', [leader]);
  const losers = draft.othersThan(leader, ...promisers);
  draft.tell(leader, draft.rng.pick(policy.rivalRequests), losers);
  draft.restart([leader]);
  draft.elect(leader, promisers);
  const choice = writtenBy(draft, leader, promisers, losers);
  return { ...choice, losers: without(losers, choice.voters) };
}

/** A candidate gets no answer in time. Its promisers then choose the write under another leader, and it tries again. */
export function chosenAfterOldPromises(draft: LogDraft): Choice {
  const successor = draft.proposerIn(draft.othersThan(draft.leader));
  const leader = draft.proposerIn(draft.othersThan(successor, draft.leader), [draft.leader]);
  draft.cutOff(successor);
  draft.lead(successor, { to: [], unheard: draft.othersThan(successor, leader) }, true);
  const promisers = draft.quorum('leader-change', [leader], draft.othersThan(successor));
  draft.elect(leader, promisers);
  return { ...writtenBy(draft, leader, promisers, [successor]), successor };
}

/** A write stops with a few votes. A new leader finds it, and a read returns it. */
export function chosenByAdoption(draft: LogDraft): Choice {
  const { leader } = draft;
  const successor = draft.proposerIn(draft.othersThan(leader));
  draft.cutOff(successor);
  draft.tell(leader, 'write', []);
  const promisers = draft.quorum('leader-change', [successor], [leader]);
  draft.lead(successor, { to: promisers });
  const voters = draft.quorum('classic', [successor], draft.othersThan(leader));
  draft.turn(successor, 'read', [{ to: voters }]);
  return { learners: [successor], voters, losers: [], avoided: [leader] };
}

/** The first leader has had the time to open a fast round. A new one stays classic while it hears few nodes. */
export function classicLeader(draft: LogDraft): string {
  if (!draft.quorums.has('fast')) return draft.leader;
  const node = draft.proposerIn(draft.othersThan(draft.leader));
  draft.cutOff(node);
  draft.lead(node, { to: draft.quorum('leader-change', [node], draft.othersThan(draft.leader)) });
  return node;
}

function writtenBy(draft: LogDraft, leader: string, preferred: Nodes, avoided: Nodes = []): Choice {
  const voters = draft.quorum('classic', [leader], preferred, draft.othersThan(draft.leader, ...avoided));
  draft.turn(leader, 'write', [{ to: voters }]);
  return { learners: [leader], voters, losers: [] };
}
