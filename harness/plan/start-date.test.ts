import { expect, test } from 'vitest';
import { askedStartDate, startDateFor, usualStartDate, type Validity } from './start-date.ts';

const valid = (from: string, to: string): Validity => ({ fromMs: Date.parse(from), toMs: Date.parse(to) });
const authority = valid('2020-01-01', '2040-01-01');

test('the date stays the usual one unless another suits more certificates', () => {
  expect(startDateFor([])).toBe(usualStartDate);
  expect(startDateFor([authority])).toBe(usualStartDate);
  expect(startDateFor([valid('2026-06-01', '2027-06-01'), valid('2021-01-01', '2021-01-02')])).toBe(usualStartDate);
});

test.each([
  ['has expired', valid('2026-12-27', '2026-12-28'), '2026-12-27T01:00:00Z'],
  ['would expire during the run', valid('2026-12-31T00:00:30Z', '2027-01-01T00:00:30Z'), '2026-12-31T01:00:30Z'],
  ['is not valid yet', valid('2031-05-05', '2032-05-05'), '2031-05-05T01:00:00Z'],
  ['lasts only minutes', valid('2028-01-01T10:00Z', '2028-01-01T10:20Z'), '2028-01-01T10:05:00Z'],
])('the date moves for a certificate that %s', (_, certificate, date) => {
  expect(startDateFor([authority, certificate])).toBe(date);
});

test('a date may be given with or without its time', () => {
  expect(['2030-02-03', '2030-02-03T04:05', '2030-02-03T04:05:06Z'].map(askedStartDate)).toEqual([
    '2030-02-03T00:00:00Z',
    '2030-02-03T04:05:00Z',
    '2030-02-03T04:05:06Z',
  ]);
});

test.each(['', 'today', '2030-02-30', '1969-01-01', '2500-01-01', '2030-02-03T04:05+01:00'])(
  '"%s" is no date',
  (text) => {
    expect(() => askedStartDate(text)).toThrow(/^--start-date takes a date in UTC/);
  },
);
