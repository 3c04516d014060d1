import { type LogLines, lineBytesMax } from './log-lines.ts';

/** A line whose neighbours are kept. Its share of the kept lines is proportional to `weight`. */
export type Focus = Readonly<{ line: number; weight: number }>;

/** The size of a line's time and number in the page. */
const overheadBytes = 40;

/** The indexes of the lines that fit into `budgetBytes`, in order. They grow from each focus in both directions. */
export function keptLines(
  log: Pick<LogLines, 'count' | 'sizeBytes'>,
  foci: readonly Focus[],
  budgetBytes: number,
): readonly number[] {
  const kept = new Set<number>();
  let leftBytes = budgetBytes;
  let fronts = foci.flatMap(({ line, weight }) => [
    { line, weight, step: 1 },
    { line: line - 1, weight, step: -1 },
  ]);
  while (fronts.length > 0) {
    fronts = fronts.filter((front) => {
      for (let taken = 0; taken < front.weight; taken += 1) {
        if (leftBytes <= 0 || front.line < 0 || front.line >= log.count) return false;
        if (!kept.has(front.line)) leftBytes -= Math.min(log.sizeBytes(front.line), lineBytesMax) + overheadBytes;
        kept.add(front.line);
        front.line += front.step;
      }
      return kept.size < log.count;
    });
  }
  return [...kept].toSorted((one, other) => one - other);
}
