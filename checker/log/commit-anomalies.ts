import { endings } from '../history/operation-table.ts';
import type { LogFindings } from './log-findings.ts';
import type { Commit, Log } from './log-history.ts';
import { compareOffsets, type Offset, offsetKey } from './offset.ts';

const ok = endings.indexOf('ok');

/**
 * Reports reads of the committed offset that are behind the highest one that was acknowledged or read before. A commit may lower the offset,
 * as in Kafka, so one that can have taken effect in between is an excuse.
 */
export function findCommitAnomalies(log: Log, findings: LogFindings): void {
  const { ret, type } = findings.table;
  const endOf = ({ row }: Commit): number => ret[row] ?? 0;
  /** For each offset, the commits that began first and ended last. */
  const writers = new Map<Offset | null, Readonly<{ first: Commit; last: Commit }>>();
  for (const commit of log.commits.filter(({ isRead }) => !isRead)) {
    const { first = commit, last = commit } = writers.get(keyOf(commit)) ?? {};
    writers.set(keyOf(commit), { first, last: endOf(commit) > endOf(last) ? commit : last });
  }
  const ended = log.commits.filter(({ row }) => type[row] === ok).sort((one, other) => endOf(other) - endOf(one));
  let highest: Commit | null = null;
  for (const read of log.commits.filter(({ isRead }) => isRead)) {
    for (let last = ended.at(-1); last !== undefined && findings.precedes(last.row, read.row); last = ended.at(-1)) {
      if (highest === null || (compare(last, highest) || last.row - highest.row) > 0) highest = last;
      ended.pop();
    }
    const floor = highest;
    const { row, offset } = read;
    const found = writers.get(keyOf(read));
    const writer = found === undefined || findings.precedes(row, found.first.row) ? null : found.last;
    const was = `the committed offset was ${offset ?? 'missing'}`;
    if (floor !== null && compare(read, floor) < 0 && (writer === null || findings.precedes(writer.row, floor.row))) {
      findings.add('commit-regression', log, () => ({
        rows: [row, floor.row, ...(writer === null ? [] : [writer.row])],
        how: `${was}, although ${floor.offset} had been ${floor.isRead ? 'read' : 'committed'}${findings.on(floor.row)} before`,
      }));
    } else if (writer === null && compareOffsets(offset ?? 0, 0) > 0)
      findings.add('unsent-commit', log, () => ({ rows: [row], how: `${was}, although no client had committed it` }));
  }
}

function keyOf({ offset }: Commit): Offset | null {
  return offset === null ? null : offsetKey(offset);
}

/** Before the first commit, systems answer null, 0 or -1. */
function compare(one: Commit, other: Commit): number {
  const level = ({ offset }: Commit): Offset => (offset === null || compareOffsets(offset, 0) < 0 ? 0 : offset);
  return compareOffsets(level(one), level(other));
}
