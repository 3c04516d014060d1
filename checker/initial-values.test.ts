import { expect, test } from 'vitest';
import { checkHistory } from './check-history.ts';
import { type Done, inSequence } from './testing/in-sequence.ts';

const read = (value: unknown, key?: string): Done => ['read', null, value, key === undefined ? {} : { key }];

test.each([[7], ['new'], [false], [{ a: 1, b: 2 }]])('a register can start at %j', (initial) => {
  const write: Done = ['write', 3];
  expect(checkHistory(inSequence(read(initial), write, read(3)), { initial }).kind).toBe('valid');
  expect(checkHistory(inSequence(write, read(initial)), { initial, explain: true }).anomaly).toMatch(/^Stale read/);
  expect(checkHistory(inSequence(read(null), ['write', initial]), { initial, model: 'register' }).kind).toBe('invalid');
});

test('each key can have its own initial value', () => {
  const history = inSequence(read(1, 'a'), read(2, 'b'), read(null, 'c'));
  expect(checkHistory(history, { initial: { a: 1, b: 2 } }).kind).toBe('valid');
  expect(checkHistory(history, { initial: { a: 1, b: 1 } }).kind).toBe('invalid');
  expect(() => checkHistory(history, { initial: { x: 1 } })).toThrow('name no key');
});

test('one value is that of all registers of a multi-register', () => {
  const history = inSequence(['txn', [['read', 'x', 7]]]);
  expect([7, 8].map((initial) => checkHistory(history, { initial }).kind)).toEqual(['valid', 'invalid']);
});

test('only a value that can be the first one gets the hint', () => {
  const textOf = (...done: Done[]): string => JSON.stringify(checkHistory(inSequence(...done)));
  expect(textOf(read(7), ['write', 7])).toContain('add --initial 7.');
  expect(textOf(['write', 1], read(7))).not.toContain('--initial');
  expect(textOf(read(null), read(7))).not.toContain('--initial');
});

test('a failed write is not called the only attempt if another one follows', () => {
  const history = inSequence(['write', 7, 7, { type: 'fail' }], read(7), ['write', 7]);
  expect(checkHistory(history, { explain: true }).anomaly).toContain('every attempt to write it until then failed');
});

test('the registers of transactions have initial values too', () => {
  const txn = (...micro: unknown[]): Done => ['txn', [micro]];
  const kindOf = (initial: unknown, ...done: Done[]): string =>
    checkHistory(inSequence(...done), { initial, explain: true }).kind;
  expect(kindOf(7, txn('r', 'a', 7), txn('w', 'a', 1), txn('r', 'a', 1))).toBe('valid');
  expect(kindOf({ a: 7 }, txn('r', 'a', 7), txn('r', 'b', null))).toBe('valid');
  expect(kindOf(7, txn('w', 'a', 1), txn('r', 'a', 7))).toBe('invalid');
  for (const other of [8, null]) expect(kindOf(7, txn('r', 'a', other), txn('w', 'a', 1))).toBe('invalid');
  expect(() => kindOf(7, txn('w', 'a', 7))).toThrow('also written');
});
