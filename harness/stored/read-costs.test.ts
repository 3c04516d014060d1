import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { readCosts } from './read-costs.ts';

const folder = mkdtempSync(join(tmpdir(), 'ballotproof-costs-'));
afterAll(() => rmSync(folder, { recursive: true }));

const dials = { kind: 'dials', node: 'n1', peer: 'n2', values: [1, null] };
const good = { version: 1, stepMs: 1000, series: [dials], uncounted: ['packets'] };

function read(content: object | string): unknown {
  const costs = join(folder, 'costs.json');
  writeFileSync(costs, typeof content === 'string' ? content : JSON.stringify({ ...good, ...content }));
  return readCosts({ costs });
}

test('the costs of a run are read, and a run without their file has none', () => {
  expect(read({})).toEqual(good);
  expect(readCosts({ costs: join(folder, 'missing.json') })).toBeNull();
});

test.each([
  JSON.stringify(good).slice(0, 40),
  { version: 2 },
  { stepMs: 0 },
  { uncounted: ['heat'] },
  { series: [{ ...dials, kind: 'heat' }] },
  { series: [{ ...dials, peer: 2 }] },
  { series: [{ ...dials, values: [-1] }] },
  { series: [dials, { ...dials, values: [1] }] },
])('a damaged file has no costs: %j', (content) => {
  expect(read(content)).toBeNull();
});
