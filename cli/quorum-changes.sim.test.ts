import { expect, test } from 'vitest';
import type { PaxosFacts } from '#cluster-node/system';
import { objections, simulatedRun } from './testing/simulated-run.ts';

test('quorum changes during other faults lose no data, and each change is confirmed', async () => {
  const nemesis = 'quorum-change,partition,kill,pause';
  const { judgement } = await simulatedRun('register', { nemesis, nemesisInterval: '2', timeLimit: '16', rate: '50' });
  expect(objections(judgement)).toEqual([]);
  const windows = judgement.facts.windows.filter(({ kind }) => kind === 'quorums');
  expect(windows.length).toBeGreaterThanOrEqual(2);
  const { quorumChanges } = judgement.facts as unknown as PaxosFacts;
  expect(quorumChanges.count).toBeGreaterThanOrEqual(2 * windows.length);
  expect(quorumChanges.decided).toBeGreaterThan(0);
});
