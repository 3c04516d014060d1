import type { OperationTable } from '../history/operation-table.ts';
import { knownOperations, returning, type Vocabulary } from './known-operations.ts';
import { countsOf, type PlainResult } from './plain-result.ts';

/** The result of `checkUniqueIds`. */
export type UniqueIdsResult = PlainResult<{
  attemptedCount: number;
  acknowledgedCount: number;
  duplicatedCount: number;
  /** Identifiers that were returned more than once, with their counts; the most frequent first. */
  duplicated: readonly (readonly [id: unknown, count: number])[];
}>;

/** Checks that each `generate` returned a new identifier. Linear. */
export function checkUniqueIds(table: OperationTable): UniqueIdsResult {
  const generates = knownOperations(table, vocabulary).filter(({ f }) => f === 'generate');
  const ids = generates.filter(({ type }) => type === 'ok').map(({ output }) => output);
  const duplicated = [...countsOf(ids)]
    .filter(([, count]) => count > 1)
    .map(([name, count]): readonly [unknown, number] => [JSON.parse(name), count])
    .sort(([, a], [, b]) => b - a);
  return {
    kind: duplicated.length > 0 ? 'invalid' : ids.length === 0 ? 'unknown' : 'valid',
    attemptedCount: generates.length,
    acknowledgedCount: ids.length,
    duplicatedCount: duplicated.length,
    duplicated,
  };
}

const vocabulary: Vocabulary = {
  model: 'jepsen-unique-ids',
  expected: 'generate with an identifier as response',
  functions: { generate: returning((id) => id !== null) },
};
