import { statSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readHistory } from '#checker';
import { objections, simulatedRun } from '../../../cli/testing/simulated-run.ts';

const short = { nemesis: 'none', timeLimit: '2', rate: '100' };

test('large values are recorded in the history like small ones', async () => {
  const small = await simulatedRun('register', short);
  const large = await simulatedRun('register', { ...short, valueSize: '1k' });
  expect(objections(large.judgement)).toEqual([]);
  const { ops } = await readHistory(large.files.history);
  const values = ops.filter(({ process }) => process !== 'nemesis').flatMap(({ value }) => value);
  expect(new Set(values.map((value) => typeof value))).toEqual(new Set(['number', 'object']));
  expect(statSync(large.files.history).size).toBeLessThan(1.1 * statSync(small.files.history).size);
});

test('torn writes are detected with large values, but not with small ones', async () => {
  const torn = { ...short, mutant: 'torn-writes' };
  const { judgement } = await simulatedRun('register', { ...torn, valueSize: '1k' });
  const convicting = judgement.findings.filter(({ verdict }) => verdict === 'invalid');
  expect(convicting.map(({ row }) => row)).toContain('a checker objects');
  expect(convicting.map(({ sentence }) => sentence).join('\n')).toContain('damaged: 1024 bytes');
  expect(objections((await simulatedRun('register', torn)).judgement)).toEqual([]);
});
