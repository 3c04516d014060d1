import { expect, test } from 'vitest';
import { seededRng } from '#foundation';
import type { PlannedOp } from '#interfaces';
import { keyedLock } from './keyed-lock.ts';
import { drive, usualOptions } from './testing/drive.ts';

/** Runs the ops against a lock, and returns them with the token of each acquisition. */
function driven(ops: number): readonly Readonly<{ op: PlannedOp; token: number | null }>[] {
  const done: { op: PlannedOp; token: number | null }[] = [];
  let holder: number | null = null;
  let token = 0;
  drive(keyedLock.generator(usualOptions), {
    processes: 4,
    rng: seededRng(5),
    opTimeNs: 5e6,
    opsMax: ops,
    outcome: (op) => {
      const isGranted = op.f === 'acquire' && holder === null;
      if (isGranted) [holder, token] = [op.process, token + 1];
      if (op.f === 'release') holder = null;
      done.push({ op, token: isGranted ? token : null });
      return { type: op.f === 'acquire' && !isGranted ? 'fail' : 'ok', value: isGranted ? token : op.value };
    },
  });
  return done;
}

test('clients write with the token of their lock, and sometimes with their previous token', () => {
  const done = driven(2000);
  const newest = new Map<number, number>();
  let late = 0;
  let highest = 0;
  for (const { op, token } of done) {
    if (token !== null) newest.set(op.process, token);
    if (op.f === 'write') {
      expect(op.value).toBe(newest.get(op.process));
      if (Number(op.value) < highest) late += 1;
    }
    highest = Math.max(highest, token ?? 0);
  }
  expect(highest).toBeGreaterThan(10);
  expect(late).toBeGreaterThan(10);
});

test('a lock is replaced after many attempts, because its holder may be lost', () => {
  const keys = new Set(driven(2000).map(({ op }) => op.key));
  expect(keys.size).toBeGreaterThan(5);
});

test('in a run with faults, clients return to a lock after failed attempts have replaced it', () => {
  const lateKeys = (keepsState: boolean): ReadonlySet<unknown> => {
    const ops = drive(keyedLock.generator({ ...usualOptions, keepsState }), {
      processes: 4,
      rng: seededRng(5),
      opTimeNs: 5e6,
      opsMax: 300,
      outcome: () => ({ type: 'fail', value: null }),
    });
    return new Set(ops.slice(150).map(({ key }) => key));
  };
  expect(lateKeys(false)).toEqual(new Set(['lock1']));
  expect(lateKeys(true)).toEqual(new Set(['lock0', 'lock1']));
});
