import { expect, test } from 'vitest';
import { violationOfKind } from '../../judge/failure/testing/violation-of-kind.ts';
import type { Attempt } from '../lab/search.ts';
import { tallyText } from '../lab/tally.ts';
import { Trials } from '../lab/trials.ts';
import { shrinkCase } from './shrink-case.ts';

/** The check that fails in the run with this number, counted for each size; null: none. */
type Failure = (size: number, run: number) => string | null;

/** Shrinks a number, one by one. A run takes a second. */
async function shrunk(failure: Failure, { runsMax = 1000, timeLimitMs = 1e9 } = {}) {
  const sizes: number[] = [];
  const run = async (size: number): Promise<Attempt | null> => {
    if (sizes.length === runsMax) return null;
    sizes.push(size);
    const check = failure(size, sizes.filter((each) => each === size).length);
    const verdict = check === null ? 'valid' : 'invalid';
    return {
      verdict,
      sentence: '',
      fingerprint: check,
      violations: check === null ? [] : [violationOfKind(check)],
      directory: null,
      tookMs: 1000,
    };
  };
  const smaller = (size: number) => (size === 0 ? [] : [{ change: String(size - 1), one: size - 1 }]);
  const { one, tally, isComplete } = await shrinkCase(9, {
    search: { smaller, tries: 5 },
    trials: new Trials({ run }, violationOfKind('lost'), () => undefined),
    leftMs: () => timeLimitMs - sizes.length * 1000,
    keep: () => undefined,
  });
  return [one, tallyText(tally), isComplete];
}

const always = 'failed 5 of 5 times, in the same way';

test('a change that makes another check fail is not kept', async () => {
  expect(await shrunk((size) => (size >= 4 ? 'lost' : 'crash'))).toEqual([4, always, true]);
});

test('a change that was kept by luck is taken back', async () => {
  expect(await shrunk((size, run) => (size >= 4 || (size === 3 && run <= 2) ? 'lost' : null))).toEqual([
    4,
    always,
    true,
  ]);
});

test('a rare failure gets more tries', async () => {
  const rare: Failure = (size, run) => (size >= 4 && run % 3 === 0 ? 'lost' : null);
  expect(await shrunk(rare)).toEqual([4, 'failed 1 of 5 times, in the same way', true]);
});

test('a rare failure keeps its case if the smaller one does not fail again', async () => {
  const lucky: Failure = (size, run) =>
    (size === 9 && run === 1) || (size === 8 && [2, 3].includes(run)) ? 'lost' : null;
  expect(await shrunk(lucky)).toEqual([9, 'failed 1 of 5 times, in the same way', true]);
});

test('a failure that never comes back is not shrunk', async () => {
  expect(await shrunk(() => null)).toEqual([9, 'failed 0 of 5 times', true]);
});

test('after an interrupt, the runs that selected the smallest case do not count for it', async () => {
  expect(await shrunk(() => 'lost', { runsMax: 5 })).toEqual([7, 'failed 0 of 0 times', false]);
});

test('the search ends in time for the measurement', async () => {
  expect(await shrunk(() => 'lost', { runsMax: 15, timeLimitMs: 15_000 })).toEqual([4, always, false]);
});
