import { onlyRows } from '../../history/only-rows.ts';
import type { Effort } from '../effort.ts';
import type { Level } from '../isolation-levels.ts';
import { rowsOf } from '../rows.ts';
import type { TransactionTable } from '../transaction-table.ts';
import { certainEdges } from './certain-edges.ts';
import { type Commits, commitsOf } from './commits.ts';
import { areTimesMisleading, roughTimes } from './estimated-times.ts';
import { problemOf } from './problem.ts';

/** The same history with other numbers, and the row that each of its transactions had. */
export type Renumbered = Readonly<{ commits: Commits; rowOf: (t: number) => number }>;

const readsAndSessions: Level = { view: 'committed', seesConflicts: false, follows: 'session' };

/**
 * Numbers the transactions of a history whose times are missing or misleading roughly in the order in which they ran, and keeps the order of each session. The search works
 * on one stretch of time after the other, and is much faster if the transactions of a stretch lie together in memory. Linear.
 * @throws LimitReached
 */
export function renumbered(commits: Commits, level: Level, effort: Effort): Renumbered {
  const { table, assumptions } = commits;
  const needsTimes = level.follows === 'time' || assumptions.linearizableKeys === true;
  const time =
    !needsTimes && areTimesMisleading(commits)
      ? effort.attempt({}, () => roughTimes(certainEdges(problemOf(commits, readsAndSessions, effort), effort), effort))
      : null;
  if (!(time instanceof Float64Array)) return { commits, rowOf: (t) => t };
  const latest = new Map<number, number>();
  const ticks = table.operations.process.map((session, t) => {
    const tick = Math.max(latest.get(session) ?? 0, Math.floor(time[t] ?? 0));
    latest.set(session, tick);
    return tick;
  });
  const { rows } = rowsOf(ticks, time.length);
  return { commits: commitsOf(inOrder(table, rows, effort), assumptions, effort), rowOf: (t) => rows[t] ?? 0 };
}

function inOrder(table: TransactionTable, rows: Int32Array, effort: Effort): TransactionTable {
  const count = table.key.length;
  effort.reserve(21 * count + 8 * table.writer.length + 40 * table.size);
  const start = new Int32Array(table.size + 1);
  const [transaction, key, version] = [new Int32Array(count), new Int32Array(count), new Int32Array(count)];
  const kind = new Uint8Array(count);
  const newPlaces = new Int32Array(count);
  for (let t = 0, place = 0; t < table.size; start[++t] = place) {
    const row = rows[t] ?? 0;
    for (let old = table.start[row] ?? 0; old < (table.start[row + 1] ?? 0); old++, place++) {
      transaction[place] = t;
      key[place] = table.key[old] ?? 0;
      version[place] = table.version[old] ?? 0;
      kind[place] = table.kind[old] ?? 0;
      newPlaces[old] = place;
    }
  }
  const moved = (old: number): number => (old < 0 ? old : (newPlaces[old] ?? 0));
  const [writer, failedWriter] = [table.writer.map(moved), table.failedWriter.map(moved)];
  const operations = onlyRows(table.operations, Array.from(rows));
  return { ...table, operations, start, transaction, key, version, kind, writer, failedWriter };
}
