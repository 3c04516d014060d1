import { expect, test } from 'vitest';
import { outlookOf, Timeline, type TimelinePoint } from './timeline.ts';

function pointsOf(runs: number, codeAt: (run: number) => number): readonly TimelinePoint[] {
  const timeline = new Timeline();
  for (let run = 1; run <= runs; run++)
    timeline.add({ run, atMs: run * 1000, code: codeAt(run), pairs: 9, places: 0, signs: 30, isFinding: run === 778 });
  return timeline.points;
}

test('a long hunt keeps few points, with the first, the last and each finding', () => {
  const runs = pointsOf(10_000, (run) => run).map(({ run }) => run);
  expect(runs.length).toBeLessThan(400);
  expect(runs).toEqual(expect.arrayContaining([1, 778, 10_000]));
  expect(runs).toEqual(runs.toSorted((one, other) => one - other));
});

test('more time is worth it while the last quarter adds something', () => {
  expect(
    outlookOf(
      pointsOf(40, (run) => 10 * run),
      [],
    ),
  ).toEqual({
    answer: 'yes',
    sentence: 'More time is worth it: the last 10 s (10 runs) added 100 lines or blocks of code.',
  });
  expect(
    outlookOf(
      pointsOf(40, (run) => (run < 39 ? 5000 : 5003)),
      [],
    ),
  ).toMatchObject({
    answer: 'no',
    sentence: expect.stringContaining('added only 3 lines or blocks of code'),
  });
  expect(
    outlookOf(
      pointsOf(40, () => 5000),
      ['power'],
    ).sentence,
  ).toContain('has not tried power');
  expect(
    outlookOf(
      pointsOf(5, () => 5000),
      [],
    ).answer,
  ).toBe('too early');
});
