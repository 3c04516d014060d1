import { expect, test } from 'vitest';
import { sum } from '#foundation';
import { CostTable, costKinds } from './cost-table.ts';

test('a series is as long as the others, and is left out if it stays zero', () => {
  const table = new CostTable(3, 0);
  table.endStep([{ kind: 'failedCalls', node: 'n1', value: 0 }]);
  table.endStep([{ kind: 'dials', node: 'n1', peer: 'n2', value: 4 }]);
  table.endStep([]);
  expect(table.costs).toEqual({
    version: 1,
    stepMs: 1000,
    series: [{ kind: 'dials', node: 'n1', peer: 'n2', values: [0, 4, 0] }],
  });
});

test('a long run gets longer steps, which add counts up and keep the last level', () => {
  const table = new CostTable(3, 0);
  for (let second = 0; second < 86_400; ) {
    const until = table.nextMs / 1000;
    table.endStep([
      { kind: 'packets', node: 'n1', peer: 'n2', value: until - second },
      { kind: 'memory', node: 'n1', value: until },
    ]);
    second = until;
  }
  const { stepMs, series } = table.costs;
  expect(stepMs).toBe(64_000);
  expect(new Set(series[0]?.values)).toEqual(new Set([64]));
  expect(series[1]?.values).toEqual(Array.from({ length: 1350 }, (_, step) => 64 * (step + 1)));
});

test('a large cluster gets fewer steps', () => {
  const nodes = Array.from({ length: 15 }, (_, index) => `n${index}`);
  const readings = nodes.flatMap((node) => nodes.map((peer) => ({ kind: 'packets', node, peer, value: 1 }) as const));
  const table = new CostTable(nodes.length, 0);
  while (table.nextMs < 1_000_000) table.endStep(readings);
  expect(sum(table.costs.series.map(({ values }) => values.length))).toBeLessThan(50_000);
});

test('a kind that was never read is uncounted, and a longer step with an unread part is unread', () => {
  const table = new CostTable(100, null);
  for (let step = 0; step < 120; step += 1)
    table.endStep([
      { kind: 'memory', node: 'n1', value: null },
      ...(step === 0 ? [] : [{ kind: 'dials', node: 'n1', value: 1 } as const]),
    ]);
  const { series, uncounted } = table.costs;
  expect(uncounted).toEqual(costKinds.filter((kind) => kind !== 'dials'));
  expect(series.map(({ values }) => values.slice(0, 2))).toEqual([[null, 2]]);
});
