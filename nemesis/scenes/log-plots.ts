/** Scenes for nodes with a leader and a log. Elections make such scenes dear, so each leads straight to a situation in which a rule matters. */
import { without } from '../grudge.ts';
import { joined } from './draw-quorums.ts';
import * as choices from './log-choices.ts';
import type { LogDraft, Nodes } from './log-draft.ts';
import type { Scene } from './scene.ts';
import { type LogPlot, logPolicy as policy } from './scene-policy.ts';

/** Each writes its steps into a draft, and returns the scene. Pure, apart from the draft. */
export const logPlots: Readonly<Record<LogPlot, (draft: LogDraft) => Scene>> = {
  fast: foundByElection(choices.chosenFast),
  collision: foundByElection(choices.chosenAfterCollision),
  'silent-voters': foundByElection(choices.chosenAtSilentNodes),
  'late-votes': foundByElection(choices.chosenBeforeLateVotes),
  hole: foundByElection(choices.chosenBehindHole),
  classic: foundByElection(choices.chosenClassic),
  'old-votes': foundByElection(choices.chosenOverOldVotes),
  'restarted-leader': foundByElection(choices.chosenByRestartedLeader),
  'old-promises': foundByElection(choices.chosenAfterOldPromises),
  adoption: foundByElection(choices.chosenByAdoption),
  recovery: foundByRecovery,
  'read-behind-hole': readBehindHole,
  'read-into-hole': readIntoHole,
  opening: requestFromClassicRound,
  reopening: requestFromOldRound,
  deposed: (draft) => deposedLeaderWrites(draft, false),
  'two-candidates': (draft) => deposedLeaderWrites(draft, true),
  retry: retriedWrite,
};

/** After the choice, a new leader hears as few of its voters as possible, and then reads. Those voters are the *witnesses*. */
function foundByElection(choose: (draft: LogDraft) => choices.Choice): (typeof logPlots)[LogPlot] {
  return (draft) => {
    const choice = choose(draft);
    const { learners, voters, losers, avoided = [], successor } = choice;
    const unaware = draft.othersThan(...learners, ...voters, ...avoided);
    // A proposer often stores its own vote with other code, and a learner may report a choice in place of a vote.
    const asksLearner =
      draft.trouble !== 'power-at-answer' && avoided.length === 0 && draft.has(policy.learnerIsWitness);
    const knowing = without(joined(asksLearner ? learners : [], voters.toReversed(), learners), avoided);
    const order = joined(
      successor === undefined ? [] : [successor],
      losers,
      unaware,
      knowing,
      without(avoided, learners),
    );
    const quorum = draft.quorum('leader-change', [], order);
    const witnesses = quorum.filter((node) => voters.includes(node) || learners.includes(node));
    const learned = joined(learners, disturb(draft, choice, witnesses));
    const candidates = draft.rng.shuffled(without(quorum, draft.has(policy.witnessLeads) ? learners : witnesses));
    const node =
      successor ??
      draft.proposerIn(
        without(joined(candidates, quorum), draft.leaders),
        candidates,
        without(order, draft.leaders),
        order,
      );
    const promisers = draft.quorum('leader-change', [node], quorum);
    draft.elect(node, draft.has(policy.witnessLast) ? promisers : draft.rng.shuffled(promisers));
    // A node that knows the choice may answer a proposal with it, and so repair the harm.
    const to = draft.quorum('classic', [node], without(joined(promisers, order), [...learned, ...avoided]), promisers);
    const read = (): void => draft.turn(node, 'read', [{ to }]);
    read();
    if (avoided.length === 0) return draft.endWithReadsAt(...learners, ...losers.slice(0, 1));
    // The first read may only fill the hole. No client has been told of the write, so a loss shows only if the answers go back and forth.
    read();
    return draft.endWithReadsAt(...learners, node);
  };
}

/** A fast quorum chooses a write without the leader, which has voted for its own request, and has to recover the instance. */
function foundByRecovery(draft: LogDraft): Scene {
  const { leader } = draft;
  const choice = choices.chosenFast(draft, [leader]);
  const { learners, voters, losers, rival } = choice;
  const promisers = draft.quorum('leader-change', [leader], losers, voters.toReversed());
  disturb(draft, { learners, voters, losers }, without(promisers, losers));
  const to = joined(promisers, draft.quorum('classic', [leader], promisers, voters));
  const hasRequest = rival?.node === leader && rival.hasRequest;
  if (hasRequest) draft.turn(leader, 'resume', [{ to }]);
  draft.turn(leader, 'read', [{ to }]);
  return draft.endWithReadsAt(...learners);
}

/** A node that has only voted for a write gets a read chosen in the next instance. It must not answer before it knows the write. */
function readBehindHole(draft: LogDraft): Scene {
  const proposer = draft.proposerIn(draft.othersThan());
  const voters = draft.quorum('fast', [proposer]);
  const node = draft.proposerIn(without(voters, [draft.leader]));
  draft.turn(proposer, 'write', [{ to: voters }], { stops: proposer !== draft.leader });
  draft.turn(node, 'read', [{ to: draft.quorum('fast', [node], draft.othersThan(proposer)) }], { stops: true });
  return draft.endWithReadsAt(node);
}

/** A write is chosen behind a hole. A node that has heard of neither then gets a read chosen in the hole, and so before the write. */
function readIntoHole(draft: LogDraft): Scene {
  const proposer = draft.proposerIn(draft.othersThan(draft.leader));
  choices.leaveOwnHole(draft, proposer);
  const voters = draft.quorum('fast', [proposer]);
  const node = draft.proposerIn(draft.othersThan(proposer, ...voters));
  draft.turn(proposer, 'write', [{ to: voters }], { stops: true });
  draft.turn(node, 'read', [{ to: draft.quorum('fast', [node], voters) }]);
  return draft.endWithReadsAt(proposer);
}

