import type { Effort } from '../effort.ts';
import { rowsOf } from '../rows.ts';
import { none } from '../transaction-table.ts';
import { type CertainEdges, certainEdges } from './certain-edges.ts';
import { writerOf } from './commits.ts';
import { firstOrder, type Hint } from './first-order.ts';
import type { Problem } from './problem.ts';

/** How far, in events and on average, a read may lie before the start of its writer while the recorded order is still the better hint. */
const meanSkewMax = 10;

/** Whether the recorded order is far from that of the commits, as in a file that lists one client after the other. */
export function areTimesMisleading(problem: Problem): boolean {
  const { source, table } = problem;
  const { call, ret } = table.operations;
  let excess = 0;
  for (let place = 0; place < source.length; place++) {
    const writer = writerOf(problem, source[place] ?? none);
    if (writer !== none)
      excess += Math.max(0, (call[writer] ?? 0) - (ret[table.transaction[place] ?? 0] ?? 0)) - meanSkewMax;
  }
  return excess > 0;
}

/** An edge takes about one unit of time, and a vertex stays at most this long before its first successor. */
const leadMax = 4;
const sweeps = 21;
const ticksPerUnit = 64;

/**
 * Estimates the times from the dependencies alone, and from the order of each process unless that contradicts them. It sweeps forth and back, and
 * puts each vertex in the middle between its predecessors and its successors. Linear.
 * @throws LimitReached
 */
export function estimatedTimes(problem: Problem, certain: CertainEdges, effort: Effort): Hint {
  const inSessions = { ...problem, level: { ...problem.level, follows: 'session' } } as const;
  return (
    timesAlong(problem, certainEdges(inSessions, effort), effort) ??
    timesAlong(problem, certainEdges({ ...inSessions, hasSnapshots: false }, effort), effort) ??
    timesAlong(problem, certain, effort) ??
    problem.table.operations
  );
}

/** Null if the edges have a cycle. */
function timesAlong(problem: Problem, certain: CertainEdges, effort: Effort): Hint | null {
  const { edges, vertexCount } = certain;
  const first = firstOrder(problem, certain, problem.table.operations, effort);
  if (first === null) return null;
  effort.reserve(16 * vertexCount + 8 * edges.size);
  const incoming = rowsOf(edges.to.subarray(0, edges.size), vertexCount);
  const outgoing = rowsOf(edges.from.subarray(0, edges.size), vertexCount);
  const time = new Float64Array(vertexCount).fill(Number.POSITIVE_INFINITY);
  for (let sweep = 0; sweep < sweeps; sweep++) {
    effort.spend(edges.size);
    for (const vertex of first.vertices) {
      let after = Number.NEGATIVE_INFINITY;
      let before = Number.POSITIVE_INFINITY;
      for (let index = incoming.start[vertex] ?? 0; index < (incoming.start[vertex + 1] ?? 0); index++)
        after = Math.max(after, time[edges.from[incoming.rows[index] ?? 0] ?? 0] ?? 0);
      for (let index = outgoing.start[vertex] ?? 0; index < (outgoing.start[vertex + 1] ?? 0); index++)
        before = Math.min(before, time[edges.to[outgoing.rows[index] ?? 0] ?? 0] ?? 0);
      time[vertex] = Number.isFinite(before)
        ? Math.max((after + before) / 2, before - leadMax)
        : Math.max(0, after + 1);
    }
    first.vertices.reverse();
  }
  const ret = Int32Array.from(time.subarray(0, problem.table.size), (each) => ticksPerUnit * each);
  return { call: ret, ret };
}
