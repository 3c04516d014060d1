import { expect, test } from 'vitest';
import type { CostKind } from '#interfaces';
import { simulate } from './testing/simulate.ts';

test('a simulation counts what a node uses in the second in which it does so', {
  tags: ['simulator', 'python3'],
}, async () => {
  using run = await simulate('costly.py');
  expect(run.logs[0]).toBe('a log is no file of the node\n');
  const { stepMs, series = [] } = run.end.costs ?? {};
  // Python starts in the first second, and the last one is cut short.
  const seconds = (kind: CostKind, node: string, peer?: string): readonly (number | null)[] | undefined =>
    series.find((one) => one.kind === kind && one.node === node && one.peer === peer)?.values.slice(1, 6);
  const growth = (kind: CostKind): readonly number[] =>
    (seconds(kind, 'n1') ?? []).map((value, _, [first]) => Number(value) - Number(first));
  expect([stepMs, series[0]?.values.length]).toEqual([1000, 7]);
  expect(seconds('dials', 'n1', 'n2')).toEqual([7, 0, 3, 0, 0]);
  expect(seconds('dials', 'n1', 'n3')).toEqual([0, 0, 0, 0, 1]);
  expect(seconds('dials', 'n2', 'n1')).toBeUndefined();
  expect(seconds('packets', 'n2', 'n1')).toEqual([7, 0, 0, 0, 0]);
  expect(seconds('failedCalls', 'n1')).toEqual([7, 0, 0, 0, 1]);
  expect(seconds('bytesWritten', 'n1')).toEqual([0, 5000, 0, 0, 0]);
  // Dials that hang or have failed count. The five sockets to the host of the clients do not.
  expect(growth('openFiles')).toEqual([0, 0, 3, 3, 4]);
  expect(growth('memory').map((bytes) => Math.round(Math.abs(bytes) / 2 ** 22))).toEqual([0, 0, 0, 4, 4]);
  expect(seconds('memory', 'n2')).toEqual([null, null, null, null, null]);
});
