import { expect, test } from 'vitest';
import { BenchUsageError } from '../options.ts';
import { benchmarkCommands, commandLine } from './commands-benchmark.ts';

const row = { name: 'check', size: 2000, unit: 'ops' };
const usual = { status: 0, said: 'VALID', cpuMs: 500, peakBytes: 2 ** 26 };

test('a row has both costs and their growth, which may be linear', () => {
  const { line, problems } = commandLine(row, usual, { ...usual, cpuMs: 5000, peakBytes: 2 ** 27 });
  expect([line.split(/\s{2,}/), problems]).toEqual([['check', '2,000 ops', '0.5', '5.0', '10.0', '64', '128'], []]);
  expect(commandLine(row, usual, { ...usual, cpuMs: 8000 }).problems).toEqual(['grows worse than linearly']);
});

test('a command that has not done its work has no figures', () => {
  const { line, problems } = commandLine(row, usual, { ...usual, status: 254, said: 'too large' });
  expect(line.split(/\s{2,}/).slice(2)).toEqual(['0.5', '-', '-', '64', '-']);
  expect(problems).toEqual(['ended with status 254 instead of 0: too large']);
});

test('a name that is in no row is refused', async () => {
  await expect(benchmarkCommands(['--only', 'nothing'], () => undefined)).rejects.toThrow(BenchUsageError);
});
