import type { Effort } from './effort.ts';

/**
 * The reasons for an edge, as bits of its kind. The first transaction wrote a version that the second one overwrote (ww) or read
 * (wr), or read a version that the second one overwrote (rw). Or the same process ran it earlier, or it completed before the
 * second one began.
 */
export const edgeKinds = { ww: 1, wr: 2, rw: 4, process: 8, realtime: 16 } as const;

/**
 * The bit of edges that leave a gate, a vertex between many readers of one version and many writers of the next (see `Gates`). A
 * walk that entered the gate by an rw edge is still on that edge.
 */
export const throughGate = 32;

const bytesPerEdge = 9;

/** A growable list of edges. It reserves 9 bytes per edge. */
export class EdgeList {
  #from = new Int32Array(64);
  #to = new Int32Array(64);
  #kind = new Uint8Array(64);
  #size = 0;
  readonly #effort: Effort | undefined;

  constructor(effort?: Effort) {
    this.#effort = effort;
  }

  get size(): number {
    return this.#size;
  }

  get from(): Int32Array {
    return this.#from;
  }

  get to(): Int32Array {
    return this.#to;
  }

  get kind(): Uint8Array {
    return this.#kind;
  }

  /** Adds an edge, unless it leads from a vertex to itself. */
  add(from: number, to: number, kind: number): void {
    if (from === to) return;
    if (this.#size === this.#from.length) this.#grow();
    this.#from[this.#size] = from;
    this.#to[this.#size] = to;
    this.#kind[this.#size] = kind;
    this.#size++;
  }

  #grow(): void {
    const capacity = 2 * this.#size;
    this.#effort?.reserve(bytesPerEdge * capacity);
    const from = new Int32Array(capacity);
    const to = new Int32Array(capacity);
    const kind = new Uint8Array(capacity);
    from.set(this.#from);
    to.set(this.#to);
    kind.set(this.#kind);
    this.#from = from;
    this.#to = to;
    this.#kind = kind;
    this.#effort?.release(bytesPerEdge * this.#size);
  }
}
