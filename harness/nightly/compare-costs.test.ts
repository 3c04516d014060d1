import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { runFiles } from '#harness/stored';
import type { CostSeries, RunCosts } from '#interfaces';
import { compareCosts } from './compare-costs.ts';
import { compareStored, storedComparisonText } from './compare-stored.ts';

const memory = (node: string): CostSeries => ({ kind: 'memory', node, values: [2 ** 21, null] });
const dials = (peer: string, ...values: number[]): CostSeries => ({ kind: 'dials', node: 'n1', peer, values });
const run = (...series: CostSeries[]): RunCosts => ({
  version: 1,
  stepMs: 1000,
  series: [memory('n1'), memory('n2'), memory('n3'), ...series],
});
const dialRows = (one: RunCosts, other: RunCosts): readonly string[] =>
  compareCosts(one, other).flatMap((cost) =>
    cost.kind === 'dials' ? `${cost.name}: ${cost.one.text}, ${cost.other.text}` : [],
  );

test('a large difference comes before a large ratio of small counts, and a missing series is zero', () => {
  expect(dialRows(run(dials('n3', 40, 4)), run(dials('n2', 0, 1), dials('n3', 0, 200)))).toEqual([
    'dials, n1 to n3: 40/s, 200/s',
    'dials, n1 to n2: 0/s, 1/s',
  ]);
});

test('a count that one run cannot know is not compared', () => {
  expect(dialRows(run(dials('n4', 9, 9)), run())).toEqual([]);
  expect(dialRows(run(dials('n2', 9, 9)), { ...run(), uncounted: ['dials'] })).toEqual([]);
});

test('runs with different steps are compared over the longer step', () => {
  const long = { ...run(dials('n2', 100, 0)), stepMs: 2000 };
  expect(dialRows(run(dials('n2', 100, 0)), long)).toEqual(['dials, n1 to n2: 50/s, 50/s']);
});

test('the screen shows the costs that differ, or says why it has none', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'ballotproof-compare-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const [calm = '', stormy = '', earlier = ''] = [run(dials('n2', 5, 1)), run(dials('n2', 5, 640)), null].map(
    (costs, index) => {
      const files = runFiles(join(folder, String(index)));
      mkdirSync(files.directory);
      writeFileSync(files.history, '');
      if (costs !== null) writeFileSync(files.costs, JSON.stringify(costs));
      return files.directory;
    },
  );
  const screen = async (other: string): Promise<string> => storedComparisonText(await compareStored(calm, other));
  expect(await screen(stormy)).toMatch(/differ most +A +B\ndials, n1 to n2 +5\/s +640\/s\n$/);
  expect(await screen(calm)).toContain('4 compared, and none differs much');
  expect(await screen(earlier)).toContain('Costs are not compared');
});
