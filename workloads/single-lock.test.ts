import { expect, test } from 'vitest';
import { seededRng } from '#foundation';
import type { PlannedOp } from '#interfaces';
import { singleLock } from './single-lock.ts';
import { drive, usualOptions } from './testing/drive.ts';

const asked = { processes: 3, rng: seededRng(5), opTimeNs: 5e6, opsMax: 100 };

test('a client holds its lock for a while and releases it before acquiring it again', () => {
  const ops = drive(singleLock.generator(usualOptions), { ...asked, outcome: ({ value }) => ({ type: 'ok', value }) });
  for (const ofClient of Map.groupBy(ops, ({ process }) => process).values()) {
    expect(ofClient.map(({ f }) => f)).toEqual(ofClient.map((_op, place) => (place % 2 === 0 ? 'acquire' : 'release')));
    for (const [place, { f, atNs }] of ofClient.entries()) {
      if (f === 'release') expect(atNs - timeOf(ofClient[place - 1])).toBeGreaterThanOrEqual(100e6);
    }
  }
});

test('a failed release is retried, and a failed acquire is not followed by a release', () => {
  const failing = drive(singleLock.generator(usualOptions), {
    ...asked,
    outcome: ({ f }) => ({ type: f === 'release' ? 'fail' : 'ok', value: null }),
  });
  expect(failing.filter(({ f }) => f === 'acquire').length).toBe(3);
  const refused = drive(singleLock.generator(usualOptions), {
    ...asked,
    outcome: () => ({ type: 'fail', value: null }),
  });
  expect(refused.every(({ f }) => f === 'acquire')).toBe(true);
});

function timeOf(op: PlannedOp | undefined): number {
  return op?.atNs ?? 0;
}
