import { MinHeap } from '../../linearizability/min-heap.ts';
import type { EdgeList } from '../edge-list.ts';
import type { Effort } from '../effort.ts';
import { none } from '../transaction-table.ts';

/** The distance between two neighbours in the first order. It leaves room for the vertices that move between them. */
export const spacing = 4096;

/** A trial follows the edges into at least this many vertices, so that it finds the commits that would move the farthest. */
const nearCount = 4;

const bytesPerVertex = 48;
const bytesPerEdge = 20;

/**
 * A graph without cycles, and an order of its vertices that follows its edges. Each vertex stands at its place in the first order, or as little
 * before it as the edges demand. So adding or removing an edge moves only the vertices near it.
 */
export class OrderGraph {
  /** The position of each vertex. Vertices with the same one keep their first order, so a group that moves together stays in order. */
  readonly at: Float64Array;
  /** Called after a vertex has moved. */
  onMove: (vertex: number) => void = () => {};
  readonly #home: Float64Array;
  readonly #effort: Effort;
  // The edges into a vertex form a linked list, and so do those out of it. The newest edge comes first.
  #from: Int32Array = new Int32Array();
  #to: Int32Array = new Int32Array();
  #label: Int32Array = new Int32Array();
  #nextIn: Int32Array = new Int32Array();
  #nextOut: Int32Array = new Int32Array();
  readonly #firstIn: Int32Array;
  readonly #firstOut: Int32Array;
  #edgeCount = 0;
  readonly #freeEdges: number[] = [];
  // The vertices whose position may be outdated, the latest one first.
  readonly #unsettled: MinHeap;
  readonly #urgency: Float64Array;
  readonly #isUnsettled: Uint8Array;
  // The last search that reached each vertex, and the edge by which it came.
  readonly #reachedIn: Int32Array;
  readonly #reachedBy: Int32Array;
  #searches = 0;