/** A follower passes a request to a new leader. It arrives after that leader has opened a fast round, which has chosen a write. */
function requestFromClassicRound(draft: LogDraft): Scene {
  const leader = choices.classicLeader(draft);
  const follower = draft.proposerIn(draft.othersThan(leader));
  const others = draft.othersThan(leader, follower);
  draft.tell(leader, 'resume', [follower]);
  draft.tell(follower, draft.rng.pick(policy.rivalRequests), []);
  draft.exchange(leader, others);
  draft.tell(leader, 'resume', others);
  const proposer = draft.proposerIn(others);
  draft.turn(proposer, 'write', [{ to: draft.quorum('fast', [proposer], others, [leader]) }], { stops: true });
  draft.tell(follower, 'resume', [leader]);
  const unaware = [follower, ...without(others, [proposer])];
  draft.turn(leader, 'read', [{ to: joined(draft.quorum('classic', [leader], unaware), unaware) }]);
  return draft.endWithReadsAt(proposer, leader);
}

/** Only one node knows that a write is chosen. It is elected and opens a fast round, in which an earlier request of the old leader goes on. */
function requestFromOldRound(draft: LogDraft): Scene {
  const { leader } = draft;
  const [successor = leader] = choices.chosenFast(draft, [leader]).learners;
  const others = draft.othersThan(leader, successor);
  draft.breakConnections([successor]);
  draft.alone(successor);
  draft.tell(leader, 'read', []);
  draft.lead(successor, { to: draft.quorum('leader-change', [successor], others) });
  draft.exchange(successor, others);
  draft.tell(successor, 'resume', [leader]);
  draft.exchange(leader, others);
  return draft.endWithReadsAt(leader, successor);
}

/**
 * A new leader is elected, and the old one then asks some of its promisers to vote for a write. `isNew`: the old one is elected only just
 * before. It is then in a classic round, and the two candidates may have come to the same one.
 */
function deposedLeaderWrites(draft: LogDraft, isNew: boolean): Scene {
  const { leader, quorums } = draft;
  const successor = draft.proposerIn(draft.othersThan(leader));
  const rivals = draft.othersThan(leader, successor).filter((node) => quorums.frontNodes.includes(node));
  const old = isNew ? (rivals[0] ?? leader) : leader;
  draft.cutOff(successor);
  if (old !== leader) {
    draft.cutOff(successor, old);
    draft.lead(old, { to: draft.quorum('leader-change', [old], draft.othersThan(successor)) });
    draft.tell(old, 'read', []);
  }
  const promisers = draft.quorum('leader-change', [successor], draft.othersThan(old));
  const path = old === leader && quorums.has('fast') ? 'fast' : 'classic';
  const voters = draft.quorum(path, [old], draft.othersThan(successor, ...promisers), promisers.toReversed());
  const witnesses = voters.filter((node) => promisers.includes(node));
  draft.lead(successor, { to: promisers });
  if (draft.trouble === 'power-at-answer') draft.failAtAnswer(witnesses);
  draft.tell(successor, 'read', []);
  if (draft.trouble === 'witnesses-restart') draft.restart(witnesses);
  // A heartbeat may end the first wave early.
  draft.turn(old, 'write', [{ to: voters }, { to: voters }], { stops: true });
  draft.turn(successor, 'read', [
    { to: draft.quorum('classic', [successor], without(promisers, witnesses), promisers) },
  ]);
  return draft.endWithReadsAt(old, successor);
}

/** A new leader finds a write and replaces its value. The node of that write has only heard of the new leader, and may send it again. */
function retriedWrite(draft: LogDraft): Scene {
  const { leader } = draft;
  const successor = draft.proposerIn(draft.othersThan(leader));
  const promisers = draft.quorum('leader-change', [successor], draft.othersThan(leader));
  const to = draft.quorum('classic', [successor], promisers, draft.othersThan(leader));
  draft.cutOff(successor);
  draft.tell(leader, 'write', promisers.slice(0, 1));
  draft.lead(successor, { to: promisers });
  draft.turn(successor, 'read', [{ to, unheard: without([leader], [successor, ...to]) }]);
  draft.turn(successor, 'write', [{ to }]);
  // Some stores remember a request only for a few seconds. While the new leader hears few nodes, it stays in its classic round.
  if (draft.has(policy.longDelay)) draft.wait(draft.othersThan(successor, ...joined(promisers, to)));
  draft.turn(leader, 'resume', [{ to: [successor] }], { stops: true });
  draft.tell(successor, 'resume', to);
  draft.turn(successor, 'read', [{ to }]);
  return draft.endWithReadsAt(leader);
}

/**
 * What happens to the witnesses between the choice and the next phase 1. One trouble seldom hides another here, so they add up. Returns
 * the nodes that are told the choice.
 */
function disturb(draft: LogDraft, { learners: [learner], losers, rival }: choices.Choice, witnesses: Nodes): Nodes {
  if (draft.trouble === 'power-at-answer') draft.failAtAnswer(witnesses);
  if (draft.trouble === 'repeats') draft.leaveOneShort();
  const tells = learner !== undefined && draft.trouble !== 'power-at-answer' && draft.has(policy.witnessesLearn);
  if (tells) draft.tell(learner, 'resume', witnesses);
  if (draft.trouble === 'witnesses-restart') draft.restart(witnesses);
  if (rival !== undefined)
    draft.tell(
      rival.node,
      rival.hasRequest ? 'resume' : draft.rng.pick(policy.lateRequests),
      joined(losers, witnesses),
    );
  if (draft.trouble === 'witnesses-restart' && draft.has(policy.losersRestart)) draft.restart(losers);
  return tells ? witnesses : [];
}
