import type { StepKind } from './cycle.ts';
import type { EdgeList } from './edge-list.ts';

/** The transaction order implied by data dependencies. */
export type Dependencies = Readonly<{
  /** ww, wr and rw edges between transactions, some of them through gates (see `Gates`). */
  edges: EdgeList;
  /** The number of vertices: the transactions, followed by the gates. */
  vertexCount: number;
  /** If an edge has several reasons, the first of these is reported. */
  surest: readonly StepKind[];
  /** The proof of an edge; undefined if there is no edge of that kind between the two. */
  evidence: (kind: 'ww' | 'wr' | 'rw', from: number, to: number) => DataStep | undefined;
}>;

/** A cycle step that is a data dependency. Indices of micro-operations count from 0 within their transaction. */
export type DataStep = Readonly<{
  type: 'ww' | 'wr' | 'rw';
  key: string | number;
  /** The version that was written (ww, wr) or read (rw) first; `init` for the initial one of a list, null of a register. */
  value: unknown;
  /** The version that replaced it; not for wr. */
  nextValue?: unknown;
  aIndex: number;
  bIndex: number;
}>;

/** One step of a cycle. */
export type CycleStep =
  | DataStep
  | Readonly<{ type: 'process'; process: number }>
  | Readonly<{ type: 'realtime' /** Positions in the history. */; returned: number; invoked: number }>;

/** Whether a step is a data dependency. */
export function isDataKind(kind: StepKind): kind is DataStep['type'] {
  return kind === 'ww' || kind === 'wr' || kind === 'rw';
}
