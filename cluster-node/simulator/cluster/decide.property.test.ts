import fc from 'fast-check';
import { expect, test } from 'vitest';
import { type PossiblyChosen, possiblyChosen } from '#checker';
import {
  asValue,
  isRound,
  mutants,
  noRound,
  paxosRules,
  type Round,
  Rounds,
  type Rules,
  roundKind,
  roundNumber,
  roundOf,
  roundOwner,
  type Value,
} from '#cluster-node';
import { type CardinalitySetting, cardinalityFamily, checkSetting } from '#quorums';
import { QuorumMasks } from './oracles/quorum-masks.ts';

type Vote = Readonly<{ round: Round; value: Value }>;

/** A cluster's sizes, the rounds in which there may be votes, and what the acceptors that are heard report. */
type Case = Readonly<{ setting: CardinalitySetting & { fast: number }; rounds: readonly Round[]; votes: Reports }>;

type Reports = ReadonlyMap<number, Vote | null>;

const letters = ['x', 'y', 'z'].map(asValue);

const safeCases = cases().filter(({ setting }) => checkSetting(setting).isSafe);

const exampleOfK2b: Case = {
  setting: { nodes: 3, phase1: 3, classic: 2, fast: 2 },
  rounds: [roundNumbered(1, 'fast')],
  votes: new Map(
    ['x', 'x', 'y'].map((letter, node) => [node, { round: roundNumbered(1, 'fast'), value: asValue(letter) }]),
  ),
};

test('with safe quorums the universal rule allows every pick, for any votes', () => {
  const seen = new Set<string>();
  fc.assert(
    fc.property(safeCases, (example) => {
      seen.add(pickIn(example).case);
      expect(isLeft(example)).toBe(true);
    }),
    // K2b is rare: a fast quorum that one vote away in the same round does not stop.
    { numRuns: 5_000, examples: [[exampleOfK2b]] },
  );
  expect([...seen].sort()).toEqual(['K1', 'K2a', 'K2b', 'K2c']);
});

test.each(['highest-round-without-o4', 'o4-needs-visible-quorum', 'no-k2a'])(
  'the mutant %s makes a pick that the universal rule does not allow',
  (name) => {
    const mutant = mutants.get(name);
    const property = fc.property(safeCases, (example) => isLeft(example, mutant?.rules));
    expect(fc.check(property, { numRuns: 20_000 }).failed).toBe(true);
  },
);

test('a pick is broken only if the universal rule also finds more than one possible value', () => {
  let broken = 0;
  fc.assert(
    fc.property(cases(), (example) => {
      if (pickIn(example).kind !== 'broken') return;
      broken += 1;
      const possible = possibleIn(example);
      expect(possible === 'anything' || possible.size > 1).toBe(true);
    }),
    { numRuns: 5_000 },
  );
  expect(broken).toBeGreaterThan(0);
});

test('a recovery picks as soon as the universal rule finds at most one possible value, and no earlier', () => {
  const seen = new Map<string, number>();
  fc.assert(
    fc.property(cases('anybody'), ({ setting, votes }) => {
      const fast = roundNumbered(1, 'fast');
      const reports = new Map(
        [...votes].map(([node, vote]) => [node, vote === null ? null : { ...vote, round: fast }]),
      );
      const quorums = cardinalityFamily(setting);
      const pick = paxosRules.decide(reports, recoveryOf(fast), fast, new Rounds(quorums));
      const possible = possibleIn({ setting, rounds: [fast], votes: reports });
      const isSettled = possible !== 'anything' && possible.size <= 1;
      const kind = pick === 'wait' ? pick : pick.case;
      seen.set(kind, (seen.get(kind) ?? 0) + 1);
      // with unsafe quorums a phase-1 quorum of reports suffices, although it does not settle the question
      if (pick === 'wait' || checkSetting(setting).isSafe) expect(pick !== 'wait').toBe(isSettled);
      if (pick !== 'wait' && pick.kind === 'free' && isSettled) expect(possible.size).toBe(0);
    }),
    { numRuns: 10_000, examples: [[exampleOfK2b]] },
  );
  expect([...seen.keys()].sort()).toEqual(['K1', 'K2a', 'K2b', 'K2c', 'broken', 'wait']);
});

/** True when the universal rule leaves nothing, or the very value that is forced. */
function isLeft(example: Case, rules: Rules = paxosRules): boolean {
  const pick = pickIn(example, rules);
  const possible = possibleIn(example);
  if (possible === 'anything' || pick.kind === 'broken') return false;
  return possible.size === 0 || (pick.kind === 'forced' && possible.size === 1 && possible.has(pick.value));
}

function pickIn({ setting, votes }: Case, rules: Rules = paxosRules): Exclude<ReturnType<Rules['decide']>, 'wait'> {
  const pick = rules.decide(votes, roundNumbered(100, 'classic'), noRound, new Rounds(cardinalityFamily(setting)));
  if (pick === 'wait') throw new Error('a phase-1 quorum has reported');
  return pick;
}

function possibleIn({ setting, rounds, votes }: Case): PossiblyChosen {
  const quorums = new QuorumMasks({ kind: 'cardinality', ...setting });
  return possiblyChosen(
    rounds.map((round) => ({ round, holdsQuorum: (set) => quorums.isHeldBy(roundKind(round), set) })),
    votes,
  );
}

/** Which nodes report: at least a phase-1 quorum, or any. All votes of a classic round are for one value, as its coordinator sees to. */
function cases(reporters: 'phase-1 quorum' | 'anybody' = 'phase-1 quorum'): fc.Arbitrary<Case> {
  return fc.integer({ min: 2, max: 6 }).chain((nodes) => {
    const size = fc.integer({ min: 1, max: nodes });
    const report = fc.record({ isHeard: fc.boolean(), votesIn: fc.nat(4), letter: fc.nat(2) });
    return fc
      .record({
        sizes: fc.record({ phase1: size, classic: size, fast: size }),
        kinds: fc.array(fc.constantFrom('classic', 'fast'), { minLength: 1, maxLength: 4 }),
        reports: fc.array(report, { minLength: nodes, maxLength: nodes }),
      })
      .map(({ sizes, kinds, reports }) => {
        const rounds = kinds.map((kind, index) => roundNumbered(index + 1, kind));
        let silent = 0;
        const votes = new Map<number, Vote | null>();
        for (const [acceptor, { isHeard, votesIn, letter }] of reports.entries()) {
          if (!isHeard && (reporters === 'anybody' || silent < nodes - sizes.phase1)) silent += 1;
          else votes.set(acceptor, voteIn(rounds[votesIn - 1], letter));
        }
        return { setting: { nodes, ...sizes }, rounds, votes };
      });
  });
}

function voteIn(round: Round | undefined, letter: number): Vote | null {
  const value = letters[round !== undefined && roundKind(round) === 'classic' ? round % letters.length : letter];
  return round === undefined || value === undefined ? null : { round, value };
}

/** Steps 0 and 1 of the first owner's n-th round. */
function roundNumbered(n: number, kind: 'classic' | 'fast'): Round {
  const number = n * 128 + (kind === 'fast' ? 1 : 0);
  if (!isRound(number) || roundKind(number) !== kind) throw new Error(`${number} is no ${kind} round`);
  return number;
}

function recoveryOf(fast: Round): Round {
  return roundOf(roundNumber(fast), roundOwner(fast), 2);
}
