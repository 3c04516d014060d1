import { expect, test } from 'vitest';
import { pairOps, readHistory } from '#checker';
import { faultWindows } from '#harness/judge';
import { objections, simulatedRun } from '../../../cli/testing/simulated-run.ts';

test('the register that was written last before a fault is never written again, and each node is asked for it after the heal', async () => {
  const options = { nodes: '3', nemesis: 'kill', nemesisInterval: '4', timeLimit: '8', rate: '10' };
  const { judgement, files } = await simulatedRun('register', options);
  expect(objections(judgement)).toEqual([]);
  expect(judgement.facts.keptState).toMatchObject([{ workload: 'register', windows: 2, unread: [] }]);
  const { ops } = await readHistory(files.history);
  for (const { injectedNs, endNs } of faultWindows(ops)) {
    const kept = ops.findLast(({ f, type, timeNs }) => type === 'ok' && f !== 'read' && timeNs <= injectedNs);
    const later = pairOps(ops).filter(({ key, invokeNs }) => key === kept?.key && invokeNs > injectedNs);
    expect(new Set(later.map(({ f }) => f))).toEqual(new Set(['read']));
    const soon = later.filter(({ type, invokeNs }) => type === 'ok' && invokeNs >= endNs && invokeNs < endNs + 1e9);
    expect(new Set(soon.map(({ node }) => node))).toEqual(new Set(['n1', 'n2', 'n3']));
  }
});

test('in a long time without a fault, registers come to rest, so that no later write hides their loss', async () => {
  const options = { nodes: '3', nemesis: 'kill', nemesisInterval: '400', timeLimit: '400', rate: '0.2' };
  const { judgement, files } = await simulatedRun('register', options);
  expect(objections(judgement)).toEqual([]);
  const { ops } = await readHistory(files.history);
  const calmFromNs = faultWindows(ops)[0]?.endNs ?? Infinity;
  const writes = ops.filter(({ f, type, timeNs }) => type === 'ok' && f !== 'read' && timeNs > calmFromNs);
  const lastWritesNs = new Map(writes.map(({ key, timeNs }) => [key, timeNs]));
  const resting = [...lastWritesNs].filter(([, timeNs]) => timeNs < calmFromNs + 130e9);
  expect(resting.length).toBeGreaterThanOrEqual(2);
  for (const [key] of resting) expect(ops.findLast((op) => op.key === key)).toMatchObject({ type: 'ok', f: 'read' });
});
