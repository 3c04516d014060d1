import type { Effort } from './effort.ts';

/**
 * The work arrays for searches in one graph. They are reused, because a graph may have millions of vertices. Each has two entries per
 * vertex, one for each state (see `WalkRule`): 56 bytes per vertex in total.
 */
export type SearchRoom = {
  readonly order: Int32Array;
  readonly low: Int32Array;
  readonly nextEdge: Int32Array;
  readonly stack: Int32Array;
  readonly path: Int32Array;
  /** Numbers of the components of a second rule (see `Components`). */
  readonly ranks: Int32Array;
  /** The last search that saw each state. `searches` counts the searches. */
  readonly seenIn: Int32Array;
  searches: number;
  /** Counts the steps of the searches. */
  readonly effort: Effort | undefined;
};

/** Allocates the arrays for a graph with `vertexCount` vertices. */
export function searchRoom(vertexCount: number, effort?: Effort): SearchRoom {
  effort?.reserve(56 * vertexCount);
  const make = (): Int32Array => new Int32Array(2 * vertexCount);
  return {
    order: make(),
    low: make(),
    nextEdge: make(),
    stack: make(),
    path: make(),
    ranks: make(),
    seenIn: make(),
    searches: 0,
    effort,
  };
}
