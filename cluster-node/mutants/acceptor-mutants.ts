import type { AcceptorReport } from '../protocol/acceptor-rules.ts';
import type { ChosenEntry, VoteEntry } from '../protocol/messages.ts';
import { noRound, withStep } from '../protocol/round.ts';
import { paxosRules } from '../protocol/rules.ts';
import { broken, type Mutant, sizes } from './mutant.ts';

/** Acceptors that promise, vote, remember or report wrongly. */
export const acceptorMutants: readonly Mutant[] = [
  {
    name: 'forgetful-promise',
    number: 1,
    wrongStep: 'an acceptor sends a promise before it is on disk',
    system: sizes(3, 2, 2),
    rules: broken({ promiseEffects: (persist, tell) => [...tell, persist] }),
  },
  {
    name: 'unsynced-vote',
    number: 2,
    wrongStep: 'an acceptor sends a vote before it is on disk',
    system: sizes(3, 2, 2, 3),
    rules: broken({
      castVote: (record, send, step) => {
        send();
        step.persist(record);
      },
    }),
  },
  {
    name: 'torn-vote',
    number: 3,
    wrongStep: 'an acceptor writes the round and the value of a vote in two steps',
    system: sizes(3, 2, 2),
    rules: broken({
      castVote: (record, send, step, before) => {
        if (before !== null) step.persist({ ...record, value: before.value });
        paxosRules.castVote(record, send, step, before);
      },
      journalFrames: (records) => records.map((record) => [record]),
    }),
  },
  {
    name: 'stale-accept',
    number: 4,
    wrongStep: 'an acceptor votes in a round below its promise',
    system: sizes(3, 2, 2),
    rules: broken({ mayVote: (round, _promised, vote) => vote === null || vote.round < round }),
  },
  {
    name: 'vote-is-no-promise',
    number: 5,
    wrongStep: 'a vote does not raise the promise, so an acceptor votes in a lower round afterwards',
    system: sizes(4, 2, 3),
    rules: broken({
      promiseAfterVote: (promised) => promised,
      mayVote: (round, promised, vote) => round >= promised && vote?.round !== round,
    }),
  },
  {
    name: 'promise-reported-as-vote',
    number: 6,
    wrongStep:
      'one variable holds the promise and the round of the vote, so 1b reports the promise as the round of the vote',
    system: sizes(3, 2, 2),
    rules: broken({
      reportedVote: (vote, promised) => ({ round: promised > vote.round ? promised : vote.round, value: vote.value }),
    }),
  },
  {
    name: 'double-vote',
    number: 7,
    wrongStep: 'an acceptor votes for a second proposal in the same instance of a fast round',
    system: sizes(3, 2, 2, 3),
    rules: broken({
      mayVote: (round, promised, vote) => round >= promised && (vote === null || vote.round <= round),
      nextFastPlace: (instance) => instance,
    }),
  },
  {
    name: 'omits-chosen',
    number: 36,
    wrongStep: '1b leaves out the instances that the acceptor knows to be chosen',
    system: sizes(3, 2, 2),
    rules: broken({ report: withoutChosen }),
  },
  {
    name: 'ghost-any',
    number: 56,
    wrongStep: 'an acceptor votes for proposals without an ANY of the round that it promised',
    system: sizes(3, 3, 1, 2),
    rules: broken({
      openRound: (any, promised, led) =>
        paxosRules.openRound(any, promised, led) ??
        (promised === noRound ? null : { round: withStep(promised, 1), from: 1 }),
    }),
  },
  {
    name: 'forgotten-instance-promise',
    number: 62,
    wrongStep: 'the promise for the recovery of one instance is not written to disk',
    system: sizes(3, 3, 1, 2),
    rules: broken({ instancePromiseEffects: (_persist, tell) => tell }),
  },
];

function withoutChosen(votes: readonly VoteEntry[], chosen: readonly ChosenEntry[]): AcceptorReport {
  const left = new Set(chosen.map(([instance]) => instance));
  return { votes: votes.filter(([instance]) => !left.has(instance)), chosen: [] };
}
