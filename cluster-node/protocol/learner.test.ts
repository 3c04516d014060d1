import { describe, expect, test } from 'vitest';
import { cardinalityFamily } from '#quorums';
import { Learner } from './learner.ts';
import { roundOf } from './round.ts';
import { Rounds } from './rounds.ts';
import { paxosRules } from './rules.ts';
import { asValue, noOp } from './value.ts';

const classic1 = roundOf(1, 0, 0);
const fast1 = roundOf(1, 0, 1);
const classic2 = roundOf(2, 1, 0);
const x = asValue('x');
const y = asValue('y');

/** N=4, L=3, R=2, F=3. */
function newLearner(): Learner {
  return new Learner(paxosRules, new Rounds(cardinalityFamily({ nodes: 4, phase1: 3, classic: 2, fast: 3 })));
}

describe('counting votes', () => {
  test('decides with a classic quorum of one round', () => {
    const learner = newLearner();
    expect(learner.count(0, { instance: 1, round: classic1, value: x })).toBeNull();
    expect(learner.count(3, { instance: 1, round: classic1, value: x })).toEqual({
      instance: 1,
      round: classic1,
      value: x,
      voters: 0b1001,
    });
  });

  test('needs a fast quorum in a fast round', () => {
    const learner = newLearner();
    expect([0, 1].map((voter) => learner.count(voter, { instance: 1, round: fast1, value: x }))).toEqual([null, null]);
    expect(learner.count(2, { instance: 1, round: fast1, value: x })).toMatchObject({ value: x, voters: 0b0111 });
  });

  test('counts an acceptor once when its vote is repeated', () => {
    const learner = newLearner();
    expect([0, 0, 0].map((voter) => learner.count(voter, { instance: 1, round: classic1, value: x }))).toEqual([
      null,
      null,
      null,
    ]);
  });

  test('does not add votes of different rounds, values or instances', () => {
    const learner = newLearner();
    expect(learner.count(0, { instance: 1, round: classic1, value: x })).toBeNull();
    expect(learner.count(1, { instance: 1, round: classic2, value: x })).toBeNull();
    expect(learner.count(2, { instance: 1, round: classic1, value: y })).toBeNull();
    expect(learner.count(3, { instance: 2, round: classic1, value: x })).toBeNull();
    expect(learner.talliesOf(1)).toEqual([
      { round: classic1, value: x, voters: 0b0001 },
      { round: classic2, value: x, voters: 0b0010 },
      { round: classic1, value: y, voters: 0b0100 },
    ]);
  });

  test('ends when the instance is decided', () => {
    const learner = newLearner();
    learner.count(0, { instance: 1, round: classic1, value: x });
    learner.learn(1, x);
    expect(learner.talliesOf(1)).toEqual([]);
    expect(learner.count(1, { instance: 1, round: classic1, value: x })).toBeNull();
    expect(learner.talliesOf(1)).toEqual([]);
  });
});

describe('learning', () => {
  test('a known value is kept, and a different value for its instance is a contradiction', () => {
    const learner = newLearner();
    expect(learner.learn(1, x)).toBe('new');
    expect(learner.learn(1, x)).toBe('known');
    expect(learner.learn(1, y)).toBe('contradiction');
    expect(learner.chosenIn(1)).toBe(x);
  });

  test('a decision is returned for execution only after all earlier ones', () => {
    const learner = newLearner();
    learner.learn(3, y);
    learner.learn(1, x);
    expect(learner.takeNext()).toEqual({ instance: 1, value: x });
    expect(learner.takeNext()).toBeNull();
    expect([learner.applied, learner.chosenThrough, learner.highestSeen]).toEqual([1, 1, 3]);
    learner.learn(2, noOp);
    expect(learner.chosenThrough).toBe(3);
    expect([learner.takeNext(), learner.takeNext(), learner.takeNext()]).toEqual([
      { instance: 2, value: noOp },
      { instance: 3, value: y },
      null,
    ]);
  });

  test('a chosen value is waiting until its last instance is executed', () => {
    const learner = newLearner();
    learner.learn(1, x);
    learner.learn(2, x);
    learner.takeNext();
    expect(learner.isWaiting(x)).toBe(true);
    learner.takeNext();
    expect(learner.isWaiting(x)).toBe(false);
  });

  test('chosen values are listed from any instance on, without holes and up to a maximum number', () => {
    const learner = newLearner();
    for (const [instance, value] of [
      [1, x],
      [2, y],
      [4, x],
    ] as const)
      learner.learn(instance, value);
    expect(learner.chosenFrom(2, 10)).toEqual([
      [2, y],
      [4, x],
    ]);
    expect(learner.chosenFrom(1, 2)).toEqual([
      [1, x],
      [2, y],
    ]);
  });
});
