import type { RuleNeed } from './rule-needs.ts';
import * as seen from './situations.ts';

/** `needs`: without these, no scene can test it. */
export type PaxosRule = Readonly<{ id: string; words: string; isStaged: seen.Situation; needs: readonly RuleNeed[] }>;

/** The rules on which the safety of Fast Flexible Paxos rests: of acceptors, proposers, learners and reads. docs/paxos-rules.md lists them. */
export const paxosRules: readonly PaxosRule[] = [
  {
    id: 'keep-promise',
    words: 'An acceptor never votes below a round that it has promised.',
    isStaged: seen.lateProposal,
    needs: ['two votes'],
  },
  {
    id: 'vote-is-promise',
    words: 'An acceptor treats its vote as a promise of that round.',
    isStaged: seen.lateProposalToVoter,
    needs: ['two votes', 'overtaking', 'datagrams'],
  },
  {
    id: 'report-votes',
    words: 'An acceptor reports its last vote with each promise.',
    isStaged: seen.unawareProposer,
    needs: ['two promises'],
  },
  {
    id: 'promise-survives-kill',
    words: 'An acceptor keeps its promises when it is killed.',
    isStaged: seen.lostPromise('restarted'),
    needs: ['data', 'two promises'],
  },
  {
    id: 'promise-survives-power',
    words: 'An acceptor keeps its promises when the power fails.',
    isStaged: seen.lostPromise('powerless'),
    needs: ['data', 'two promises', 'power'],
  },
  {
    id: 'vote-survives-kill',
    words: 'An acceptor keeps its votes when it is killed.',
    isStaged: seen.lostVote('restarted'),
    needs: ['data'],
  },
  {
    id: 'vote-survives-power',
    words: 'An acceptor keeps its votes when the power fails.',
    isStaged: seen.lostVote('powerless'),
    needs: ['data', 'power'],
  },
  {
    id: 'sync-before-answer',
    words: 'An acceptor syncs its disk before it answers.',
    isStaged: seen.powerAtAnswer,
    needs: ['data', 'two votes', 'power'],
  },
  {
    id: 'one-fast-vote',
    words: 'An acceptor votes for only one value in a fast round.',
    isStaged: seen.secondFastProposal,
    needs: ['fast rounds'],
  },
  {
    id: 'unique-rounds',
    words: 'Two proposers never use the same round.',
    isStaged: seen.unawareRivals,
    needs: ['two promises'],
  },
  {
    id: 'round-survives-kill',
    words: 'A proposer uses no round again after it was killed.',
    isStaged: seen.lostRound('restarted'),
    needs: ['data', 'two votes'],
  },
  {
    id: 'round-survives-power',
    words: 'A proposer uses no round again after a power failure.',
    isStaged: seen.lostRound('powerless'),
    needs: ['data', 'two votes', 'power'],
  },
  {
    id: 'phase1-quorum',
    words: 'A proposer waits for the promises of a whole phase-1 quorum.',
    isStaged: seen.lastPromiseMatters,
    needs: ['two promises', 'least overlap'],
  },
  {
    id: 'adopt-value',
    words: 'A proposer takes over the value that the promises report.',
    isStaged: seen.unawareProposer,
    needs: ['two promises'],
  },
  {
    id: 'highest-round',
    words: 'A proposer picks the value of the highest reported round.',
    isStaged: seen.votesOfTwoRounds,
    needs: ['votes of two rounds'],
  },
  {
    id: 'fast-pick',
    words: 'A proposer picks the value that a fast round may have chosen.',
    isStaged: seen.splitVotes,
    needs: ['fast rounds', 'split votes'],
  },
  {
    id: 'old-answers',
    words: 'An answer counts only for its own round and request.',
    isStaged: seen.oldAnswers,
    needs: [],
  },
  {
    id: 'repeated-answers',
    words: 'An answer that arrives twice counts once.',
    isStaged: seen.repeatedAnswer,
    needs: ['three answers', 'datagrams'],
  },
  {
    id: 'classic-quorum',
    words: 'A learner waits for the votes of a whole classic quorum.',
    isStaged: seen.lastVoteMatters,
    needs: ['two votes', 'least overlap'],
  },
  {
    id: 'fast-quorum',
    words: 'In a fast round, a learner waits for a whole fast quorum.',
    isStaged: seen.classicQuorumInFastRound,
    needs: ['fast rounds', 'split votes'],
  },
  {
    id: 'apply-chosen',
    words: 'A node applies the chosen value, and not its own vote.',
    isStaged: seen.loserIsRead,
    needs: ['two votes'],
  },
  {
    id: 'apply-once',
    words: 'A write that is tried again applies only once.',
    isStaged: seen.retriedWrite,
    needs: ['two votes'],
  },
  {
    id: 'read-quorum',
    words: 'A read asks a quorum, and not only its own node.',
    isStaged: seen.unawareReader,
    needs: ['two promises'],
  },
  {
    id: 'write-back',
    words: 'A read gets an unfinished write chosen before it returns it.',
    isStaged: seen.unfinishedWriteIsRead,
    needs: ['two votes'],
  },
  {
    id: 'deposed-leader',
    words: 'A deposed leader answers no read from its old state.',
    isStaged: seen.deposedLeader,
    needs: ['leader', 'two votes'],
  },
];
