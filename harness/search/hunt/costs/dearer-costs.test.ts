import { expect, test } from 'vitest';
import type { FaultCost } from '#harness/judge';
import type { CostKind } from '#interfaces';
import { type CostPair, dearerCosts } from './dearer-costs.ts';

type Values = Partial<Record<CostKind, number>>;

function pair(now: Values, baseline: Values, ofBaseline: Partial<FaultCost> = {}): CostPair {
  const costs = (values: Values, more: Partial<FaultCost>): readonly FaultCost[] =>
    Object.entries(values).map(([cost, value]) => ({ kind: cost, cost, value, least: 20, ...more }) as FaultCost);
  return { now: costs(now, {}), baseline: costs(baseline, ofBaseline) };
}

const kinds = (...pairs: readonly CostPair[]): readonly string[] => dearerCosts(pairs).map(({ kind }) => kind);

test('a count stands out at four times the baseline, and gets a limit between both', () => {
  expect(dearerCosts([pair({ packets: 200 }, { packets: 50 })])).toEqual([
    { kind: 'packets', limit: { cost: 'packets', most: 150, baseline: 50 } },
  ]);
  expect(kinds(pair({ packets: 199 }, { packets: 50 }))).toEqual([]);
});

test('a small number does not stand out, even if the baseline has none', () => {
  expect([kinds(pair({ dials: 19 }, {})), kinds(pair({ dials: 20 }, {}))]).toEqual([[], ['dials']]);
});

test('a cost has to stand out with each seed, and from the baseline with any seed', () => {
  const storm = pair({ dials: 600 }, { dials: 5 });
  expect(kinds(storm, storm)).toEqual(['dials']);
  expect(kinds(storm, pair({ dials: 5 }, { dials: 1 }))).toEqual([]);
  expect(kinds(storm, pair({ dials: 2000 }, { dials: 400 }))).toEqual([]);
});

test('a baseline that grows in jumps excuses steady growth', () => {
  const growth = { repetitions: 4, mean: 45, late: 90, calm: null, isOnOneNode: false };
  expect(kinds(pair({ memory: 100 }, { memory: 0 }, { growth }))).toEqual([]);
});

test('memory that grows between the faults too does not stand out', () => {
  const growing = (calm: number): CostPair => ({
    now: pair({}, { memory: 100 }, { growth: { repetitions: 4, mean: 100, late: 100, calm, isOnOneNode: true } })
      .baseline,
    baseline: [],
  });
  expect([kinds(growing(90)), kinds(growing(10))]).toEqual([[], ['memory']]);
});

test('a storm is one finding, and hides no leak', () => {
  const all = { dials: 600, openFiles: 30, packets: 900, failedCalls: 600, memory: 100 };
  expect(kinds(pair(all, {}))).toEqual(['dials', 'openFiles', 'memory']);
});
