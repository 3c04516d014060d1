import { expect, test } from 'vitest';
import { seededRng } from '#foundation';
import { drive } from '../testing/drive.ts';
import { onObjects } from './on-objects.ts';
import { reserve } from './reserve.ts';
import { untilOk } from './until-ok.ts';

const asked = {
  processes: 5,
  rng: seededRng(5),
  opTimeNs: 5e6,
  opsMax: 1000,
  outcome: () => ({ type: 'ok', value: null }) as const,
} as const;
const endless = (type: string): ReturnType<typeof onObjects> =>
  onObjects({ type, inUse: 1, opsEach: 1e6 }, () => ({ f: 'read', value: null }));

test('each source has its own processes, and all make progress', () => {
  const ops = drive(
    reserve([endless('a'), endless('b')], (process) => process % 2),
    asked,
  );
  expect(ops.every(({ process, key }) => key === (process % 2 === 0 ? 'a0' : 'b0'))).toBe(true);
  for (const process of [0, 1, 2, 3, 4]) expect(ops.filter((op) => op.process === process).length).toBeGreaterThan(100);
});

test('reserve ends when all sources have ended', () => {
  const few = (f: string, count: number): ReturnType<typeof untilOk> =>
    untilOk(1, Array(count).fill({ f, value: null }));
  const ops = drive(
    reserve([few('x', 3), few('y', 7)], (process) => process % 2),
    asked,
  );
  expect(Object.groupBy(ops, ({ f }) => f)).toMatchObject({ x: { length: 3 }, y: { length: 7 } });
});
