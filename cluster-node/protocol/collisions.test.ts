import { beforeEach, describe, expect, test } from 'vitest';
import { cardinalityFamily } from '#quorums';
import { Collisions } from './collisions.ts';
import { Learner } from './learner.ts';
import { OpenProposals } from './open-proposals.ts';
import { paceOf } from './pace.ts';
import type { Recovery } from './recovery.ts';
import { Rivals } from './rivals.ts';
import { roundOf } from './round.ts';
import { Rounds } from './rounds.ts';
import { paxosRules } from './rules.ts';
import { Step } from './step.ts';
import { asValue } from './value.ts';

const fast = roundOf(1, 0, 1);
const recovered = roundOf(1, 0, 2);
const instance = 1;
const pace = paceOf(400);
const quorums = cardinalityFamily({ nodes: 4, phase1: 3, classic: 2, fast: 3 });

let learner: Learner;
let collisions: Collisions;
let steps: Step[];

beforeEach(() => {
  learner = new Learner(paxosRules, new Rounds(quorums));
  collisions = new Collisions(
    {
      self: 0,
      names: ['n1', 'n2', 'n3', 'n4'],
      quorums,
      onBrokenPick: 'stop',
      reads: 'log',
      roundsBy: 'timeouts',
    },
    paxosRules,
    new Rounds(quorums),
    learner,
    new Rivals(new Rounds(quorums), learner, new OpenProposals(4, paxosRules, learner)),
  );
  steps = [];
});

/** A step at `nowMs`; its effects are collected. */
function at(nowMs: number): Step {
  const step = new Step(pace, nowMs);
  steps.push(step);
  return step;
}

function vote(from: number, text: string, awaited = 0b1111): Recovery | null {
  const value = asValue(text);
  learner.count(from, { instance, round: fast, value });
  return collisions.onVote(
    from,
    { kind: 'phase2b', instance, round: fast, value },
    { isPicked: false, awaited },
    at(0),
  );
}

function asked(): number[] {
  return steps
    .flatMap(({ effects }) => effects)
    .flatMap((effect) => (effect.kind === 'send' && effect.message.kind === 'phase1a-instance' ? [effect.to] : []));
}

describe('an instance of a fast round', () => {
  test('is not a certain collision while a value can still reach a fast quorum', () => {
    vote(0, 'x');
    vote(1, 'y');
    vote(2, 'x');
    expect(collisions.counts).toEqual({ certain: 0, suspected: 0 });
  });

  test('is recovered in the next step when no value can reach a fast quorum, with the known votes as reports', () => {
    vote(0, 'x');
    vote(1, 'y');
    expect(vote(2, 'z')).toMatchObject({ instance, round: recovered, reporters: 0b0111 });
    expect(collisions.counts).toEqual({ certain: 1, suspected: 0 });
    expect(asked()).toEqual([]);
  });

  describe('that needs one more report, because a node is down,', () => {
    beforeEach(() => {
      vote(0, 'x', 0b0111);
      vote(1, 'y', 0b0111);
    });

    test('waits for the vote instead of asking', () => {
      expect(collisions.counts.certain).toBe(1);
      expect(vote(2, 'x', 0b0111)).toMatchObject({ reporters: 0b0111 });
      expect(asked()).toEqual([]);
    });

    test('asks an acceptor once, as soon as it has skipped the instance', () => {
      learner.count(2, { instance: instance + 1, round: fast, value: asValue('y') });
      collisions.askAround(instance + 1, at(0));
      collisions.askAround(instance + 1, at(0));
      expect(asked()).toEqual([2]);
    });

    test('asks the others when their votes are overdue, and repeats the request later', () => {
      collisions.resend(at(pace.suspicionMs - 1));
      expect(asked()).toEqual([]);
      collisions.resend(at(pace.suspicionMs));
      collisions.resend(at(pace.resendMs - 1));
      expect(asked()).toEqual([2, 3]);
      collisions.resend(at(pace.resendMs));
      expect(asked()).toEqual([2, 3, 2, 3]);
    });
  });

  test('is a suspected collision after a timeout, and waits for the reports of a phase-1 quorum', () => {
    vote(0, 'x');
    vote(1, 'y');
    expect(collisions.suspect(instance, fast, 0b1111, at(pace.suspicionMs - 1))).toBeNull();
    expect(collisions.counts.suspected).toBe(0);
    expect(collisions.suspect(instance, fast, 0b1111, at(pace.suspicionMs))).toBeNull();
    expect(collisions.counts.suspected).toBe(1);
    expect(asked()).toEqual([2, 3]);
    const report = { kind: 'phase1b-instance', round: recovered, instance, vote: null } as const;
    expect(collisions.onReport(3, report)).toMatchObject({ reporters: 0b1011 });
  });

  test('is not recovered once it is decided', () => {
    vote(0, 'x');
    vote(1, 'y');
    collisions.suspect(instance, fast, 0b1111, at(pace.suspicionMs));
    collisions.forget(instance);
    expect(collisions.onReport(3, { kind: 'phase1b-instance', round: recovered, instance, vote: null })).toBeNull();
  });
});
