import type { Op } from '#checker';
import type { OperationRules } from './client.ts';
import type { Rng } from './rng.ts';

/** The state of the run, as a generator sees it. `free`: processes without an outstanding operation. `isBurst`: the rate does not apply. */
export type GeneratorContext = Readonly<{ nowNs: number; free: readonly number[]; rng: Rng; isBurst?: true }>;

export type PlannedOp = Readonly<{
  process: number;
  f: string;
  /** Absent for transactions, whose value names the keys. */
  key?: string;
  value: unknown;
  /** The earliest time of the operation. */
  atNs: number;
  /** The node that gets this operation (default: the home node of the process). */
  node?: string;
  final?: boolean;
  /** The name of its workload. The harness adds it, together with the rules. */
  workload?: string;
  /** Absent: it may have an effect, and records the response, or the request if the client returned nothing. */
  rules?: OperationRules | undefined;
}>;

/** `op`: issue it; `pending`: ask again at `untilNs` or after a completion; `done`: there are no more operations. */
export type Next =
  | Readonly<{ kind: 'op'; op: PlannedOp; generator: Generator }>
  | Readonly<{ kind: 'pending'; untilNs: number | null; generator: Generator }>
  | Readonly<{ kind: 'done' }>;

/** A pure source of operations. `next` and `update` return the generator to use from then on. */
export interface Generator {
  next(context: GeneratorContext): Next;
  update(event: Op, context: GeneratorContext): Generator;
}
