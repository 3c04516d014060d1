import { expect, test } from 'vitest';
import { summarizeNight } from '../classify.ts';
import type { NightRecord } from '../night.ts';
import { recorded, scoreYears } from '../testing/model-nights.ts';

test('with a mishap in one of a hundred runs, 99 of 100 nights without a bug are green', async () => {
  const { nightsWithoutBug, ofThemNotGreen } = await scoreYears(1, { hasBugs: false, isRough: false });
  expect(nightsWithoutBug).toBe(365);
  expect(ofThemNotGreen).toBeLessThanOrEqual(3);
});

test('bugs are new once, and are closed soon after their fix, but not before', async () => {
  const score = await scoreYears(2, { hasBugs: true, isRough: false });
  expect(score.bugsSeen).toBeGreaterThanOrEqual(60);
  expect(score).toMatchObject({ greenWithSighting: 0, greenWithOpenBug: 0, ofThemRed: 0 });
  expect(score.fixedTooEarly).toBeLessThanOrEqual(score.bugsSeen / 100);
  expect(score.newTwice).toBeLessThanOrEqual(score.bugsSeen / 100);
  expect(score.ofThemClosedNextNight).toBeGreaterThanOrEqual(0.9 * score.fixesWithTest);
});

test('with branches, lost caches and short nights, no build that has shown a bug is green, and each night runs new tests', async () => {
  const score = await scoreYears(2, { hasBugs: true, isRough: true });
  expect(score.bugsSeen).toBeGreaterThanOrEqual(60);
  expect(score).toMatchObject({
    greenOnShownBuild: 0,
    greenWithOpenBug: 0,
    ofThemRed: 0,
    fixedOnBranchWithout: 0,
    nightsWithoutNewTest: 0,
    nightsOverAThird: 0,
  });
});

test('a node that has crashed at its start keeps a night from being green, although all repeats pass', () => {
  const [valid, crash] = recorded.map((one): NightRecord => ({ ...one, kind: 'test', command: 'run', seed: 1 }));
  const verdictWith = (first: readonly (NightRecord | undefined)[]): string => {
    const records = [...first, ...Array.from({ length: 300 }, () => valid)].filter((one) => one !== undefined);
    return summarizeNight({ suite: { tests: [], controls: [], known: [] }, records, startedAt: '', tookMs: 1 }).verdict;
  };
  expect([verdictWith([]), verdictWith([crash])]).toEqual(['green', 'unknown']);
});
