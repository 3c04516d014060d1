import { describe, expect, test } from 'vitest';
import { cardinalityFamily } from '#quorums';
import { decide, type Pick, type Reports } from './decide.ts';
import { noRound, type Round, roundOf } from './round.ts';
import { Rounds } from './rounds.ts';
import { asValue, type Value, type Vote } from './value.ts';

const classic1 = roundOf(1, 0, 0);
const fast1 = roundOf(1, 0, 1);
const classic2 = roundOf(2, 1, 0);
const x = asValue('x');
const y = asValue('y');

describe('a pick', () => {
  test('is free if there are no votes (K1)', () => {
    expect(pick(reports(null, null), rounds(3, 2, 2, 3))).toEqual({ kind: 'free', case: 'K1', candidates: [] });
  });

  test('is the only value of the highest round (K2a)', () => {
    const seen = reports(vote(x), null);
    expect(pick(seen, rounds(3, 2, 2, 3))).toEqual({ kind: 'forced', case: 'K2a', value: x });
  });

  test('is the only value of the highest round even when that round cannot have chosen it (K2a)', () => {
    const seen = reports(vote(x, classic1), vote(x, classic2));
    expect(pick(seen, rounds(2, 2, 2, null))).toEqual({ kind: 'forced', case: 'K2a', value: x });
  });

  test('comes from the highest round, regardless of votes in lower rounds', () => {
    const seen = reports(vote(x), vote(x), vote(y, classic2));
    expect(pick(seen, rounds(3, 2, 2, 3))).toEqual({ kind: 'forced', case: 'K2a', value: y });
  });

  test('is the value that a fast quorum may have chosen (K2b)', () => {
    const seen = reports(vote(y), vote(x), vote(x));
    expect(pick(seen, rounds(4, 3, 2, 3))).toEqual({ kind: 'forced', case: 'K2b', value: x });
  });

  test('is free, most votes first, when no value of the highest round may have been chosen (K2c)', () => {
    const seen = reports(vote(x), vote(y), vote(y), vote(x), vote(y));
    expect(pick(seen, rounds(5, 3, 3, 4))).toEqual({ kind: 'free', case: 'K2c', candidates: [y, x] });
  });

  test('counts all silent acceptors, not only as many as a phase-1 quorum may leave out', () => {
    const five = rounds(5, 3, 3, 4);
    const three = [vote(x), vote(y), vote(y)];
    expect(pick(reports(...three), five)).toEqual({ kind: 'forced', case: 'K2b', value: y });
    expect(pick(reports(...three, null), five)).toEqual({ kind: 'free', case: 'K2c', candidates: [y, x] });
  });

  test('is broken when two values may have been chosen', () => {
    const seen = reports(vote(y), vote(x));
    expect(pick(seen, rounds(3, 2, 2, 2))).toEqual({ kind: 'broken', case: 'broken', candidates: [x, y] });
  });
});

/** Quorum sizes (N, L, R, F), with votes of one fast round that distinguish safe from unsafe quorums. */
describe('with quorum sizes', () => {
  test('3,3,3,3: all reported, with two values, so nothing was chosen', () => {
    const seen = reports(vote(x), vote(y), null);
    expect(pick(seen, rounds(3, 3, 3, 3))).toMatchObject({ case: 'K2c' });
  });

  test('5,4,4,3: two report x, two report y, one is silent, and both may be chosen', () => {
    expect(pick(reports(vote(x), vote(x), vote(y), vote(y)), rounds(5, 4, 4, 3))).toMatchObject({
      kind: 'broken',
    });
  });

  test('5,3,3,3: two report x and one reports y, and both may be chosen', () => {
    const seen = reports(vote(x), vote(x), vote(y));
    expect(pick(seen, rounds(5, 3, 3, 3))).toMatchObject({ kind: 'broken' });
    expect(pick(seen, rounds(5, 3, 3, 4))).toMatchObject({ kind: 'forced', value: x });
  });
});

describe('the recovery of the fast round 1 in round 2 of the same owner', () => {
  const recovery = roundOf(1, 0, 2);
  const decided = (quorums: Rounds, ...votes: readonly (Vote | null)[]): Pick | 'wait' =>
    decide(reports(...votes), recovery, fast1, quorums);

  test('needs no phase-1 quorum of reports: 2(N−F)+1 always suffice', () => {
    const ten = rounds(10, 8, 3, 7);
    const seven = [vote(x), vote(x), vote(x), vote(y), vote(y), vote(y), null];
    expect(decided(ten, ...seven)).toMatchObject({ kind: 'free', case: 'K2c' });
    expect(decided(ten, ...seven.slice(0, 6))).toBe('wait');
    expect(decided(ten, vote(x), vote(x), vote(x), vote(x), vote(y), vote(y), null)).toMatchObject({ value: x });
  });

  test('waits while a value that no report names may be chosen', () => {
    expect(decided(rounds(3, 3, 1, 2), vote(x))).toBe('wait');
    expect(decided(rounds(3, 3, 1, 2), vote(x), null)).toMatchObject({ kind: 'forced', value: x });
    expect(decided(rounds(3, 3, 1, 2), null)).toBe('wait');
  });

  test('waits while two reported values may be chosen', () => {
    expect(decided(rounds(4, 4, 2, 3), vote(x), vote(y))).toBe('wait');
  });

  test('does not count votes below the fast round, because phase 1 found nothing there', () => {
    const older: Vote = { round: classic1, value: y };
    expect(decided(rounds(3, 3, 1, 2), older, older)).toMatchObject({ kind: 'free', case: 'K1' });
  });
});

test('a new leader waits while the silent acceptors may have chosen a value in a lower round', () => {
  const three = rounds(3, 3, 1, 2);
  expect(decide(reports(null, null), classic2, noRound, three)).toBe('wait');
  expect(decide(reports(null, null, null), classic2, noRound, three)).toMatchObject({ case: 'K1' });
});

/** The pick of a round above all of these votes. */
function pick(seen: Reports, quorums: Rounds): Pick | 'wait' {
  return decide(seen, roundOf(9, 0, 0), noRound, quorums);
}

function rounds(nodes: number, phase1: number, classic: number, fast: number | null): Rounds {
  return new Rounds(cardinalityFamily({ nodes, phase1, classic, fast }));
}

function vote(value: Value, round: Round = fast1): Vote {
  return { round, value };
}

/** The reports of acceptors 0, 1, …; an acceptor without a report is silent. */
function reports(...votes: readonly (Vote | null)[]): Reports {
  return new Map(votes.entries());
}
