import { expect, test } from 'vitest';
import { isolationRow } from './isolation-report.ts';

const limits = { cpuRatioMax: 1.5, megabytesMax: 500 };
const cell = { name: 'name', verdict: 'valid' };
const base = { verdict: 'valid', cpuMs: 100, peakBytes: 200e6 };

test('one slow turn does not fail a row', () => {
  const turns = [120, 1_000, 90].map((cpuMs) => ({ base, measured: { ...base, cpuMs, peakBytes: 400e6 } }));
  const { line, isPassed } = isolationRow(cell, turns, limits);
  expect(line.split(/ +/)).toEqual(['name', '100', '120', '1.20', '200', '400', '2.00']);
  expect(isPassed).toBe(true);
});

test.each([
  ['over 1.5 times', { measured: { ...base, cpuMs: 151 } }],
  ['over 500 MB', { measured: { ...base, peakBytes: 501e6 } }],
  ['unknown', { measured: { ...base, verdict: 'unknown' } }],
  ['base invalid', { base: { ...base, verdict: 'invalid' } }],
])('a row fails with "%s"', (problem, change) => {
  const { line, isPassed } = isolationRow(cell, [{ base, measured: base, ...change }], limits);
  expect(line).toContain(problem);
  expect(isPassed).toBe(false);
});
