import { expect, test } from 'vitest';
import { paddedNumber } from '#foundation';
import type { PlannedOp } from '#interfaces';
import { withoutPadding, withPadding } from './padded-values.ts';

const op: PlannedOp = { process: 0, f: 'write', key: 'r0', value: 7, atNs: 0 };
const read: PlannedOp = { ...op, f: 'read', value: null, rules: { access: 'read', records: 'response' } };
const text = paddedNumber(7, 100);

test('the system receives padded strings instead of numbers', () => {
  expect(withPadding(op, 100).value).toBe(text);
  expect(withPadding(read, 100).value).toBeNull();
  expect(withPadding({ ...op, f: 'cas', value: [null, 7] }, 100).value).toEqual([null, text]);
});

test('a read of an intact string is recorded as its number', () => {
  expect(withoutPadding({ kind: 'ok', value: text }, read)).toEqual({ kind: 'ok', value: 7 });
  expect(withoutPadding({ kind: 'ok', value: null }, read)).toEqual({ kind: 'ok', value: null });
  expect(JSON.stringify(withoutPadding({ kind: 'ok', value: text.slice(1) }, read))).toContain('damaged');
});

test.each([7, Number.NaN])('a client that converts strings to numbers causes no false violation: %d', (value) => {
  expect(withoutPadding({ kind: 'ok', value }, read)).toEqual({
    kind: 'rejected',
    error: `the client returned the number ${value} instead of the text that was written`,
  });
});
