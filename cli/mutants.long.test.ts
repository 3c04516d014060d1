import { expect, test } from 'vitest';
import { playOn } from './testing/play-on.ts';

test('the schedule of a mutant, played on processes, exposes it in the history and the journals, and the correct node is not flagged', async () => {
  const { status, report } = await playOn('process', 'no-k2a');
  expect(report).toMatchObject({ verdict: 'valid', survived: [], accused: [] });
  const [mutant] = report.mutants;
  expect(mutant?.tries.at(-1)?.convictedBy).toEqual(expect.arrayContaining(['linearizability', 'agreement']));
  expect(mutant?.control?.verdict).not.toBe('invalid');
  expect(status).toBe(0);
});
