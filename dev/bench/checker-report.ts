import { textTableRow } from '#foundation';
import type { CheckerMeasurement } from './checker-benchmark.ts';
import { type CheckerCell, cellName } from './checker-cell.ts';

const columns = ['history', 'verdict', 'decider', 'check', 'held', 'process', 'plain', 'times'];
const widths = [52, 7, 13, 8, 7, 7, 9, 7];

/** The explanation of the columns, and their titles. */
export const checkerHeading: readonly string[] = [
  'Generated registers: 50 % reads, 25 % writes, 25 % cas; C: clients; percent: crashed operations; stale: one late read',
  'returns an overwritten value. Transactions: 20 processes, 1 to 4 micro-operations, 10 live keys, 250 writes per key;',
  'planted: every anomaly once. check: best time for the check only; held: memory that deciders hold in typed arrays;',
  'process: peak memory, including history generation. plain: Wing-Gong-Lowe without pruning, in the same run;',
  '>: not finished; times: its time relative to check.',
  '',
  textTableRow(widths, columns),
];

/** One line of the table. */
export function checkerLine({ plain, ...measured }: CheckerMeasurement): string {
  const { cell, verdict, deciders, checkMs, heldBytes, residentBytes } = measured;
  const gaveUp = plain?.verdict === 'unknown' ? '>' : '';
  return textTableRow(widths, [
    cellName(cell),
    verdict,
    deciders.join('+'),
    duration(checkMs),
    heldBytes === null ? '-' : megabytes(heldBytes),
    megabytes(residentBytes),
    plain === null ? '-' : `${gaveUp}${duration(plain.checkMs)}`,
    plain === null ? '-' : `${gaveUp}${ratio(plain.checkMs / checkMs)}`,
  ]);
}

/**
 * The overall slowdown of the plain reference: the geometric mean over the histories that both decided. Also the growth
 * of the time per operation with the size of the history.
 */
export function checkerSummary(measurements: readonly CheckerMeasurement[]): string {
  const ratios = measurements.flatMap(({ plain, checkMs, verdict }) =>
    plain === null || plain.verdict === 'unknown' || verdict === 'unknown' ? [] : [plain.checkMs / checkMs],
  );
  const undecided = measurements.filter(({ verdict }) => verdict === 'unknown').length;
  const differing = measurements.filter(
    ({ plain, verdict }) =>
      plain !== null && plain.verdict !== 'unknown' && verdict !== 'unknown' && plain.verdict !== verdict,
  ).length;
  const mean = geometricMean(ratios);
  const againstPlain = [
    `${measurements.length} histories, ${undecided} undecided, ${differing} with a different verdict from the plain reference;`,
    ratios.length === 0
      ? 'it decided none.'
      : `on the ${ratios.length} that it decided, it takes ${ratio(mean)} times as long (geometric mean).`,
  ].join(' ');
  return [againstPlain, ...growth(measurements)].join('\n');
}

/**
 * The time per operation in the largest history relative to a smaller one of the same kind. For n log n the ratio from 10k
 * to 1M is 1.5.
 */
function growth(measurements: readonly CheckerMeasurement[]): readonly string[] {
  return measurements.flatMap(({ cell, checkMs }) => {
    if (cell.kind === 'recorded' || cell.operations !== 1_000_000) return [];
    const small = measurements.find((other) => isSmaller(other.cell, cell));
    if (!small) return [];
    const times = checkMs / cell.operations / (small.checkMs / 10_000);
    return [`${cellName(cell)}: an operation takes ${ratio(times)} times as long as in a 10k history.`];
  });
}

function isSmaller(other: CheckerCell, cell: CheckerCell): boolean {
  if (other.kind === 'recorded' || other.operations !== 10_000) return false;
  return JSON.stringify({ ...cell, operations: 0 }) === JSON.stringify({ ...other, operations: 0 });
}

function geometricMean(values: readonly number[]): number {
  return Math.exp(values.reduce((sum, one) => sum + Math.log(one), 0) / Math.max(1, values.length));
}

function duration(ms: number): string {
  if (ms < 10) return `${ms.toFixed(1)} ms`;
  return ms < 1_000 ? `${ms.toFixed(0)} ms` : `${(ms / 1_000).toFixed(2)} s`;
}

function megabytes(bytes: number): string {
  return `${(bytes / 2 ** 20).toFixed(0)} MB`;
}

function ratio(value: number): string {
  return value < 10 ? value.toFixed(1) : value.toFixed(0);
}
