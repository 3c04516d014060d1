import type { EdgeList } from '../edge-list.ts';
import type { Effort } from '../effort.ts';
import { rowsOf } from '../rows.ts';
import { none } from '../transaction-table.ts';
import { inferCausal, writersOf } from './causal.ts';
import type { CommitOrder } from './commit-order.ts';
import { initialState, type SessionHistory } from './session-history.ts';

/** Above this, the matrix exceeds 8 MB and there are too many pairs, so only the causal inferences are used. */
const transactionsMax = 8192;

/**
 * Infers step by step the commit order that serializable sessions require (Biswas & Enea, OOPSLA 2019, figure 2). If a
 * transaction reads x from T1, and T2 also wrote x, then T2 commits before T1 or after the reader. So a T2 known to
 * precede the reader precedes T1, and a T2 known to follow T1 follows the reader. This repeats until nothing new
 * follows. A cycle refutes the level. Without one the level may still be violated, since deciding it is NP-complete.
 * Each round costs reads times writers of their keys, plus a transitive closure.
 */
export function inferSerializable(history: SessionHistory, order: CommitOrder, effort?: Effort): void {
  inferCausal(history, order, effort);
  const { table, readStart, readKey, readWriter } = history;
  if (table.size > transactionsMax) return;
  const initial = initialState(table);
  const { groupStart, start, rows } = writersOf(history);
  for (let isNew = true; isNew; ) {
    isNew = false;
    const reach = reachability(order.edges, table.size + 1, effort);
    if (reach === null) return; // there is a cycle
    for (let t = 0; t < table.size; t++) {
      for (let read = readStart[t] ?? 0; read < (readStart[t + 1] ?? 0); read++) {
        const writer = readWriter[read] ?? 0;
        const key = readKey[read] ?? 0;
        if (key === none) continue;
        const end = start[groupStart[key + 1] ?? 0] ?? 0;
        const first = start[groupStart[key] ?? 0] ?? 0;
        effort?.spend(end - first);
        for (let place = first; place < end; place++) {
          const other = rows[place] ?? 0;
          if (other === writer || other === t) continue;
          if (reach.has(other, t) && !reach.has(other, writer)) {
            order.infer(other, read);
            isNew = true;
          }
          if ((writer === initial || reach.has(writer, other)) && !reach.has(t, other)) {
            order.inferOverwritten(read, other);
            isNew = true;
          }
        }
      }
    }
  }
}

/** Whether one vertex can be reached from another by a path of at least one edge. */
type Reachability = Readonly<{ has: (from: number, to: number) => boolean }>;

/** The transitive closure as a matrix of bits; null: there is a cycle. O(edges · vertices / 32), vertices² / 8 bytes. */
function reachability(edges: EdgeList, vertexCount: number, effort?: Effort): Reachability | null {
  const words = (vertexCount + 31) >>> 5;
  const bytes = 4 * words * vertexCount;
  effort?.reserve(bytes);
  const matrix = new Uint32Array(words * vertexCount);
  effort?.release(bytes); // only one matrix is held at a time
  const bySource = rowsOf(edges.from.subarray(0, edges.size), vertexCount);
  const inOrder = topologicalOrder(edges, bySource, vertexCount);
  if (inOrder === null) return null;
  for (let place = vertexCount - 1; place >= 0; place--) {
    const vertex = inOrder[place] ?? 0;
    const row = vertex * words;
    for (let at = bySource.start[vertex] ?? 0; at < (bySource.start[vertex + 1] ?? 0); at++) {
      const target = edges.to[bySource.rows[at] ?? 0] ?? 0;
      const bit = row + (target >>> 5);
      if (((matrix[bit] ?? 0) & (1 << (target & 31))) !== 0) continue; // already reached, with all its successors
      effort?.spend(words);
      const other = target * words;
      for (let word = 0; word < words; word++)
        matrix[row + word] = (matrix[row + word] ?? 0) | (matrix[other + word] ?? 0);
      matrix[bit] = (matrix[bit] ?? 0) | (1 << (target & 31));
    }
  }
  return { has: (from, to) => ((matrix[from * words + (to >>> 5)] ?? 0) & (1 << (to & 31))) !== 0 };
}

/** Kahn's algorithm. */
function topologicalOrder(
  edges: EdgeList,
  bySource: ReturnType<typeof rowsOf>,
  vertexCount: number,
): Int32Array | null {
  const waitsFor = new Int32Array(vertexCount);
  for (let edge = 0; edge < edges.size; edge++) {
    const target = edges.to[edge] ?? 0;
    waitsFor[target] = (waitsFor[target] ?? 0) + 1;
  }
  const inOrder = new Int32Array(vertexCount);
  let count = 0;
  for (let vertex = 0; vertex < vertexCount; vertex++) if (waitsFor[vertex] === 0) inOrder[count++] = vertex;
  for (let next = 0; next < count; next++) {
    const vertex = inOrder[next] ?? 0;
    for (let at = bySource.start[vertex] ?? 0; at < (bySource.start[vertex + 1] ?? 0); at++) {
      const target = edges.to[bySource.rows[at] ?? 0] ?? 0;
      waitsFor[target] = (waitsFor[target] ?? 0) - 1;
      if (waitsFor[target] === 0) inOrder[count++] = target;
    }
  }
  return count === vertexCount ? inOrder : null;
}
