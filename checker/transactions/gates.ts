import { type EdgeList, edgeKinds, throughGate } from './edge-list.ts';

/** Gates are used if the number of reader-writer pairs exceeds this many per reader and writer. */
const pairsPerMember = 4;

/**
 * Puts every reader of a version before every writer of the next ones. That can take n^2 / 4 rw edges. So if there are many, walks
 * lead through gates: vertices with numbers after those of the transactions. One row of gates leads to the writers in ascending
 * order, another one in descending order. A reader may be a writer too and does not precede itself, so it enters both rows next to
 * itself. This takes at most 2 edges per reader and 4 per writer, and there is a walk exactly where there would be an edge.
 */
export class Gates {
  readonly #edges: EdgeList;
  #next: number;

  /** Gates are numbered from `first` on. */
  constructor(edges: EdgeList, first: number) {
    this.#edges = edges;
    this.#next = first;
  }

  /** The number of the next gate. */
  get next(): number {
    return this.#next;
  }

  /** Both lists are transactions in ascending order, possibly repeated. */
  putBefore(readers: Int32Array, writers: Int32Array): void {
    if (readers.length * writers.length > pairsPerMember * (readers.length + writers.length)) {
      this.#throughGates(readers, writers);
      return;
    }
    for (const reader of readers) for (const writer of writers) this.#edges.add(reader, writer, edgeKinds.rw);
  }

  #throughGates(readers: Int32Array, writers: Int32Array): void {
    const edges = this.#edges;
    const count = writers.length;
    const up = this.#next; // the gate up + i leads to the writers from i on
    const down = up + count; // the gate down + i leads to the writers up to i
    this.#next = down + count;
    for (const [place, writer] of writers.entries()) {
      edges.add(up + place, writer, throughGate);
      edges.add(down + place, writer, throughGate);
      if (place === 0) continue;
      edges.add(up + place - 1, up + place, throughGate);
      edges.add(down + place, down + place - 1, throughGate);
    }
    let lower = 0; // writers below the reader
    let others = 0; // the same writers, plus the reader itself
    for (const reader of readers) {
      while (lower < count && (writers[lower] ?? 0) < reader) lower++;
      while (others < count && (writers[others] ?? 0) <= reader) others++;
      if (others < count) edges.add(reader, up + others, edgeKinds.rw);
      if (lower > 0) edges.add(reader, down + lower - 1, edgeKinds.rw);
    }
  }
}
