import type { Op } from '../history/op.ts';
import { type Operation, precedes } from '../history/operation.ts';
import { pairOps } from '../history/pair-ops.ts';
import { isTransaction } from '../history/transaction-answer.ts';
import type { Planting } from './plant-violation.ts';
import { type Choice, shuffled } from './shuffled.ts';

type Access = Readonly<{ transaction: Operation; f: string; value: unknown; isAlone: boolean }>;

/**
 * Copies an rw-register history and makes one read return a value that was certainly overwritten before its transaction
 * began. The result is not strict-serializable; a checker that accepts it is broken.
 */
export function plantStaleRegisterRead(ops: readonly Op[], choose: Choice): Planting {
  const registers = accessesByKey(ops);
  const reads = [...registers].flatMap(([key, all]) =>
    all.filter(({ f, isAlone }) => f === 'r' && isAlone).map((read) => ({ key, read, all })),
  );
  for (const { key, read, all } of shuffled(reads, choose)) {
    const before = (one: Access, other: Access): boolean => precedes(one.transaction, other.transaction);
    const writes = all.filter(({ f, isAlone }) => f === 'w' && isAlone);
    const current = writes.find((write) => write.value === read.value && before(write, read));
    const stale = current === undefined ? undefined : writes.findLast((write) => before(write, current));
    const { completeIndex } = read.transaction;
    if (stale === undefined || completeIndex === null) continue;
    const change = (micro: unknown): unknown =>
      Array.isArray(micro) && micro[0] === 'r' && micro[1] === key ? ['r', key, stale.value] : micro;
    return {
      kind: 'planted',
      ops: ops.map((op) =>
        op.index === completeIndex && Array.isArray(op.value) ? { ...op, value: op.value.map(change) } : op,
      ),
      sentence: `Key ${JSON.stringify(key)}: the read at ${completeIndex} returns ${JSON.stringify(stale.value)}, which had already been overwritten.`,
      key: null,
      changedIndices: [completeIndex],
    };
  }
  return { kind: 'no-place', reason: 'no register was read after two sequential writes' };
}

/** The accesses of successful transactions, by register. `isAlone`: the transaction's only access to that register. */
function accessesByKey(ops: readonly Op[]): ReadonlyMap<unknown, readonly Access[]> {
  const registers = new Map<unknown, Access[]>();
  for (const transaction of pairOps(ops)) {
    if (transaction.type !== 'ok' || !isTransaction(transaction.output)) continue;
    for (const [key, micros] of Map.groupBy(transaction.output, ([, name]) => name)) {
      const accesses = registers.get(key) ?? [];
      registers.set(key, accesses);
      for (const [f, , value] of micros) accesses.push({ transaction, f, value, isAlone: micros.length === 1 });
    }
  }
  return registers;
}
