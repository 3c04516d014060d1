import { expect, test } from 'vitest';
import type { CrashFigures } from '../measure/crash-figures.ts';
import { comparedCrashes, crashesLines } from './crashes-text.ts';

function writes(promised: number, measured: number | null): CrashFigures {
  return { writes: { promised, measured } };
}

test.each([
  [writes(2, 2), writes(2, 1), '1 instead of 2 whichever nodes crash (measured)'],
  [writes(2, null), writes(1, null), '1 instead of 2 whichever nodes crash (calculated)'],
  [writes(2, null), writes(2, 1), '1 instead of 2 whichever nodes crash (the first measured, the second calculated)'],
  [writes(2, 1), writes(1, 1), null],
  [writes(1, 1), writes(2, 2), null],
])('a loss goes by the measured figures, where there are some: %j to %j', (today, candidate, loss) => {
  expect(comparedCrashes(today, candidate, false).loss).toBe(
    loss && `Writes survive fewer crashes after this change: ${loss}.`,
  );
});

test('the table says what was not measured', () => {
  const [, row] = crashesLines(comparedCrashes(writes(2, null), writes(1, 1), true));
  expect(row?.split(/ {2,}/)).toEqual(['writes, whichever nodes crash', '2', 'not measured', '1', '1']);
});
