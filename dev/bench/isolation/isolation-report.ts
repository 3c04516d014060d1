import { textTableRow } from '#foundation';
import { percentile } from '../latencies.ts';

/** One call of `checkFile`: its CPU time in all threads, and the peak memory of its process. */
export type CheckCost = Readonly<{ verdict: string; cpuMs: number; peakBytes: number }>;

/** A check and the one that it is compared with. They ran one after the other. */
export type Turn = Readonly<{ base: CheckCost; measured: CheckCost }>;

/** The limits of a table. */
export type CostLimits = Readonly<{ cpuRatioMax: number; megabytesMax: number }>;

const widths = [52, 8, 8, 6, 8, 6, 6];

/** The names of the columns of `isolationRow`. */
export const isolationHeading: string = textTableRow(widths, [
  'history',
  'base ms',
  'CPU ms',
  'ratio',
  'base MB',
  'MB',
  'ratio',
]);

/** The medians of `turns`. The row passes if all verdicts are `verdict` and the limits are kept, and else says why not. */
export function isolationRow(
  { name, verdict }: Readonly<{ name: string; verdict: string }>,
  turns: readonly Turn[],
  { cpuRatioMax, megabytesMax }: CostLimits,
): Readonly<{ line: string; isPassed: boolean }> {
  const cpu = medians(turns, ({ cpuMs }) => cpuMs);
  const memory = medians(turns, ({ peakBytes }) => peakBytes / 1e6);
  const problems = new Set<string>();
  for (const { base, measured } of turns) {
    if (base.verdict !== verdict) problems.add(`base ${base.verdict}`);
    if (measured.verdict !== verdict) problems.add(measured.verdict);
  }
  if (cpu.ratio > cpuRatioMax) problems.add(`over ${cpuRatioMax} times`);
  if (memory.measured > megabytesMax) problems.add(`over ${megabytesMax} MB`);
  const cells = [cpu, memory].flatMap(({ base, measured, ratio }) => [
    base.toFixed(0),
    measured.toFixed(0),
    ratio.toFixed(2),
  ]);
  return { line: [textTableRow(widths, [name, ...cells]), ...problems].join('  '), isPassed: problems.size === 0 };
}

function medians(turns: readonly Turn[], figure: (cost: CheckCost) => number): Record<keyof Turn | 'ratio', number> {
  const median = (of: (turn: Turn) => number): number => percentile(Float64Array.from(turns, of).sort(), 0.5);
  return {
    base: median(({ base }) => figure(base)),
    measured: median(({ measured }) => figure(measured)),
    ratio: median(({ base, measured }) => figure(measured) / figure(base)),
  };
}
