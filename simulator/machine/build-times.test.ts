import { expect, test } from 'vitest';
import { BuildTimes } from './build-times.ts';

const source = { path: '/kv.c', realMs: 1_800_000_000_001 };

test('make sees that a source is newer than its program, and a server sees the start date', () => {
  const times = new BuildTimes();
  expect(times.timeOf('make', { path: '/kv', realMs: source.realMs - 2 }, undefined)).toEqual([-1801, 999_999_999]);
  expect(times.timeOf('make', source, undefined)).toEqual([-1800, 1]);
  expect(times.timeOf('python3', source, undefined)).toEqual([0, 0]);
});

test('a repeated run shows its stored times in any checkout, and the start date if it has none', () => {
  const first = new BuildTimes();
  const seen = first.timeOf('make', source, undefined);
  expect(new BuildTimes().timeOf('make', { ...source, realMs: 5 }, Object.fromEntries(first.shown))).toEqual(seen);
  expect(new BuildTimes().timeOf('make', source, {})).toEqual([0, 0]);
});
