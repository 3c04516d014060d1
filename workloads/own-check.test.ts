import { expect, test } from 'vitest';
import { pairOps } from '#checker';
import { ownVerdict } from './own-check.ts';

test('each kind of violation has the time of its operations, so that the report can name the faults', () => {
  const line = { process: 0, f: 'read', value: null };
  const ops = pairOps(
    [2, 3, 7, 8].map((second, index) => ({ ...line, index, timeNs: second * 1e9, type: index % 2 ? 'ok' : 'invoke' })),
  );
  const violations = ['Missing key', 'Missing key', 'Wrong order'].map((code) => ({ code, how: 'x', ops }));
  expect(ownVerdict('ranges', { violations, unprovenClient: null, unseen: [], evidence: '' })).toMatchObject({
    spanMs: [2000, 8000],
    otherAnomalies: [{ code: 'Wrong order', spanMs: [2000, 8000] }],
  });
});
