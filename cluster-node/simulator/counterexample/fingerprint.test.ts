import { describe, expect, test } from 'vitest';
import { encodeCommand } from '#cluster-node';
import { type Contender, counterexampleOf, type QuorumSystem } from '#quorums';
import { counterexampleFingerprint, type Evidence, type Fingerprint, matchFingerprint } from './fingerprint.ts';

const system = { kind: 'cardinality', nodes: 5, phase1: 4, classic: 4, fast: 3 } as const;
/** Encoded rounds: fast of n1, classic of n4, classic of n1. */
const fastOfN1 = 129;
const classicOfN4 = 268;
const classicOfN1 = 128;

function expected(onBrokenPick: 'stop' | 'choose'): Fingerprint {
  const found = counterexampleOf(system, onBrokenPick);
  if (found === null) throw new Error('there is no counterexample');
  return counterexampleFingerprint(found);
}

type Vote = Evidence['votes'][number];

function vote(node: string, contender: Contender, round: number, instance = 1): Vote {
  const operation = { f: 'cas', key: 'contested', from: null, to: contender } as const;
  const value = encodeCommand({ client: contender, sequence: 1, acknowledged: 1, operation });
  return { node, instance, round, value };
}

const fastVotes = [vote('n1', 'x', fastOfN1), vote('n2', 'x', fastOfN1), vote('n5', 'x', fastOfN1)];
const classicVotes = ['n1', 'n2', 'n3', 'n4'].map((node) => vote(node, 'y', classicOfN4));

function matches(votes: readonly Vote[], quorums: QuorumSystem = system): boolean {
  return matchFingerprint(expected('choose'), quorums, { votes, brokenPicks: [] }).matches;
}

describe('the fingerprint of two chosen values', () => {
  test('matches the votes that choose them', () => {
    expect(matches([...fastVotes, ...classicVotes])).toBe(true);
  });

  test('does not match when a vote of a quorum is missing', () => {
    expect(matches([...fastVotes.slice(1), ...classicVotes])).toBe(false);
    expect(matches([...fastVotes, ...classicVotes.slice(1)])).toBe(false);
  });

  test.each([
    ['in a round of another kind', vote('n5', 'x', classicOfN1)],
    ['in a round of another coordinator', vote('n5', 'x', classicOfN4)],
    ['for another value', vote('n5', 'y', fastOfN1)],
    ['in another instance', vote('n5', 'x', fastOfN1, 2)],
  ])('does not match a vote %s', (_what, other) => {
    expect(matches([...fastVotes.slice(0, 2), other, ...classicVotes])).toBe(false);
  });

  test('does not match votes that are not a quorum', () => {
    const votes = [...fastVotes, ...classicVotes];
    const larger = { ...system, fast: 4 };
    expect(matches(votes, larger)).toBe(false);
    const { sentences } = matchFingerprint(expected('choose'), larger, { votes, brokenPicks: [] });
    expect(sentences[0]).toBe('instance 1: n1, n2, n5 voted for x in the fast round of n1, but they are not a quorum');
  });
});

describe('the fingerprint of an alarm', () => {
  const reporters = ['n4', 'n1', 'n3', 'n2'];

  test.each([
    ['the expected reports, in any order', { node: 'n4', instance: 1, reporters }, true],
    ['another coordinator', { node: 'n3', instance: 1, reporters }, false],
    ['other reports', { node: 'n4', instance: 1, reporters: [...reporters, 'n5'] }, false],
    ['another instance', { node: 'n4', instance: 2, reporters }, false],
  ])('compares picks: %s', (_what, pick, isMatch) => {
    expect(matchFingerprint(expected('stop'), system, { votes: [], brokenPicks: [pick] }).matches).toBe(isMatch);
  });

  test('does not match when no pick was traced', () => {
    expect(matchFingerprint(expected('stop'), system, { votes: [], brokenPicks: [] }).matches).toBe(false);
  });
});

test('an empty fingerprint matches nothing', () => {
  const empty = { instance: 1, chosen: [], alarm: null };
  expect(matchFingerprint(empty, system, { votes: [], brokenPicks: [] }).matches).toBe(false);
});
