import { expect, test } from 'vitest';
import { type Forgery, judgeForged, sabotagedRun } from './testing/sabotaged-run.ts';

test('an alarm counts although it has stopped other nodes before they recorded their start', async () => {
  const asked = { mutant: 'amnesia', nemesis: 'kill@all', nemesisInterval: '2', timeLimit: '2', rate: '20' };
  const { judgement } = await sabotagedRun('register', { ...asked, nodes: '3', seed: '2' });
  expect([judgement.verdict, judgement.facts.contradictions]).toEqual(['invalid', []]);
});

test('final reads that were left out make a run unknown, and dismiss no violation', async () => {
  const withoutReads: Forgery = {
    ops: (ops) => ops.filter(({ final }) => final !== true),
    observations: (observations) => ({ ...observations, final: { wanted: 0, waitedMs: 0 } }),
  };
  const { files } = await sabotagedRun('register', { nemesis: 'none', timeLimit: '1', rate: '50', seed: '1' });
  const { verdict, facts } = await judgeForged(files, withoutReads);
  expect([verdict, facts.doubts]).toEqual(['unknown', [expect.stringContaining('final reads were needed')]]);
  expect(facts.contradictions.join()).not.toContain('final reads');
});
