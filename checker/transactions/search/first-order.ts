import { neverReturned } from '../../history/operation-table.ts';
import { MinHeap } from '../../linearizability/min-heap.ts';
import type { Effort } from '../effort.ts';
import { rowsOf } from '../rows.ts';
import type { CertainEdges } from './certain-edges.ts';
import type { Problem } from './problem.ts';

/** The earliest and the latest likely time of each vertex of a transaction. The search is faster with good times, but its answer does not depend on them. */
export type Hint = Readonly<{ call: Int32Array; ret: Int32Array }>;

/** The times of the history itself. A snapshot has those of its transaction. */
export function recordedTimes({ table, snapshotOffset }: Problem): Hint {
  const forVertices = (times: Int32Array): Int32Array => {
    const all = new Int32Array(table.size + snapshotOffset);
    all.set(times);
    all.set(times, snapshotOffset);
    return all;
  };
  return { call: forVertices(table.operations.call), ret: forVertices(table.operations.ret) };
}

/** The order with which the search begins, and the time of the hint at each place in it. */
export type FirstOrder = Readonly<{ vertices: Int32Array; times: Int32Array }>;

/**
 * Puts each transaction at its end, or as little before it as the edges demand. It fills the order from the back, each time with the latest
 * vertex whose successors are all placed. Returns null if the edges have a cycle. O(n log n).
 * @throws LimitReached
 */
export function firstOrder(
  problem: Problem,
  { edges, vertexCount }: CertainEdges,
  hint: Hint,
  effort: Effort,
): FirstOrder | null {
  effort.reserve(32 * vertexCount + 4 * edges.size);
  const incoming = rowsOf(edges.to.subarray(0, edges.size), vertexCount);
  const successors = new Int32Array(vertexCount);
  for (let edge = 0; edge < edges.size; edge++) {
    const from = edges.from[edge] ?? 0;
    successors[from] = (successors[from] ?? 0) + 1;
  }
  const urgency = new Float64Array(vertexCount);
  const ready = new MinHeap(urgency);
  for (let vertex = vertexCount - 1; vertex >= 0; vertex--) {
    urgency[vertex] = -(hint.ret[vertex] ?? neverReturned);
    if (successors[vertex] === 0) ready.push(vertex);
  }
  const [vertices, times] = [new Int32Array(vertexCount), new Int32Array(vertexCount)];
  let time = neverReturned;
  for (let rank = vertexCount - 1; rank >= 0; rank--) {
    const vertex = ready.pop();
    if (vertex === undefined) return null;
    effort.spend(8);
    vertices[rank] = vertex;
    times[rank] = time = Math.min(time, -(urgency[vertex] ?? 0));
    for (let index = incoming.start[vertex] ?? 0; index < (incoming.start[vertex + 1] ?? 0); index++) {
      const from = edges.from[incoming.rows[index] ?? 0] ?? 0;
      successors[from] = (successors[from] ?? 0) - 1;
      if (successors[from] === 0) ready.push(from);
    }
  }
  if (problem.hasSnapshots) return { vertices, times };

  // Without snapshots, no choice moves a transaction that only reads. Right after its predecessors, it misses the fewest writes.
  const places = new Int32Array(vertexCount);
  const placeOfRank = vertices.map((vertex, rank) => {
    if (problem.isWriter[vertex] !== 0) return (places[vertex] = rank);
    for (let index = incoming.start[vertex] ?? 0; index < (incoming.start[vertex + 1] ?? 0); index++)
      places[vertex] = Math.max(places[vertex] ?? 0, places[edges.from[incoming.rows[index] ?? 0] ?? 0] ?? 0);
    return places[vertex] ?? 0;
  });
  const ranks = rowsOf(placeOfRank, vertexCount).rows;
  return {
    vertices: ranks.map((rank) => vertices[rank] ?? 0),
    times: ranks.map((rank) => times[placeOfRank[rank] ?? 0] ?? 0),
  };
}
