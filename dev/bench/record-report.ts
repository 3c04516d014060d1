import { type MedianInterval, medianInterval, textTableRow } from '#foundation';
import type { SlicePair } from './record-benchmark.ts';

/** Maximum acceptable cost of recording. */
const costPercentMax = 10;

const columns = ['', 'pairs', 'writes/s', 'recording', 'costs %', '95 %', 'cpu ms', 'recording', 'costs %', '95 %'];
const widths = [14, 5, 8, 9, 7, 11, 6, 9, 7, 11];

/** The title row of the table. `cpu ms`: processor time of all nodes for one write. */
export const recordHeading: string = textTableRow(widths, columns);

/** The row for some pairs of slices: medians with and without recording, and the median cost of recording. */
export function recordLine(name: string, pairs: readonly SlicePair[]): string {
  const median = (of: (pair: SlicePair) => number): number => medianInterval(pairs.map(of)).median;
  const throughput = throughputCost(pairs);
  const processor = processorCost(pairs);
  return textTableRow(widths, [
    name,
    String(pairs.length),
    median(({ plain }) => plain.perSecond).toFixed(0),
    median(({ recording }) => recording.perSecond).toFixed(0),
    throughput.median.toFixed(1),
    interval(throughput),
    median(({ plain }) => plain.cpuMs).toFixed(3),
    median(({ recording }) => recording.cpuMs).toFixed(3),
    processor.median.toFixed(1),
    interval(processor),
  ]);
}

/** The result over all pairs. Exit status: 0 under 10 %, 1 over 10 %, 2 too few pairs. */
export function recordVerdict(pairs: readonly SlicePair[]): Readonly<{ sentence: string; exitStatus: number }> {
  const throughput = throughputCost(pairs);
  const processor = processorCost(pairs);
  const costs =
    `Recording costs ${throughput.median.toFixed(1)} % of throughput (95 %: ${interval(throughput)}) and ` +
    `${processor.median.toFixed(1)} % more processor time (${interval(processor)}), median of ${pairs.length} pairs`;
  if (throughput.median > costPercentMax) return { sentence: `${costs}: over ${costPercentMax} %`, exitStatus: 1 };
  if (throughput.high <= costPercentMax) return { sentence: `${costs}: under ${costPercentMax} %`, exitStatus: 0 };
  return { sentence: `${costs}: too few pairs to tell whether it is under ${costPercentMax} %`, exitStatus: 2 };
}

/** The decrease of committed writes, in percent. */
function throughputCost(pairs: readonly SlicePair[]): MedianInterval {
  return medianInterval(pairs.map(({ recording, plain }) => 100 * (1 - recording.perSecond / plain.perSecond)));
}

/** The increase of processor time per write, in percent. */
function processorCost(pairs: readonly SlicePair[]): MedianInterval {
  return medianInterval(pairs.map(({ recording, plain }) => 100 * (recording.cpuMs / plain.cpuMs - 1)));
}

function interval({ low, high }: MedianInterval): string {
  return `${low.toFixed(1)} to ${high.toFixed(1)}`;
}
