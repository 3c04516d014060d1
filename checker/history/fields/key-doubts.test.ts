import { expect, test } from 'vitest';
import { checkHistory } from '../../check-history.ts';

function verdictOf(...records: readonly object[]): string {
  const timed = records.map((record, place) => ({
    process: 0,
    status: 'ok',
    ...record,
    start: 2 * place,
    end: 2 * place + 1,
  }));
  return checkHistory(timed).kind;
}

const write = { f: 'write', key: 'a', value: 3 };
const read = { f: 'read', key: 'a', value: 3 };

test.each([
  ['a stale read', [write, { f: 'read', value: null }]],
  ['a right read', [write, { f: 'read', key: null, value: 3 }]],
  ['a write that explains a read', [{ f: 'write', value: 3 }, read]],
  ['a write that a read misses', [write, { f: 'write', value: 4 }, read]],
])('a history is refused if an operation without a key may be %s', (_what, records) => {
  expect(() => verdictOf(...records)).toThrow('has no key');
});

test('a missing key is no reason to refuse a history if the verdict cannot depend on it', () => {
  expect(verdictOf(write, { f: 'write', value: 4, status: 'fail' }, read)).toBe('valid');
  expect(verdictOf(write, { f: 'read', value: null }, { ...read, value: null })).toBe('invalid');
});
