import { expect, test } from 'vitest';
import { symptomSentence } from './symptom-sentence.ts';

test('any violation may show the symptom of a bug, but a doubt does not', () => {
  const run = {
    symptoms: [{ sentence: 'Two leaders in term 2.' }, { sentence: 'Stale read on n2.' }],
    findings: [
      { verdict: 'invalid', sentence: 'n1 ended by itself: bad segment' },
      { verdict: 'unknown', sentence: 'the cluster took no write' },
    ],
  } as const;
  expect(symptomSentence({ symptoms: ['Lost write', 'Stale read'] }, run)).toBe('Stale read on n2.');
  expect(symptomSentence({ symptoms: ['bad segment'] }, run)).toBe('n1 ended by itself: bad segment');
  expect(symptomSentence({ symptoms: ['Lost write', 'took no write'] }, run)).toBeNull();
});
