import { expect, test } from 'vitest';
import { cardinalityFamily } from '#quorums';
import { FastChoice } from './fast-choice.ts';

const quorums = cardinalityFamily({ nodes: 4, phase1: 3, classic: 2, fast: 3 });
const all = 0b1111;
const three = 0b0111;
const two = 0b0011;

test('a fast round is opened while a fast quorum answers, and replaced when none does', () => {
  expect([all, three, two].map((answering) => new FastChoice().mayOpen(answering, quorums, 0))).toEqual([
    true,
    true,
    false,
  ]);
  const wide = cardinalityFamily({ nodes: 4, phase1: 2, classic: 3, fast: 4 });
  expect([all, three].map((answering) => new FastChoice().shouldGiveUp(answering, wide))).toEqual([false, true]);
});

test('a fast round without a fast quorum stays open while phase 1 could not succeed', () => {
  expect(new FastChoice().shouldGiveUp(two, quorums)).toBe(false);
});

test('fast rounds are tried again after a pause', () => {
  const paused = new FastChoice();
  paused.pause(0);
  expect([499, 500].map((nowMs) => paused.mayOpen(all, quorums, nowMs))).toEqual([false, true]);
});

test('a requested fast round is opened even during a pause and without answers', () => {
  const asked = new FastChoice();
  asked.pause(0);
  asked.wish('fast');
  expect(asked.mayOpen(0, quorums, 0)).toBe(true);
  asked.wish('classic');
  expect(asked.mayOpen(all, quorums, 10_000)).toBe(false);
  asked.wish(null);
  expect([asked.mayOpen(0, quorums, 10_000), asked.mayOpen(all, quorums, 10_000)]).toEqual([false, true]);
});

test('without fast quorums no fast round is opened, not even on request', () => {
  const classic = cardinalityFamily({ nodes: 4, phase1: 3, classic: 2, fast: null });
  const choice = new FastChoice();
  expect(choice.mayOpen(all, classic, 0)).toBe(false);
  choice.wish('fast');
  expect(choice.mayOpen(all, classic, 0)).toBe(false);
});
