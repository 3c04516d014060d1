import { expect, test } from 'vitest';
import { type AnswerTimeFacts, answerTime } from './answer-time.ts';

const facts: AnswerTimeFacts = {
  setting: 'N=7 L=4 R=4 F=6',
  path: 'fast',
  mediansMs: [90, 70, 82],
  rates: [100],
  predictedMs: 80,
  withoutDelaysMs: null,
  tasksPerProcessor: 0.5,
};

test('compares the median of the runs and reports their range', () => {
  expect(answerTime(facts)).toMatchObject({
    medianMs: 82,
    leastMs: 70,
    mostMs: 90,
    runs: 3,
    agrees: true,
    reason: null,
  });
});

test.each([
  [63, false],
  [64, true],
  [96, true],
  [97, false],
])('%d ms instead of 80 ms: agrees is %s', (medianMs, agrees) => {
  expect(answerTime({ ...facts, mediansMs: [medianMs] }).agrees).toBe(agrees);
});

test('without a prediction nothing is compared', () => {
  expect(answerTime({ ...facts, predictedMs: null })).toMatchObject({ agrees: null, reason: null });
});

test.each([
  [
    'what an answer takes without delays explains the difference',
    { withoutDelaysMs: 25 },
    'Without delays, an answer took 25.0 ms here. Adding the delays gives 105.0 ms, which agrees.',
  ],
  [
    'it does not, and the machine was busy',
    { withoutDelaysMs: 2, tasksPerProcessor: 4 },
    'Without delays, an answer took 2.0 ms here. Adding the delays gives 82.0 ms, which does not agree either. ' +
      'This machine was busy: 4.0 runnable tasks per CPU.',
  ],
  ['it does not, and the machine was idle', { withoutDelaysMs: 2 }, expect.stringContaining('The cause is unknown.')],
  [
    'only the load is known',
    { tasksPerProcessor: 4 },
    expect.stringMatching(/^This machine was busy: 4\.0 runnable tasks/),
  ],
  ['nothing is known', {}, expect.stringContaining('there was no time')],
  ['the answers were too fast', { mediansMs: [40], tasksPerProcessor: 4 }, expect.stringContaining('faster than')],
] as const)('the reason for a difference: %s', (_, changes, reason) => {
  expect(answerTime({ ...facts, mediansMs: [110], ...changes }).reason).toEqual(reason);
});
