import { type PossiblyChosen, possiblyChosen, type RoundBelow } from '#checker';
import { asValue, noRound, type Pick, pickValue, type Reports, type Round, type Rounds, sizes } from '#cluster-node';
import { fullNodeSet } from '#quorums';
import { maskOf } from '../../cluster/oracles/quorum-masks.ts';
import { decideOf } from './decide-of.ts';
import { roundsBelow } from './dense-rounds.ts';
import type { Variant } from './variant.ts';

/** Proposers pick by the universal rule, which the oracles use. protocol.md 2.5. */
export const selectionByQuorums: Variant = {
  name: 'selection-by-quorums',
  idea: 'a proposer is bound only to a value that some quorum of a lower round may have chosen',
  system: sizes(3, 2, 2),
  plan: ['owner', 'owner', 'owner'],
  rules: { decide: (reports, round, _from, rounds) => pickOf(possiblyChosen(quorumsBelow(round, rounds), reports)) },
  situations: {
    'a proposer sends its own value where the highest vote would force another': (event) => {
      if (event.kind !== 'propose') return false;
      const usual = pickValue(event.attempt.reports, noRound, event.attempt.rounds);
      return usual.kind === 'forced' && usual.value !== event.value;
    },
  },
  mutants: [
    {
      name: 'one-empty-report-frees',
      wrongStep: 'one acceptor without a vote rules out all quorums, not only those that contain it',
      system: sizes(3, 2, 2),
      plan: ['owner', 'owner'],
      rules: decideOf('one-empty-report-frees'),
    },
    {
      name: 'one-vote-settles-all-quorums',
      wrongStep:
        'a reported vote names the value of every quorum of its round, even if the round may carry several values',
      system: sizes(3, 3, 1, 2),
      plan: ['recovery', 'owner'],
      rules: {
        decide: (reports, round, _from, rounds) => pickOf(byAnyVoteOfTheRound(quorumsBelow(round, rounds), reports)),
      },
    },
  ],
};

function pickOf(possible: PossiblyChosen): Pick | 'wait' {
  if (possible === 'anything' || possible.size > 1) return 'wait';
  const [only] = possible;
  return only === undefined
    ? { kind: 'free', case: 'K1', candidates: [] }
    : { kind: 'forced', case: 'K2a', value: asValue(only) };
}

function quorumsBelow(end: Round, rounds: Rounds): readonly RoundBelow[] {
  const all = fullNodeSet(rounds.nodes);
  return roundsBelow(end).map((round) => ({ round, holdsQuorum: (set) => rounds.isQuorumOf(round, set & all) }));
}

/** Algorithm 20 of Distributed Consensus Revised, which is correct only for rounds with one value. */
function byAnyVoteOfTheRound(below: readonly RoundBelow[], reports: Reports): PossiblyChosen {
  const values = new Set<string>();
  for (const { round, holdsQuorum } of below) {
    const out = [...reports].flatMap(([node, vote]) => ((vote?.round ?? noRound) < round ? node : []));
    if (!holdsQuorum(~maskOf(out))) continue;
    const vote = [...reports.values()].find((one) => one !== null && one.round >= round) ?? null;
    if (vote === null) return 'anything';
    values.add(vote.value);
  }
  return values;
}
