import { expect, test } from 'vitest';
import { sabotagedRun } from './testing/sabotaged-run.ts';

test('an alarm counts although it has stopped other nodes before they recorded their start', async () => {
  const asked = { mutant: 'amnesia', nemesis: 'kill@all', nemesisInterval: '2', timeLimit: '2', rate: '20' };
  const { judgement } = await sabotagedRun('register', { ...asked, nodes: '3', seed: '2' });
  expect([judgement.verdict, judgement.facts.contradictions]).toEqual(['invalid', []]);
});
