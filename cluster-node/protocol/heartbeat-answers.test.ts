import { expect, test } from 'vitest';
import { HeartbeatAnswers } from './heartbeat-answers.ts';
import { paceOf } from './pace.ts';
import { Step } from './step.ts';

const pace = paceOf(400);

/** A step at `nowMs`. */
function at(nowMs: number): Step {
  return new Step(pace, nowMs);
}

const isEnough = (answering: number): boolean => answering !== 0b001;

test('all nodes count as answering at first, and later only those that answered recently', () => {
  const answers = new HeartbeatAnswers(0, 3);
  answers.restart(at(1_000));
  expect(answers.latest(at(1_000 + pace.silenceMs - 1))).toBe(0b111);
  expect(answers.latest(at(1_000 + pace.silenceMs))).toBe(0b001);
  answers.record(2, at(2_000));
  expect(answers.latest(at(2_000))).toBe(0b101);
});

test('answers count as too few only after a full election timeout without enough of them', () => {
  const answers = new HeartbeatAnswers(0, 3);
  answers.restart(at(0));
  expect(answers.areTooFew(isEnough, at(pace.silenceMs))).toBe(false);
  expect(answers.areTooFew(isEnough, at(pace.silenceMs + pace.electionTimeoutMs - 1))).toBe(false);
  expect(answers.areTooFew(isEnough, at(pace.silenceMs + pace.electionTimeoutMs))).toBe(true);
  answers.record(1, at(1_000));
  expect(answers.areTooFew(isEnough, at(1_000))).toBe(false);
  expect(answers.areTooFew(isEnough, at(2_000)), 'the time without enough answers starts again').toBe(false);
});
