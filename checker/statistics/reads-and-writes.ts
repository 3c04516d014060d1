import type { Operation } from '../history/operation.ts';

/** Whether an operation reads and whether it writes. A transaction may do both. */
export type ReadsAndWrites = Readonly<{ reads: boolean; writes: boolean }>;

/** Classifies an operation by its function, and a transaction by the functions of its micro-operations. */
export function readsAndWrites({ f, input }: Pick<Operation, 'f' | 'input'>): ReadsAndWrites {
  if (f !== 'txn' || !Array.isArray(input)) return { reads: f === 'read', writes: f !== 'read' };
  const isRead = (micro: unknown): boolean => Array.isArray(micro) && micro[0] === 'r';
  return { reads: input.some(isRead), writes: !input.every(isRead) };
}
