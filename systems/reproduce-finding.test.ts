import { expect, test } from 'vitest';
import { reproduceFinding, type Try } from './reproduce-finding.ts';

function ended(verdict: Try['verdict'], sentence: string = verdict): Try {
  return { verdict, sentence, seconds: 1, directory: null };
}

test('a finding and its control run alternately, and an unknown result is retried once', async () => {
  const outcomes = [ended('invalid'), ended('unknown', 'no fault'), ended('valid'), ended('unknown'), ended('unknown')];
  const said: string[] = [];
  const report = await reproduceFinding('lost-writes', {
    count: 2,
    secondsMax: 1,
    signal: new AbortController().signal,
    say: (attempt) => said.push(attempt),
    tryOnce: async (isControl) => outcomes.shift() ?? ended(isControl ? 'valid' : 'invalid'),
  });
  expect(report.shown).toMatchObject([ended('invalid'), { verdict: 'unknown', seconds: 2, repeated: 'unknown' }]);
  expect(report.controls).toMatchObject([{ verdict: 'valid', repeated: 'no fault' }, ended('valid')]);
  expect(said).toEqual([
    'try 1 of 2',
    'comparison 1 of 2',
    'comparison 1 of 2 again, because it ended as unknown',
    'try 2 of 2',
    'try 2 of 2 again, because it ended as unknown',
    'comparison 2 of 2',
  ]);
});

test.each([
  ['a conviction', 'valid valid invalid valid valid valid', ['invalid', 3], ['valid', 3]],
  ['the end of its time', 'valid valid valid valid valid valid valid valid', ['valid', 4], ['valid', 4]],
  ['a failure of Ballotproof', 'failed valid', ['failed', 1], ['valid', 1]],
  [
    'a conviction, and an invalid control ends early',
    'valid valid invalid valid invalid',
    ['invalid', 3],
    ['invalid', 2],
  ],
])('a try takes new seeds until %s', async (_end, verdicts, tried, control) => {
  const outcomes = verdicts.split(' ') as Try['verdict'][];
  const { shown, controls } = await reproduceFinding('lost-writes', {
    count: 1,
    secondsMax: 4.5,
    signal: new AbortController().signal,
    say: () => undefined,
    tryOnce: async () => ended(outcomes.shift() ?? 'failed'),
  });
  expect([...shown, ...controls].map(({ verdict, runs }) => [verdict, runs])).toEqual([tried, control]);
  expect(outcomes).toEqual([]);
});

test('a try goes on after a run that fails without the symptom', async () => {
  const outcomes = [{ ...ended('invalid'), isOtherFailure: true }, ended('invalid', 'the symptom')];
  const { shown } = await reproduceFinding('lost-writes', {
    count: 1,
    secondsMax: 300,
    signal: new AbortController().signal,
    say: () => undefined,
    tryOnce: async () => outcomes.shift() ?? ended('valid'),
  });
  expect(shown).toEqual([{ ...ended('invalid', 'the symptom'), seconds: 2, runs: 2 }]);
});

test('reproducing a finding stops after the interrupted run', async () => {
  const stop = new AbortController();
  const report = await reproduceFinding('lost-writes', {
    count: 5,
    secondsMax: 300,
    signal: stop.signal,
    say: () => undefined,
    tryOnce: async () => {
      stop.abort();
      return ended('unknown');
    },
  });
  expect(report).toMatchObject({ shown: [ended('unknown')], controls: [] });
});
