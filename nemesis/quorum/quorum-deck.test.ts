import { expect, test } from 'vitest';
import { seededRng } from '#foundation';
import { namedQuorums } from '../testing/cardinality-quorums.ts';
import { quorumDeck } from './quorum-deck.ts';
import { quorumVariants, usualQuorumVariants } from './quorum-variant.ts';

test('every second fault is tight, alternating between the kinds, and the others take turns', () => {
  const deck = quorumDeck(usualQuorumVariants, namedQuorums([10, 8, 3, 7]), seededRng(7));
  const dealt = Array.from({ length: 20 }, () => deck?.deal().variant);
  const tight = dealt.filter((_, place) => place % 2 === 0);
  const others = dealt.filter((_, place) => place % 2 === 1);
  for (let pair = 0; pair < tight.length; pair += 2) {
    expect(new Set(tight.slice(pair, pair + 2))).toEqual(new Set(['tight-classic', 'tight-fast']));
  }
  // With L > F every phase-1 quorum contains a fast quorum, so the fast quorum cannot be lost alone.
  expect(new Set(others.slice(0, 5))).toEqual(new Set(['crash', 'lose-phase1', 'keep-classic', 'collide', 'bridge']));
});

test('crashes test each path at its limit and beyond, with and without the leader', () => {
  const deck = quorumDeck(['crash'], namedQuorums([5, 3, 3, 4]), seededRng(7));
  const dealt = Array.from({ length: 16 }, () => JSON.stringify(deck?.deal()));
  expect(new Set(dealt).size).toBe(16);
});

test('there is no deck if the quorums allow none of the variants', () => {
  expect(quorumDeck(['lose-fast'], namedQuorums([10, 8, 3, 7]), seededRng(7))).toBeNull();
  expect(quorumDeck(quorumVariants, null, seededRng(7))).toBeNull();
});
