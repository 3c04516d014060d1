import { expect, test } from 'vitest';
import { judgeForged, sabotagedRun } from './testing/sabotaged-run.ts';

test('operations that store no new data do not show that the cluster takes writes after a fault', async () => {
  const asked = { nodes: '3', nemesis: 'pause@n3', nemesisInterval: '2', timeLimit: '2', rate: '50', seed: '1' };
  const { files, judgement } = await sabotagedRun('queue', asked);
  expect(judgement.verdict).toBe('valid');
  const { findings } = await judgeForged(files, {
    ops: (ops) => ops.map((op) => (op.f === 'enqueue' && op.type === 'ok' ? { ...op, type: 'fail' } : op)),
  });
  expect(findings.map(({ sentence }) => sentence)).toContain('no write succeeded after window 1 (pause n3) was healed');
});
