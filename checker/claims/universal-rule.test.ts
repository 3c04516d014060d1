import { describe, expect, test } from 'vitest';
import { possiblyChosen, type UniversalReport } from './universal-rule.ts';

function reports(...given: readonly (UniversalReport | undefined)[]): Map<number, UniversalReport> {
  return new Map(given.flatMap((report, acceptor) => (report === undefined ? [] : [[acceptor, report] as const])));
}

describe('the universal picking rule', () => {
  test('allows a free pick when every quorum of every lower round has a member that never voted', () => {
    expect(possiblyChosen([{ round: 1, holdsQuorum: anyOf(3, 2) }], reports(null, null))).toEqual(new Set());
  });

  test('treats any value as possibly chosen while some quorum is silent', () => {
    expect(possiblyChosen([{ round: 1, holdsQuorum: anyOf(3, 2) }], reports(null))).toBe('anything');
    expect(possiblyChosen([{ round: 1, holdsQuorum: anyOf(3, 1) }], reports(null, null))).toBe('anything');
  });

  test('keeps a value that a quorum of voters and silent acceptors may have chosen', () => {
    expect(possiblyChosen([{ round: 1, holdsQuorum: anyOf(3, 2) }], reports(null, { round: 1, value: 'x' }))).toEqual(
      new Set(['x']),
    );
  });

  test('keeps a value from an older round even though the newest round cannot have chosen it', () => {
    // N=2, L=R=2: both acceptors choose x in round 1, and only one votes for it again in round 2
    const below = [1, 2].map((round) => ({ round, holdsQuorum: anyOf(2, 2) }));
    expect(possiblyChosen(below, reports({ round: 1, value: 'x' }, { round: 2, value: 'x' }))).toEqual(new Set(['x']));
  });

  test('returns two values when two fast quorums may both have completed', () => {
    // N=5 with fast quorums of 3: 3+2*3 > 10 does not hold
    const given = reports(
      { round: 1, value: 'x' },
      { round: 1, value: 'x' },
      { round: 1, value: 'y' },
      { round: 1, value: 'y' },
    );
    expect(possiblyChosen([{ round: 1, holdsQuorum: anyOf(5, 3) }], given)).toEqual(new Set(['x', 'y']));
    expect(possiblyChosen([{ round: 1, holdsQuorum: anyOf(5, 4) }], given)).toEqual(new Set());
  });

  test('treats two votes for different values in one round as proof that nothing older was chosen', () => {
    const given = reports({ round: 2, value: 'x' }, { round: 2, value: 'y' });
    const below = [
      { round: 1, holdsQuorum: anyOf(3, 2) },
      { round: 2, holdsQuorum: anyOf(3, 3) },
    ];
    expect(possiblyChosen(below, given)).toEqual(new Set());
  });

  test('uses the given quorums, regardless of their sizes', () => {
    const quorums = [0b0001, 0b1110];
    const below = [{ round: 1, holdsQuorum: oneOf(quorums) }];
    const x = { round: 1, value: 'x' };
    expect(possiblyChosen(below, reports(null, x))).toEqual(new Set(['x']));
    expect(possiblyChosen(below, reports(undefined, null))).toBe('anything');
    expect(possiblyChosen(below, reports(null, x, null))).toEqual(new Set());
  });

  test('agrees with asking each quorum of each round, for all reports of three acceptors and all pairs of quorums', () => {
    const votes = [undefined, null, ...[1, 2, 3].flatMap((round) => ['x', 'y'].map((value) => ({ round, value })))];
    const all = votes.flatMap((a) => votes.flatMap((b) => votes.map((c) => reports(a, b, c))));
    const sets = [1, 2, 3, 4, 5, 6, 7];
    for (const quorums of sets.flatMap((one) => sets.slice(one - 1).map((other) => [one, other]))) {
      const below = [1, 2].map((round) => ({ round, holdsQuorum: oneOf(quorums) }));
      const expected = all.map((given) => {
        const values = ['x', 'y', 'unseen'].filter((value) =>
          below.some(({ round }) => quorums.some((quorum) => mayHaveChosen(value, { round, quorum }, given))),
        );
        return values.includes('unseen') ? 'anything' : new Set(values);
      });
      expect(all.map((given) => possiblyChosen(below, given))).toEqual(expected);
    }
  });
});

/** The rule as protocol.md 2.5 states it, for one quorum. */
function mayHaveChosen(
  value: string,
  { round, quorum }: Readonly<{ round: number; quorum: number }>,
  given: ReadonlyMap<number, UniversalReport>,
): boolean {
  return [...given].every(([acceptor, report]) => {
    if (report !== null && report.round > round) return report.value === value;
    return (quorum & (1 << acceptor)) === 0 || (report?.round === round && report.value === value);
  });
}

function oneOf(quorums: readonly number[]): (acceptors: number) => boolean {
  return (acceptors) => quorums.some((quorum) => (quorum & ~acceptors) === 0);
}

/** Any `size` of the acceptors 0 to `nodes` - 1. */
function anyOf(nodes: number, size: number): (acceptors: number) => boolean {
  return (acceptors) =>
    Array.from({ length: nodes }).filter((_, node) => (acceptors & (1 << node)) !== 0).length >= size;
}
