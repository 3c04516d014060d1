import { expect, test } from 'vitest';
import type { CheckerMeasurement } from './checker-benchmark.ts';
import { cellName, type RegisterCell } from './checker-cell.ts';
import { checkerCells, recordedCells } from './checker-cells.ts';
import { checkerHeading, checkerLine, checkerSummary } from './checker-report.ts';

const cell: RegisterCell = {
  kind: 'registers',
  keys: 1,
  values: 'unique',
  clients: 20,
  operations: 1_000,
  crashPercent: 1,
  hasStaleRead: false,
};
const measured: CheckerMeasurement = {
  cell,
  verdict: 'valid',
  deciders: ['zones'],
  checkMs: 0.5,
  heldBytes: 3 * 2 ** 20,
  residentBytes: 90 * 2 ** 20,
  plain: { verdict: 'valid', checkMs: 1_200 },
};
const gaveUp: CheckerMeasurement = { ...measured, plain: { verdict: 'unknown', checkMs: 2_000 } };

test('a row compares the check with the plain search of this run', () => {
  expect([
    checkerHeading.at(-1),
    checkerLine(measured),
    checkerLine(gaveUp),
    checkerLine({ ...measured, plain: null }),
  ]).toMatchInlineSnapshot(`
    [
      "history                                               verdict        decider     check     held  process      plain    times",
      "1 key unique C=20 1k 1%                                 valid          zones    0.5 ms     3 MB    90 MB     1.20 s     2400",
      "1 key unique C=20 1k 1%                                 valid          zones    0.5 ms     3 MB    90 MB    >2.00 s    >4000",
      "1 key unique C=20 1k 1%                                 valid          zones    0.5 ms     3 MB    90 MB          -        -",
    ]
  `);
});

test('a search that gave up is excluded from the mean, and a differing verdict is reported', () => {
  const other: CheckerMeasurement = { ...measured, plain: { verdict: 'invalid', checkMs: 75 } };
  expect(checkerSummary([measured, gaveUp, other]).split('\n')[0]).toBe(
    '3 histories, 0 undecided, 1 with a different verdict from the plain reference; on the 2 that it decided, it takes 600 times as long (geometric mean).',
  );
  expect(checkerSummary([gaveUp])).toContain('it decided none');
});

test('every history gets its own row', () => {
  expect(new Set([...checkerCells, ...recordedCells].map(cellName)).size).toBe(
    checkerCells.length + recordedCells.length,
  );
});

test('the growth of the time per operation is reported', () => {
  const small: CheckerMeasurement = { ...measured, cell: { ...cell, operations: 10_000 }, checkMs: 10 };
  const large: CheckerMeasurement = { ...measured, cell: { ...cell, operations: 1_000_000 }, checkMs: 2_000 };
  expect(checkerSummary([small, large])).toContain('1 key unique C=20 1M 1%: an operation takes 2.0 times as long');
});
