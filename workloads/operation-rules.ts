import { readsAndWrites } from '#checker';
import type { OperationRules } from '#interfaces';
import type { Workload } from './workload.ts';

/** Returns the state of an object. */
export const read: OperationRules = { access: 'read', records: 'response', refusedBy: 'node' };

/** Changes an object. Its response adds no information. */
export const update: OperationRules = { access: 'write', records: 'request' };

/** Changes an object and returns a value. */
export const updateAndReturn: OperationRules = { access: 'write', records: 'response' };

/** Replaces the value of an object. */
export const write: OperationRules = { ...update, refusedBy: 'node' };

/** Replaces the value of an object if it is the expected one. */
export const cas: OperationRules = { ...update, refusedBy: 'value' };

/** A list of micro-operations, each `[f, key, value]`. It returns them with the results of the reads. */
export const txn: OperationRules = { access: 'transaction', records: 'response' };

/** Whether an operation reads, and whether it may write. */
export function accessOf({
  rules,
  value,
}: Readonly<{ rules?: OperationRules | undefined; value: unknown }>): Readonly<{ reads: boolean; writes: boolean }> {
  const { access = 'write' } = rules ?? {};
  if (access === 'transaction') return readsAndWrites({ f: 'txn', input: value });
  return { reads: access === 'read', writes: access === 'write' };
}

/** The names of the operations that these workloads declare as reads. */
export function readNames(workloads: readonly Pick<Workload, 'operations'>[]): readonly string[] {
  const all = workloads.flatMap(({ operations }) => Object.entries(operations));
  return [...new Set(all.flatMap(([name, rules]) => (rules?.access === 'read' ? name : [])))];
}
