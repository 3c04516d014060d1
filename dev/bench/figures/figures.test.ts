import { expect, test } from 'vitest';
import { checkSetting } from '#quorums';
import { BenchUsageError } from '../options.ts';
import { prepareFigures } from './draw-figures.ts';
import { type Experiment, turnsOf } from './experiment.ts';
import { figureSvg, ticksUpTo } from './figure-svg.ts';
import { figures } from './figures.ts';
import { predictedLatencyMs } from './predicted-latency.ts';
import { simulatedOutcome } from './simulated-outcome.ts';

const fast: Experiment = {
  system: { kind: 'cardinality', nodes: 3, phase1: 2, classic: 2, fast: 3 },
  place: 'three regions',
  conflicting: 0,
};
const classic: Experiment = { ...fast, system: { ...fast.system, fast: null } };

test('all quorums of the figures are safe', () => {
  const systems = figures.flatMap(({ curves }) => curves.flatMap(({ points }) => points.map(({ system }) => system)));
  expect(systems.length).toBeGreaterThan(50);
  expect(systems.filter((system) => !checkSetting(system).isSafe)).toEqual([]);
});

test('the wanted share of turns is divided between two nodes, and every node begins equally many', () => {
  const turns = turnsOf({ ...fast, conflicting: 0.25 }, { turnsMin: 58, commands: 4 });
  expect(turns.filter((homes) => new Set(homes).size === 2)).toHaveLength(15);
  expect([0, 1, 2].map((node) => turns.filter(([home]) => home === node).length)).toEqual([20, 20, 20]);
});

test.each([classic, fast])(
  'without conflicts, the simulator adds only syncs to the prediction: F=$system.fast',
  (experiment) => {
    const extraMs = simulatedOutcome(experiment, 6).latencyMs - predictedLatencyMs(experiment);
    expect(extraMs).toBeGreaterThan(0);
    expect(extraMs).toBeLessThan(3);
  },
);

test('commands of one node never collide, and conflicts slow fast rounds down until the leader falls back', () => {
  const calm = simulatedOutcome({ ...fast, place: 'one machine' }, 15);
  const conflicting = simulatedOutcome({ ...fast, place: 'one machine', conflicting: 1 }, 15);
  expect(calm.fastShare).toEqual({ latencyMs: 1, perSecond: 1 });
  expect(conflicting.fastShare.perSecond).toBeLessThan(0.5);
  expect(conflicting.perSecond).toBeLessThan(calm.perSecond);
});

test.each([
  [4.2, [0, 1, 2, 3, 4, 5]],
  [120, [0, 20, 40, 60, 80, 100, 120]],
  [3100, [0, 1000, 2000, 3000, 4000]],
])('an axis up to %d has round ticks', (highest, ticks) => {
  expect(ticksUpTo(highest)).toEqual(ticks);
});

test('a figure has a mark for each point of real processes, and none if they did not run', () => {
  const outcome = { latencyMs: 4, perSecond: 1000 };
  const simulated = { ...outcome, fastShare: { latencyMs: 1, perSecond: 1 } };
  for (const figure of figures) {
    const marks = (measured: typeof outcome | null): number =>
      figureSvg(figure, () => ({ predictedMs: 2, simulated, measured }), []).split('<path').length;
    const points = figure.curves.flatMap((curve) => curve.points).filter(({ isMeasured }) => isMeasured);
    expect(points.length).toBeGreaterThanOrEqual(4);
    expect(marks(outcome) - marks(null)).toBe(4 * points.length);
  }
});

test.each([
  [['--processes', 'some'], '--processes takes on or off'],
  [['--out', import.meta.filename], 'is not a directory'],
])('%j is refused before anything is measured', (args, message) => {
  expect(() => prepareFigures(args)).toThrow(BenchUsageError);
  expect(() => prepareFigures(args)).toThrow(message);
});
