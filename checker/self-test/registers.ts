import type { Op } from '../history/op.ts';
import type { Operation } from '../history/operation.ts';
import { pairOps } from '../history/pair-ops.ts';

/** One register of a history, with its reads and the operations that may have changed it, in the order of their invocations. */
export class Register {
  readonly key: number | string | null;
  readonly initial = null;
  /** Reads that ended in `ok`. */
  readonly reads: readonly Operation[];
  /** Writes and cas that did not fail, so that they took effect or may have. */
  readonly changes: readonly Operation[];
  readonly #makers: ReadonlyMap<string, readonly Operation[]>;

  constructor(key: number | string | null, operations: readonly Operation[]) {
    this.key = key;
    this.reads = operations.filter(({ f, type }) => f === 'read' && type === 'ok');
    this.changes = operations.filter(({ f, type }) => (f === 'write' || f === 'cas') && type !== 'fail');
    this.#makers = Map.groupBy(this.changes, (change) => JSON.stringify(this.valueMadeBy(change)));
  }

  /** The operations after which the register may hold `value`. */
  makersOf(value: unknown): readonly Operation[] {
    return this.#makers.get(JSON.stringify(value)) ?? [];
  }

  valueMadeBy({ f, input }: Operation): unknown {
    return f === 'cas' && Array.isArray(input) ? input[1] : input;
  }

  /** Whether `change` is a cas that needs the register to hold `value`. */
  needsValue({ f, input }: Operation, value: unknown): boolean {
    return f === 'cas' && Array.isArray(input) && this.sameValue(input[0], value);
  }

  sameValue(one: unknown, other: unknown): boolean {
    return JSON.stringify(one) === JSON.stringify(other);
  }
}

/** The registers of a history. @throws HistoryError HISTORY_UNPAIRED */
export function registersOf(ops: readonly Op[]): readonly Register[] {
  const keys = Map.groupBy(pairOps(ops), ({ key }) => key);
  return [...keys].map(([key, operations]) => new Register(key, operations));
}
