import { itemsOf } from '#foundation';
import type { Operation } from '../history/operation.ts';
import type { OperationTable } from '../history/operation-table.ts';
import { anyValue, knownOperations, returning, type Vocabulary } from './known-operations.ts';
import type { PlainResult } from './plain-result.ts';

/** The result of `checkSequential`. */
export type SequentialResult = PlainResult<{
  /** Reads that saw all values, that missed some, and that saw none. */
  allCount: number;
  someCount: number;
  noneCount: number;
  badCount: number;
  bad: readonly Operation[];
}>;

/**
 * Checks `read`s of values that one client wrote one after the other. Another client reads them in the opposite order, so a list
 * has the latest value first, and null for missing ones. After the first value that exists, none may be missing (the sequential
 * workload of Jepsen's tests of CockroachDB, TiDB and Dgraph). Linear.
 */
export function checkSequential(table: OperationTable): SequentialResult {
  const reads = knownOperations(table, vocabulary).filter(({ f, type }) => f === 'read' && type === 'ok');
  const isMissing = (value: unknown): boolean => value === null;
  const bad = reads.filter(({ output }) => {
    const values = itemsOf(output);
    const firstThere = values.findIndex((value) => value !== null);
    return firstThere >= 0 && values.slice(firstThere).some(isMissing);
  });
  return {
    kind: bad.length > 0 ? 'invalid' : reads.length === 0 ? 'unknown' : 'valid',
    allCount: reads.filter(({ output }) => !itemsOf(output).some(isMissing)).length,
    someCount: reads.filter(({ output }) => itemsOf(output).some(isMissing)).length,
    noneCount: reads.filter(({ output }) => itemsOf(output).every(isMissing)).length,
    badCount: bad.length,
    bad,
  };
}

const vocabulary: Vocabulary = {
  model: 'sequential',
  expected: 'write, or read with a flat list',
  functions: { write: anyValue, read: returning((list) => Array.isArray(list) && !list.some(Array.isArray)) },
};
