import { expect, test } from 'vitest';
import { countIn, durationIn, sizeIn } from './amount.ts';
import { durationMs, sizeBytes, wholeNumber } from './option-values.ts';

test.each([
  ['90s', 90_000],
  ['1.5 h', 5_400_000],
  ['1h30m', 5_400_000],
  ['1h 30min 5s', 5_405_000],
  ['500ms', 500],
  ['250us', 0.25],
  ['2 minutes', 120_000],
  ['1d', 86_400_000],
  ['1.1s', 1100],
  ['1.005', 1005],
  ['0', 0],
  ['1h30', null],
  ['30m1h', null],
  ['1s1s', null],
  ['2M', null],
  ['2G', null],
  ['1KB', null],
])('the duration %s is %s ms', (text, ms) => {
  expect(durationIn(text, 1000)).toBe(ms);
});

test.each([
  ['100', 100],
  ['100B', 100],
  ['1k', 1024],
  ['1KB', 1024],
  ['1.5 KiB', 1536],
  ['512m', 2 ** 29],
  ['2G', 2 ** 31],
  ['2Gi', 2 ** 31],
  ['2s', null],
  ['1G1M', null],
])('the size %s is %s bytes', (text, bytes) => {
  expect(sizeIn(text, 1)).toBe(bytes);
});

test.each([
  ['1k', 1000],
  ['1.1K', 1100],
  ['2M', 2_000_000],
  ['10_000', 10_000],
  ['1e-3', 0.001],
  ['9007199254740991', Number.MAX_SAFE_INTEGER],
  ['2m', null],
  ['1KB', null],
])('the count %s is %s', (text, count) => {
  expect(countIn(text)).toBe(count);
});

test.each(['', ' ', '2x', '-1', '-1s', '1e999', '1e999s', 'Infinity', '0x10', '1,5', '1.2.3', '1 2', 's', '1toString'])(
  '"%s" is no amount',
  (text) => {
    expect([durationIn(text, 1), sizeIn(text, 1), countIn(text)]).toEqual([null, null, null]);
  },
);

test('a number without a unit has the unit of its option, or is refused', () => {
  expect(durationMs('--time-limit', '2', { bare: 'seconds' })).toBe(2000);
  expect(durationMs('--link-delay', '2', { bare: 'milliseconds' })).toBe(2);
  expect(sizeBytes('--memory', '2', { bare: 'MB' })).toBe(2 ** 21);
  expect(() => durationMs('--time-limit', '2')).toThrow('--time-limit takes a time such as 90s, 15m or 2h, not "2".');
  expect(() => sizeBytes('keep', '2')).toThrow('keep takes a size such as 500MB or 2G, not "2".');
});

test('a value out of range is refused with the range', () => {
  expect(() => durationMs('--x', '2m', { maxMs: 10_000 })).toThrow('--x takes a time from 1ms to 10s, not "2m".');
  expect(() => sizeBytes('--x', '1M', { maxBytes: 16_384 })).toThrow('--x takes a size from 1B to 16KB, not "1M".');
  expect(() => wholeNumber('--x', '1.5', 1, 9)).toThrow('--x takes a whole number from 1 to 9, not "1.5".');
});
