import { expect, test } from 'vitest';
import { huntPhases } from './hunt-phases.ts';

const log = Object.entries({
  'hunting kv on sim from seed 1': 1,
  'run 1, after 0 s: register': 2,
  '  run 1: valid': 9,
  'run 2, after 9 s: register': 10,
  'run 2 has failed: Stale read.': 30,
  '  run 2: invalid': 44,
  'experiments look for the trigger of run 2': 45,
}).map(([text, cpuMs]) => ({ text, cpuMs }));

test('the phases of a finding add up to the whole time', () => {
  expect(huntPhases(log, 100).phaseMs).toEqual({
    start: 2,
    'other runs': 8,
    'failing run': 20,
    confirmation: 15,
    explanation: 55,
  });
});

test('a hunt without a finding ends in an unfinished run', () => {
  expect(huntPhases(log.slice(0, 4), 20)).toEqual({
    phaseMs: { start: 2, 'other runs': 7, 'unfinished run': 11 },
    finishedMs: 9,
  });
  expect(huntPhases(log.slice(0, 2), 5).finishedMs).toBeNull();
});
