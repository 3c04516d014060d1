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
    signal: new AbortController().signal,
    say: (attempt) => said.push(attempt),
    tryOnce: async (isControl) => outcomes.shift() ?? ended(isControl ? 'valid' : 'invalid'),
  });
  expect(report.shown).toEqual([ended('invalid'), { ...ended('unknown'), repeated: 'unknown' }]);
  expect(report.controls).toEqual([{ ...ended('valid'), repeated: 'no fault' }, ended('valid')]);
  expect(said).toEqual([
    'try 1 of 2',
    'control 1 of 2',
    'control 1 of 2 again, because it ended as unknown',
    'try 2 of 2',
    'try 2 of 2 again, because it ended as unknown',
    'control 2 of 2',
  ]);
});

test('reproducing a finding stops after the interrupted run', async () => {
  const stop = new AbortController();
  const report = await reproduceFinding('lost-writes', {
    count: 5,
    signal: stop.signal,
    say: () => undefined,
    tryOnce: async () => {
      stop.abort();
      return ended('unknown');
    },
  });
  expect(report).toMatchObject({ shown: [ended('unknown')], controls: [] });
});
