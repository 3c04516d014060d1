import { EdgeList, edgeKinds } from '../edge-list.ts';
import type { Effort } from '../effort.ts';
import { addProcessOrder, addRealTime } from '../session-order.ts';
import { none } from '../transaction-table.ts';
import { writerOf } from './commits.ts';
import { entryOf, type Problem, snapshotsOf } from './problem.ts';

/** The edges that every legal order follows. Vertices that are not those of a transaction only join many edges. */
export type CertainEdges = Readonly<{ edges: EdgeList; vertexCount: number }>;

const { ww, wr, rw, process } = edgeKinds;

/** The edges of reads, of chains, and of sessions or real time if the level follows them. Linear. @throws LimitReached */
export function certainEdges(problem: Problem, effort: Effort): CertainEdges {
  const { table, level, snapshotOffset, source, next, listedAfter, firstVersions, last } = problem;
  const edges = new EdgeList(effort);
  const add = (from: number, to: number, kind: number): void => {
    if (from !== none) edges.add(from, to, kind);
  };
  // The vertex `firstEnds + k` comes after the readers of the first chain of key k, and before its other chains.
  const firstEnds = table.size + snapshotOffset;
  let vertexCount = firstEnds + table.keys.length;

  if (level.follows === 'session') addProcessOrder(table, edges);
  if (level.follows === 'time') vertexCount += addRealTime(table, edges, vertexCount).moments;
  for (let edge = 0; edge < edges.size; edge++) {
    const to = edges.to[edge] ?? 0;
    if (to < table.size) edges.to[edge] = to + snapshotOffset;
  }
  for (let t = 0; t < table.size; t++) add(t + snapshotOffset, t, process);
  for (const { first, second } of problem.assumed) add(first, second, ww);
  // One vertex stands between each two places of the stated order, because transactions that only read may share a place.
  const { commit } = table.operations;
  const placeCount = commit?.reduce((most, place) => Math.max(most, place + 1), 0) ?? 0;
  for (let t = 0; commit !== undefined && t < table.size; t++) {
    if (commit[t] === none || problem.isCommitted[t] === 0) continue;
    add(vertexCount + (commit[t] ?? 0), t, ww);
    add(t, vertexCount + (commit[t] ?? 0) + 1, ww);
  }
  for (let place = 0; place < placeCount; place++) add(vertexCount + place, vertexCount + place + 1, ww);
  if (placeCount > 0) vertexCount += placeCount + 1;
  for (let place = 0; place < firstVersions; place++) {
    const t = table.transaction[place] ?? 0;
    add(writerOf(problem, source[place] ?? none), t + snapshotOffset, wr);
    add(writerOf(problem, listedAfter[place] ?? none), entryOf(problem, place), ww);
  }
  for (let version = 0; version < next.length; version++) {
    effort.spend(4);
    const overwriter = writerOf(problem, next[version] ?? none);
    if (overwriter !== none)
      for (const reader of snapshotsOf(problem, version, overwriter)) add(reader, overwriter, rw);
  }
  for (const k of table.keys.keys())
    for (const reader of snapshotsOf(problem, last[firstVersions + k] ?? 0, none)) add(reader, firstEnds + k, rw);
  for (const chain of problem.chains) {
    const k = table.key[chain] ?? 0;
    add(writerOf(problem, last[firstVersions + k] ?? 0), entryOf(problem, chain), ww);
    if (problem.hasSnapshots) add(firstEnds + k, writerOf(problem, chain), rw);
  }
  return { edges, vertexCount };
}
