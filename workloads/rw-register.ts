import { plantStaleRegisterRead } from '#checker';
import { readEachInTransaction, rewriteBy, transactionsOn } from './append.ts';
import { txn } from './operation-rules.ts';
import type { Workload } from './workload.ts';

/** The transactions of `append` over registers, which they write instead of appending. No value is written to a register twice. */
export const rwRegister: Workload = {
  name: 'rw-register',
  description: 'strict-serializable transactions that read and write several registers',
  operations: { txn },
  generator: ({ append, usesZero = false }) =>
    // Until a read returns null, the check accepts any value as the initial one, also 0.
    transactionsOn({ prefix: 'x', write: 'w', zero: usesZero ? 'after null' : 'never' }, append),
  hasReads: true,
  hasIndependentOps: true,
  finalReads: readEachInTransaction,
  kept: { kind: 'retired', rewrite: rewriteBy('w'), isBlank: (value) => value === null },
  check: { model: 'rw-register', consistency: 'strict-serializable', unwrittenReads: 'garbage-read' },
  checker: 'transactions',
  plantings: { 'stale read of a register': plantStaleRegisterRead },
  realTimePlantings: ['stale read of a register'],
};