  /** `order` is the first order, and follows `edges`. */
  constructor(order: Int32Array, edges: EdgeList, effort: Effort) {
    const vertexCount = order.length;
    effort.reserve(bytesPerVertex * vertexCount);
    this.#effort = effort;
    this.at = new Float64Array(vertexCount);
    this.#home = new Float64Array(vertexCount);
    this.#firstIn = new Int32Array(vertexCount).fill(none);
    this.#firstOut = new Int32Array(vertexCount).fill(none);
    this.#urgency = new Float64Array(vertexCount);
    this.#unsettled = new MinHeap(this.#urgency);
    this.#isUnsettled = new Uint8Array(vertexCount);
    this.#reachedIn = new Int32Array(vertexCount);
    this.#reachedBy = new Int32Array(vertexCount);
    for (let rank = 0; rank < vertexCount; rank++) this.#home[order[rank] ?? 0] = rank * spacing;
    this.at.set(this.#home);
    this.#addRoom(edges.size + (edges.size >> 3));
    for (let edge = 0; edge < edges.size; edge++) this.link(edges.from[edge] ?? 0, edges.to[edge] ?? 0);
  }

  /** Negative if `one` comes before `other`. */
  compare(one: number, other: number): number {
    return (this.at[one] ?? 0) - (this.at[other] ?? 0) || (this.#home[one] ?? 0) - (this.#home[other] ?? 0);
  }

  /** Adds an edge, and returns its number. It must not close a cycle. No vertex moves before `settle`. */
  link(from: number, to: number, label: number = none): number {
    const edge = this.#freeEdges.pop() ?? this.#newEdge();
    this.#from[edge] = from;
    this.#to[edge] = to;
    this.#label[edge] = label;
    this.#nextIn[edge] = this.#firstIn[to] ?? none;
    this.#nextOut[edge] = this.#firstOut[from] ?? none;
    this.#firstIn[to] = this.#firstOut[from] = edge;
    if (this.compare(from, to) > 0) this.#unsettle(from);
    return edge;
  }

  /** Removes an edge. No vertex moves before `settle`. */
  unlink(edge: number): void {
    const from = this.#from[edge] ?? none;
    this.#remove(edge, this.#firstOut, from, this.#nextOut);
    this.#remove(edge, this.#firstIn, this.#to[edge] ?? none, this.#nextIn);
    this.#freeEdges.push(edge);
    if (this.at[from] !== this.#home[from]) this.#unsettle(from);
  }

  /** Moves the vertices to where the changed edges put them. @throws LimitReached */
  settle(): void {
    const { at } = this;
    for (let vertex = this.#unsettled.pop(); vertex !== undefined; vertex = this.#unsettled.pop()) {
      this.#isUnsettled[vertex] = 0;
      const old = at[vertex] ?? 0;
      const home = this.#home[vertex] ?? 0;
      let latest = home;
      let steps = 4;
      for (let edge = this.#firstOut[vertex] ?? none; edge !== none; edge = this.#nextOut[edge] ?? none, steps++) {
        const to = this.#to[edge] ?? 0;
        latest = Math.min(latest, (at[to] ?? 0) - (home < (this.#home[to] ?? 0) ? 0 : 1));
      }
      this.#effort.spend(steps);
      if (latest === old) continue;
      at[vertex] = latest;
      for (let edge = this.#firstIn[vertex] ?? none; edge !== none; edge = this.#nextIn[edge] ?? none) {
        const from = this.#from[edge] ?? none;
        if ((at[from] ?? 0) >= Math.min(latest, old - 1)) this.#unsettle(from);
      }
      this.onMove(vertex);
    }
  }

  /**
   * Tries edges from `sources` to `goal`, and changes nothing. Returns the sources and their nearest predecessors that would have to move before the
   * goal. If the edges would close a cycle, returns a short one, with the labels of its other edges. It searches from both ends, because two searches
   * meet long before one has crossed all that lies between, and either of them can show that there is no cycle.
   * @throws LimitReached
   */
  tryEdges(sources: readonly number[], goal: number): Trial {
    const reachedIn = this.#reachedIn;
    const [back, forth] = [++this.#searches, ++this.#searches];
    const moved = sources.filter((source) => this.compare(source, goal) >= 0);
    let latest = goal;
    for (const source of moved) {
      reachedIn[source] = back;
      this.#reachedBy[source] = none;
      if (this.compare(source, latest) > 0) latest = source;
    }
    this.#effort.spend(sources.length);
    if (reachedIn[goal] === back) return { kind: 'cycle', vertices: [goal], labels: [] };
    reachedIn[goal] = forth;
    this.#reachedBy[goal] = none;
    const ahead = [goal];
    let [behindDone, aheadDone, meeting] = [0, 0, none];
    while (behindDone < moved.length && meeting === none) {
      const mayEnd = behindDone >= nearCount;
      if (mayEnd && aheadDone === ahead.length) break;
      meeting =
        mayEnd && ahead.length - aheadDone < moved.length - behindDone
          ? this.#reachSuccessors(ahead[aheadDone++] ?? 0, latest, ahead)
          : this.#reachPredecessors(moved[behindDone++] ?? 0, goal, moved);
    }
    return meeting === none ? { kind: 'possible', moved } : this.#cycleThrough(meeting);
  }

  /** Adds the predecessors from `earliest` on to `reached`. Returns an edge by which it meets the other search, or `none`. */
  #reachPredecessors(vertex: number, earliest: number, reached: number[]): number {
    const search = this.#searches - 1;
    let steps = 1;
    for (let edge = this.#firstIn[vertex] ?? none; edge !== none; edge = this.#nextIn[edge] ?? none, steps++) {
      const from = this.#from[edge] ?? none;
      if (this.#reachedIn[from] === search + 1) return edge;
      if (this.#reachedIn[from] === search || this.compare(from, earliest) < 0) continue;
      this.#reachedIn[from] = search;
      this.#reachedBy[from] = edge;
      reached.push(from);
    }
    this.#effort.spend(steps);
    return none;
  }

  /** The same for the successors up to `latest`. */
  #reachSuccessors(vertex: number, latest: number, reached: number[]): number {
    const search = this.#searches;
    let steps = 1;
    for (let edge = this.#firstOut[vertex] ?? none; edge !== none; edge = this.#nextOut[edge] ?? none, steps++) {
      const to = this.#to[edge] ?? none;
      if (this.#reachedIn[to] === search - 1) return edge;
      if (this.#reachedIn[to] === search || this.compare(to, latest) > 0) continue;
      this.#reachedIn[to] = search;
      this.#reachedBy[to] = edge;
      reached.push(to);
    }
    this.#effort.spend(steps);
    return none;
  }

  #cycleThrough(meeting: number): Trial {
    const edges: number[] = [];
    for (let edge = meeting; edge !== none; edge = this.#reachedBy[this.#from[edge] ?? 0] ?? none) edges.push(edge);
    edges.reverse().pop();
    for (let edge = meeting; edge !== none; edge = this.#reachedBy[this.#to[edge] ?? 0] ?? none) edges.push(edge);
    return {
      kind: 'cycle',
      vertices: [this.#from[edges[0] ?? 0] ?? none, ...edges.map((edge) => this.#to[edge] ?? none)],
      labels: edges.map((edge) => this.#label[edge] ?? none).filter((label) => label !== none),
    };
  }

  #newEdge(): number {
    if (this.#edgeCount === this.#from.length) this.#addRoom(1 + (this.#edgeCount >> 1));
    return this.#edgeCount++;
  }

  #addRoom(edges: number): void {
    this.#effort.reserve(bytesPerEdge * edges);
    const longer = (column: Int32Array): Int32Array => {
      const copy = new Int32Array(column.length + edges);
      copy.set(column);
      return copy;
    };
    this.#from = longer(this.#from);
    this.#to = longer(this.#to);
    this.#label = longer(this.#label);
    this.#nextIn = longer(this.#nextIn);
    this.#nextOut = longer(this.#nextOut);
  }

  #remove(edge: number, first: Int32Array, vertex: number, next: Int32Array): void {
    let before = first[vertex] ?? none;
    if (before === edge) {
      first[vertex] = next[edge] ?? none;
      return;
    }
    for (; next[before] !== edge; before = next[before] ?? none) this.#effort.spend(1);
    next[before] = next[edge] ?? none;
  }

  #unsettle(vertex: number): void {
    if (this.#isUnsettled[vertex] === 1) return;
    this.#isUnsettled[vertex] = 1;
    this.#urgency[vertex] = -(this.at[vertex] ?? 0) - (this.#home[vertex] ?? 0) / (spacing * this.at.length);
    this.#unsettled.push(vertex);
  }
}

/** What new edges would do. */
export type Trial =
  | Readonly<{ kind: 'possible'; moved: readonly number[] }>
  | Readonly<{ kind: 'cycle'; vertices: readonly number[]; labels: readonly number[] }>;
