import { expect, test } from 'vitest';
import { itemsOf, seededRng } from '#foundation';
import type { PlannedOp } from '#interfaces';
import { bundledWorkload } from './bundled-workloads.ts';
import { drive, usualOptions } from './testing/drive.ts';

/** `missing`: what a transaction reads. */
function opsOf(name: string, usesZero: boolean, missing: unknown = null): readonly PlannedOp[] {
  const workload = bundledWorkload(name);
  if (workload === undefined) throw new Error(`${name} is no workload`);
  const answered = (micro: unknown): unknown => (itemsOf(micro)[0] === 'r' ? itemsOf(micro).with(2, missing) : micro);
  return drive(workload.generator({ ...usualOptions, usesZero }), {
    processes: 2,
    rng: seededRng(1),
    opTimeNs: 1e8,
    opsMax: 100,
    outcome: ({ f, value }) => ({ type: 'ok', value: f === 'txn' ? itemsOf(value).map(answered) : value }),
  });
}

/** Each write as `key=value`. */
function writesIn(ops: readonly PlannedOp[]): readonly string[] {
  return ops.flatMap(({ f, key = '', value }) => {
    if (f === 'txn')
      return itemsOf(value).flatMap((micro) => (itemsOf(micro)[0] === 'r' ? [] : itemsOf(micro).slice(1).join('=')));
    return value === null ? [] : `${key}=${JSON.stringify(f === 'cas' ? itemsOf(value)[1] : value)}`;
  });
}

const isZero = (write: string): boolean => write.endsWith('=0');

test.each(['register', 'append', 'rw-register', 'set', 'queue', 'lin-kv', 'txn-list-append', 'txn-rw-register'])(
  '%s writes 0 only if the plan says so, and its values stay unique',
  (name) => {
    const writes = writesIn(opsOf(name, true));
    expect([writes.some(isZero), writesIn(opsOf(name, false)).some(isZero)]).toEqual([true, false]);
    expect(writes).toEqual([...new Set(writes)]);
  },
);

test('registers that begin as 0 never get that value from a transaction', () => {
  expect(writesIn(opsOf('rw-register', true, 0)).some(isZero)).toBe(false);
});

test('lin-kv reads each 0 before it writes the next value', () => {
  const ops = opsOf('lin-kv', true).filter(({ key }) => key === 'r0');
  const place = ops.findIndex(({ value }) => value === 0);
  expect(ops.slice(place, place + 4).map(({ f }) => f)).toEqual(['write', 'read', 'read', 'read']);
});
