import type { Op } from '../history/op.ts';
import { type Operation, precedes } from '../history/operation.ts';
import { pairOps } from '../history/pair-ops.ts';
import { type Choice, shuffled } from './shuffled.ts';

/** A history with one planted violation, or the reason that none could be planted. */
export type Planting =
  | Readonly<{
      kind: 'planted';
      ops: readonly Op[];
      /** A sentence that describes the violation. */
      sentence: string;
      key: number | string | null;
      /** The `ok` lines whose value was replaced. */
      changedIndices: readonly number[];
    }>
  | Readonly<{ kind: 'no-place'; reason: string }>;

/**
 * A copy of a history of registers in which one read returns a value that was overwritten before the read began and not written
 * again. It has no linearization. A checker that accepts it is broken.
 */
export function plantStaleRead(ops: readonly Op[], choose: Choice): Planting {
  const reads = registersOf(ops).flatMap((register) => register.reads.map((read) => ({ read, register })));
  for (const { read, register } of shuffled(reads, choose)) {
    const overwriter = register.changes.findLast((change) => change.type === 'ok' && precedes(change, read));
    if (overwriter === undefined) continue;
    const stale = valueBefore(overwriter, read, register);
    if (stale === null || register.sameValue(stale.value, read.output)) continue;
    const sentence =
      `Key ${JSON.stringify(register.key)}: the read at ${read.completeIndex} returns ${JSON.stringify(stale.value)},` +
      ` which was overwritten between ${overwriter.invokeIndex} and ${overwriter.completeIndex}.`;
    return planted(ops, { register, reads: [read], value: stale.value, sentence });
  }
  return { kind: 'no-place', reason: 'no read began after a value had been permanently overwritten' };
}

/**
 * A copy of a history of registers in which an acknowledged write has no effect: every read of its value returns the
 * value before it, and at least one of those reads began after the acknowledgement. It has no linearization.
 */
export function plantLostWrite(ops: readonly Op[], choose: Choice): Planting {
  const writes = registersOf(ops).flatMap((register) =>
    register.changes.filter(({ f, type }) => f === 'write' && type === 'ok').map((write) => ({ write, register })),
  );
  for (const { write, register } of shuffled(writes, choose)) {
    if (register.makersOf(write.input).length !== 1 || register.sameValue(write.input, register.initial)) continue;
    if (register.changes.some((change) => change.type === 'ok' && register.needsValue(change, write.input))) continue;
    const reads = register.reads.filter((read) => register.sameValue(read.output, write.input));
    const witness = reads.find((read) => precedes(write, read));
    const before = witness === undefined ? null : valueBefore(write, witness, register);
    if (witness === undefined || before === null) continue;
    const sentence =
      `Key ${JSON.stringify(register.key)}: the write of ${JSON.stringify(write.input)}, acknowledged at ${write.completeIndex}, is lost:` +
      ` the read at ${witness.completeIndex} still returns ${JSON.stringify(before.value)}.`;
    return planted(ops, { register, reads, value: before.value, sentence });
  }
  return { kind: 'no-place', reason: 'no read that began after an acknowledged write returned the written value' };
}

/**
 * The last value before `change` that the register cannot hold when `read` takes effect: every operation that writes it completed
 * before `change` began, or begins after `read` completed.
 */
function valueBefore(change: Operation, read: Operation, register: Register): Readonly<{ value: unknown }> | null {
  const made = register.changes.filter((earlier) => earlier.type === 'ok' && precedes(earlier, change));
  const values = [register.initial, ...made.map((earlier) => register.valueMadeBy(earlier))];
  for (const value of values.toReversed()) {
    const isGone = register
      .makersOf(value)
      .every((maker) => (maker.type === 'ok' && precedes(maker, change)) || precedes(read, maker));
    if (isGone) return { value };
  }
  return null;
}

function planted(
  ops: readonly Op[],
  {
    register,
    reads,
    value,
    sentence,
  }: Readonly<{ register: Register; reads: readonly Operation[]; value: unknown; sentence: string }>,
): Planting {
  const changedIndices = reads.flatMap(({ completeIndex }) => completeIndex ?? []);
  const changed = new Set(changedIndices);
  return {
    kind: 'planted',
    ops: ops.map((op) => (changed.has(op.index) ? { ...op, value } : op)),
    sentence,
    key: register.key,
    changedIndices,
  };
}

/** One register of a history, with its reads and the operations that may have changed it, in the order of their invocations. */
class Register {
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
function registersOf(ops: readonly Op[]): readonly Register[] {
  const keys = Map.groupBy(pairOps(ops), ({ key }) => key);
  return [...keys].map(([key, operations]) => new Register(key, operations));
}
