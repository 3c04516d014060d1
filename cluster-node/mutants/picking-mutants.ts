import { decide, highestRound, type Pick, type Reports, silentNodes, votersByValue } from '../protocol/decide.ts';
import { noRound, type Round } from '../protocol/round.ts';
import type { Rounds } from '../protocol/rounds.ts';
import type { Rules } from '../protocol/rules.ts';
import type { Vote } from '../protocol/value.ts';
import { broken, type Mutant, sizes } from './mutant.ts';

/** Coordinators that pick the wrong value from correct reports. protocol.md 2.3. */
export const pickingMutants: readonly Mutant[] = [
  {
    name: 'highest-round-without-o4',
    number: 8,
    wrongStep: 'a coordinator picks any value of the highest round, even one that cannot have been chosen',
    system: sizes(4, 3, 3, 3),
    rules: picks(anyValueOfHighestRound),
  },
  {
    name: 'o4-needs-visible-quorum',
    number: 9,
    wrongStep: 'a value counts as possibly chosen only with a complete quorum of reported votes',
    system: sizes(4, 3, 3, 3),
    rules: picks(withVisibleQuorum),
  },
  {
    name: 'no-k2a',
    number: 10,
    wrongStep: 'the only value of the highest round is treated as free when that round alone cannot have chosen it',
    system: sizes(4, 3, 3),
    rules: picks((reports, rounds, pick) => {
      if (pick.case !== 'K2a' || pick.kind !== 'forced') return pick;
      const highest = highestRound(reports);
      const reach = (votersByValue(reports, highest).get(pick.value) ?? 0) | silentNodes(reports, rounds.nodes);
      return rounds.isQuorumOf(highest, reach) ? pick : free;
    }),
  },
  {
    name: 'one-empty-report-frees',
    number: 11,
    wrongStep: 'one acceptor without a vote counts as proof that nothing was chosen',
    system: sizes(3, 2, 2),
    rules: picks((reports, _rounds, pick) => ([...reports.values()].includes(null) ? free : pick)),
  },
  {
    name: 'own-value-first',
    number: 12,
    wrongStep: 'a new leader ignores the reported votes',
    system: sizes(3, 2, 2),
    rules: picks(() => free),
  },
  {
    name: 'lowest-round-first',
    number: 13,
    wrongStep: 'a coordinator picks the value of the lowest reported round',
    system: sizes(3, 2, 2),
    rules: picks((reports) => pickVote(votesIn(reports).sort((one, other) => one.round - other.round))),
  },
  {
    name: 'first-report-wins',
    number: 13,
    wrongStep: 'a coordinator picks the first reported vote',
    system: sizes(3, 2, 2),
    rules: picks((reports) => pickVote(votesIn(reports))),
  },
  {
    name: 'revision-c-on-fast-round',
    number: 28,
    wrongStep: 'one reported vote of the round just below decides the pick, even if that round is fast',
    system: sizes(3, 3, 1, 2),
    rules: broken({
      decide: (reports, round, from, rounds) => {
        const justBelow = votesIn(reports).filter((vote) => vote.round === round - 1);
        return justBelow.length > 0 ? pickVote(justBelow) : decide(reports, round, from, rounds);
      },
    }),
  },
  {
    name: 'most-frequent-vote',
    number: 30,
    wrongStep:
      'a coordinator picks the value with the most votes in the highest round, and ignores the weights of the nodes',
    system: { kind: 'weighted', nodes: ['n1', 'n2', 'n3'], weights: [2, 1, 1], phase1: 3, classic: 2, fast: 3 },
    rules: picks(anyValueOfHighestRound),
  },
];

const free: Pick = { kind: 'free', case: 'K1', candidates: [] };

/**
 * Rules whose coordinators wait for the correct number of reports, but then pick the value differently. `pick` is the correct pick.
 */
function picks(wrongly: (reports: Reports, rounds: Rounds, pick: Pick) => Pick): Rules {
  return broken({
    decide: (reports: Reports, round: Round, from: Round, rounds: Rounds) => {
      const pick = decide(reports, round, from, rounds);
      return pick === 'wait' ? pick : wrongly(reports, rounds, pick);
    },
  });
}

/** Counts a value as possibly chosen only if the reports show the votes of a whole quorum. */
function withVisibleQuorum(reports: Reports, rounds: Rounds): Pick {
  const highest = highestRound(reports);
  if (highest === noRound) return free;
  const voters = [...votersByValue(reports, highest)];
  const [first] = voters.filter(([, set]) => rounds.isQuorumOf(highest, set));
  // no candidates: a preference for values with votes would mask the bug
  return first === undefined ? free : { kind: 'forced', case: voters.length === 1 ? 'K2a' : 'K2b', value: first[0] };
}

/** Picks the last value in order, so that the pick does not match the correct one by chance. */
function anyValueOfHighestRound(reports: Reports): Pick {
  const highest = highestRound(reports);
  const value = [...votersByValue(reports, highest).keys()].at(-1);
  return highest === noRound || value === undefined ? free : { kind: 'forced', case: 'K2a', value };
}

function votesIn(reports: Reports): Vote[] {
  return [...reports.values()].filter((vote) => vote !== null);
}

function pickVote([vote]: readonly Vote[]): Pick {
  return vote === undefined ? free : { kind: 'forced', case: 'K2a', value: vote.value };
}
