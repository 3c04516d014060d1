import * as elected from './election-situations.ts';
import * as inLog from './log-situations.ts';
import * as seen from './situations.ts';

export type RuleNeed =
  | 'fast rounds'
  | 'leader'
  | 'data'
  | 'power'
  | 'datagrams'
  | 'overtaking'
  | 'log with holes'
  | 'holes'
  | 'hole in a quorum'
  | 'two promises'
  | 'two votes'
  | 'three answers'
  | 'least overlap'
  | 'votes of two rounds'
  | 'split votes';

/** `situations`: a scene tests the rule if it has one of them. `needs`: without these, no scene can test it. */
export type PaxosRule = Readonly<{
  id: string;
  words: string;
  situations: readonly seen.Situation[];
  /** Further situations, which count for nodes that elect no node that is behind (default: none). */
  inElections?: readonly seen.Situation[];
  needs: readonly RuleNeed[];
}>;

/** The rules on which the safety of Fast Flexible Paxos rests: of acceptors, proposers, learners and reads. docs/certificates.md lists them. */
export const paxosRules: readonly PaxosRule[] = [
  {
    id: 'keep-promise',
    words: 'An acceptor never votes below a round that it has promised.',
    situations: [seen.lateProposal, inLog.proposalOfOldLeader],
    needs: ['two votes'],
  },
  {
    id: 'vote-is-promise',
    words: 'An acceptor treats its vote as a promise of that round.',
    situations: [seen.lateProposalToVoter],
    needs: ['two votes', 'datagrams', 'overtaking'],
  },
  {
    id: 'report-votes',
    words: 'An acceptor reports its last vote with each promise.',
    situations: [seen.unawareProposer],
    inElections: [elected.candidateIsBehind],
    needs: ['two promises'],
  },
  {
    id: 'promise-survives-kill',
    words: 'An acceptor keeps its promises when it is killed.',
    situations: [seen.lostPromise('restarted')],
    inElections: [elected.lostElectionVote('restarted')],
    needs: ['data', 'two promises'],
  },
  {
    id: 'promise-survives-power',
    words: 'An acceptor keeps its promises when the power fails.',
    situations: [seen.lostPromise('powerless')],
    inElections: [elected.lostElectionVote('powerless')],
    needs: ['data', 'two promises', 'power'],
  },
  {
    id: 'vote-survives-kill',
    words: 'An acceptor keeps its votes when it is killed.',
    situations: [seen.lostVote('restarted')],
    needs: ['data'],
  },
  {
    id: 'vote-survives-power',
    words: 'An acceptor keeps its votes when the power fails.',
    situations: [seen.lostVote('powerless')],
    needs: ['data', 'power'],
  },
  {
    id: 'sync-before-answer',
    words: 'An acceptor syncs its disk before it answers.',
    situations: [seen.powerAtAnswer],
    needs: ['data', 'two votes', 'power'],
  },
  {
    id: 'one-fast-vote',
    words: 'An acceptor votes for only one value in a fast round.',
    situations: [seen.secondFastProposal, inLog.lateFastProposal(false)],
    needs: ['fast rounds'],
  },
  {
    id: 'fast-vote-survives-restart',
    words: 'An acceptor gives no second fast vote after a restart.',
    situations: [inLog.lateFastProposal(true)],
    needs: ['fast rounds', 'data', 'split votes'],
  },
  {
    id: 'report-behind-hole',
    words: 'An acceptor also reports the votes behind a hole in its log.',
    situations: [inLog.voteBehindHole],
    needs: ['log with holes', 'holes', 'two votes', 'two promises'],
  },
  {
    id: 'unique-rounds',
    words: 'Two proposers never use the same round.',
    situations: [seen.unawareRivals],
    needs: ['two promises'],
  },
  {
    id: 'round-survives-kill',
    words: 'A proposer uses no round again after it was killed.',
    situations: [seen.lostRound('restarted')],
    needs: ['data', 'two votes'],
  },
  {
    id: 'round-survives-power',
    words: 'A proposer uses no round again after a power failure.',
    situations: [seen.lostRound('powerless')],
    needs: ['data', 'two votes', 'power'],
  },
  {
    id: 'phase1-quorum',
    words: 'A proposer waits for the promises of a whole phase-1 quorum.',
    situations: [seen.lastPromiseMatters],
    inElections: [elected.lastRefusalMatters],
    needs: ['two promises', 'least overlap'],
  },
  {
    id: 'adopt-value',
    words: 'A proposer takes over the value that the promises report.',
    situations: [seen.unawareProposer],
    inElections: [elected.candidateIsBehind],
    needs: ['two promises'],
  },
  {
    id: 'highest-round',
    words: 'A proposer picks the value of the highest reported round.',
    situations: [seen.votesOfTwoRounds],
    needs: ['votes of two rounds'],
  },
  {
    id: 'fast-pick',
    words: 'A proposer picks the value that a fast round may have chosen.',
    situations: [seen.splitVotes, inLog.lateSplitVotes],
    needs: ['fast rounds', 'split votes'],
  },
  {
    id: 'recover-behind-hole',
    words: 'A new leader also recovers the instances behind a hole.',
    situations: [inLog.holeInQuorum],
    needs: ['log with holes', 'holes', 'two votes', 'two promises', 'hole in a quorum'],
  },
  {
    id: 'old-answers',
    words: 'A response counts only for its own round and request.',
    situations: [seen.oldAnswers, inLog.oldPromises],
    needs: [],
  },
  {
    id: 'repeated-answers',
    words: 'A response that arrives twice counts once.',
    situations: [seen.repeatedAnswer, inLog.repeatedFastVote],
    needs: ['three answers', 'datagrams'],
  },
  {
    id: 'classic-quorum',
    words: 'A learner waits for the votes of a whole classic quorum.',
    situations: [seen.lastVoteMatters],
    needs: ['two votes', 'least overlap'],
  },
  {
    id: 'fast-quorum',
    words: 'In a fast round, a learner waits for a whole fast quorum.',
    situations: [seen.classicQuorumInFastRound],
    needs: ['fast rounds', 'split votes'],
  },
  {
    id: 'apply-chosen',
    words: 'A node applies the chosen value, and not its own vote.',
    situations: [seen.loserIsRead],
    needs: ['two votes'],
  },
  {
    id: 'apply-in-order',
    words: 'A node applies nothing behind a hole in its log.',
    situations: [inLog.readBehindHole],
    needs: ['fast rounds', 'holes', 'split votes'],
  },
  {
    id: 'apply-once',
    words: 'A write that is tried again applies only once.',
    situations: [seen.retriedWrite],
    needs: ['two votes'],
  },
  {
    id: 'read-quorum',
    words: 'A read asks a quorum, and not only its own node.',
    situations: [seen.unawareReader],
    needs: ['two promises'],
  },
  {
    id: 'write-back',
    words: 'A read gets an unfinished write chosen before it returns it.',
    situations: [seen.unfinishedWriteIsRead],
    needs: ['two votes'],
  },
  {
    id: 'deposed-leader',
    words: 'A deposed leader answers no read from its old state.',
    situations: [seen.deposedLeader],
    needs: ['leader', 'two votes'],
  },
];
