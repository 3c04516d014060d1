import { itemsOf } from '#foundation';
import type { OperationTable } from '../history/operation-table.ts';
import { operationOfRow } from '../history/table-rows.ts';
import { nameOf } from '../plain/plain-result.ts';

/**
 * Guesses which of the `rows` show the first lost, duplicated, stale or unexpected element of a plain checker's `result`. It takes linear
 * time, whereas delta debugging checks all the reads of a large set many times. The caller has to verify a guess.
 */
export function elementWitnesses(
  table: OperationTable,
  rows: readonly number[],
  result: Readonly<Record<string, unknown>>,
): readonly (readonly number[])[] {
  const operations = rows.map((row) => ({ row, ...operationOfRow(table, row) }));
  const reads = operations.filter(({ type, output }) => type === 'ok' && Array.isArray(output));
  return ['lost', 'duplicated', 'stale', 'unexpected'].flatMap((sort) => {
    const [element] = itemsOf(result[sort]);
    if (element === undefined) return [];
    const name = nameOf(element);
    const isIt = (one: unknown): boolean => one === element || (typeof one === 'object' && nameOf(one) === name);
    const having = reads.filter(({ output }) => itemsOf(output).some(isIt));
    const lacking = reads.findLast(({ output }) => !itemsOf(output).some(isIt));
    const repeating = having.find(({ output }) => itemsOf(output).filter(isIt).length > 1);
    // Without their writes, the other elements of the read would be unexpected too.
    const isShown = new Set(sort === 'unexpected' ? itemsOf(having[0]?.output).map(nameOf) : []).add(name);
    const writes = operations.filter(({ input }) => isShown.has(nameOf(input)));
    const proofs = sort === 'unexpected' ? [having[0]] : [having[0], having.at(-1), lacking, repeating];
    return [[...new Set([...writes, ...proofs].flatMap((one) => one?.row ?? []))].sort((a, b) => a - b)];
  });
}
