import { expect, test } from 'vitest';
import { seededRng } from '#foundation';
import { drive } from '../testing/drive.ts';
import { onObjects } from './on-objects.ts';

const asked = {
  rng: seededRng(5),
  opTimeNs: 5e6,
  opsMax: 2000,
  outcome: () => ({ type: 'ok', value: null }) as const,
} as const;
const ops = onObjects({ type: 'set', inUse: 3, opsEach: 100 }, (number) => ({ f: 'add', value: number }));

test('an object is replaced after its quota of ops, which are numbered from 0', () => {
  const byKey = Map.groupBy(drive(ops, { ...asked, processes: 4 }), ({ key }) => key);
  expect(byKey.size).toBeGreaterThan(18);
  for (const ofKey of byKey.values()) {
    expect(ofKey.length).toBeLessThanOrEqual(100);
    expect(ofKey.map(({ value }) => value)).toEqual(ofKey.map((_, place) => place));
  }
});

test('half of the ops use one object, and all objects are used', () => {
  const longLived = onObjects({ type: 'set', inUse: 3, opsEach: 10_000 }, () => ({ f: 'add', value: 1 }));
  const counts = Map.groupBy(drive(longLived, { ...asked, processes: 4 }), ({ key }) => key);
  const shares = ['set0', 'set1', 'set2'].map((key) => (counts.get(key)?.length ?? 0) / 2000);
  for (const [place, wanted] of [0.5, 0.25, 0.25].entries()) expect(shares[place]).toBeCloseTo(wanted, 1);
});

test('the ops do not depend on which processes are free', () => {
  const contents = (processes: number): unknown => drive(ops, { ...asked, processes }).map(({ key }) => key);
  expect(contents(2)).toEqual(contents(9));
});
