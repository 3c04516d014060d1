import type { Effort } from '../effort.ts';
import { rowsOf } from '../rows.ts';
import { none } from '../transaction-table.ts';
import { type CertainEdges, certainEdges } from './certain-edges.ts';
import { type Commits, writerOf } from './commits.ts';
import { type Hint, recordedTimes } from './first-order.ts';
import type { Problem } from './problem.ts';
import { usualDistances } from './usual-distances.ts';

/** How far, in events and on average, a read may lie before the start of its writer while the recorded order is still the better hint. */
const meanSkewMax = 10;

/** Whether the recorded order is far from that of the commits, as in a file that lists one client after the other. */
export function areTimesMisleading(commits: Commits): boolean {
  const { source, table } = commits;
  const { call, ret } = table.operations;
  let excess = 0;
  for (let place = 0; place < source.length; place++) {
    const writer = writerOf(commits, source[place] ?? none);
    if (writer !== none)
      excess += Math.max(0, (call[writer] ?? 0) - (ret[table.transaction[place] ?? 0] ?? 0)) - meanSkewMax;
  }
  return excess > 0;
}

/** In the rough times, an edge takes about one unit, and a vertex stays at most this long before its first successor. */
const leadMax = 4;
const rounds = 25;
const ticks = 2 ** 30;

/**
 * Estimates the times from the dependencies alone, and from the order of each process unless that contradicts them. Rough times give the pace of each
 * session and key. Then each vertex moves to where its distances from its neighbours fit these paces best. Linear.
 * @throws LimitReached
 */
export function estimatedTimes(problem: Problem, certain: CertainEdges, effort: Effort): Hint {
  const inSessions = { ...problem, level: { ...problem.level, follows: 'session' } } as const;
  const time =
    problem.level.follows === 'session'
      ? roughTimes(certain, effort)
      : (roughTimes(certainEdges(inSessions, effort), effort) ??
        roughTimes(certainEdges({ ...inSessions, hasSnapshots: false }, effort), effort) ??
        roughTimes(certain, effort));
  if (time === null) return recordedTimes(problem);
  usualDistances(problem, time, effort).relax(time, rounds);
  const extent = time.reduce((most, each) => Math.max(most, Math.abs(each)), 1);
  const ret = new Int32Array(problem.table.size + problem.snapshotOffset);
  for (let vertex = 0; vertex < ret.length; vertex++) ret[vertex] = (ticks / extent) * (time[vertex] ?? 0);
  return { call: ret, ret };
}

/** Puts each vertex one unit after its predecessors, and then in the middle between them and its successors. Null if the edges have a cycle. */
export function roughTimes({ edges, vertexCount }: CertainEdges, effort: Effort): Float64Array | null {
  effort.reserve(24 * vertexCount + 4 * edges.size);
  effort.spend(3 * edges.size);
  const { start, rows } = rowsOf(edges.from.subarray(0, edges.size), vertexCount);
  const successors = rows.map((edge) => edges.to[edge] ?? 0);
  const waiting = new Int32Array(vertexCount);
  for (const to of successors) waiting[to] = (waiting[to] ?? 0) + 1;
  const order = [...waiting.keys()].filter((vertex) => waiting[vertex] === 0);
  const time = new Float64Array(vertexCount);
  for (const vertex of order) {
    for (let index = start[vertex] ?? 0; index < (start[vertex + 1] ?? 0); index++) {
      const to = successors[index] ?? 0;
      time[to] = Math.max(time[to] ?? 0, (time[vertex] ?? 0) + 1);
      waiting[to] = (waiting[to] ?? 0) - 1;
      if (waiting[to] === 0) order.push(to);
    }
  }
  if (order.length < vertexCount) return null;
  for (const vertex of order.reverse()) {
    let before = Number.POSITIVE_INFINITY;
    for (let index = start[vertex] ?? 0; index < (start[vertex + 1] ?? 0); index++)
      before = Math.min(before, time[successors[index] ?? 0] ?? 0);
    if (Number.isFinite(before)) time[vertex] = Math.max(((time[vertex] ?? 0) - 1 + before) / 2, before - leadMax);
  }
  return time;
}
