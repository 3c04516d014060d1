import type { Operation } from '../history/operation.ts';
import type { OperationTable } from '../history/operation-table.ts';
import { refused } from '../models/model.ts';
import { operationsOf } from './plain-result.ts';

/** The operations of a plain checker: in words, and for each name whether the checker can use an operation with this input and output. */
export type Vocabulary = Readonly<{
  model: string;
  expected: string;
  functions: Readonly<Record<string, (operation: Operation) => boolean>>;
}>;

/**
 * The operations of a table, in the order of their invocations. A checker that skipped one could miss a violation.
 * @throws ModelError for the first one that may have had an effect, and that the vocabulary does not have
 */
export function knownOperations(
  table: OperationTable,
  { model, expected, functions }: Vocabulary,
): readonly Operation[] {
  const operations = operationsOf(table);
  const fits = new Map(Object.entries(functions));
  const odd = operations.find((operation) => operation.type !== 'fail' && fits.get(operation.f)?.(operation) !== true);
  if (odd !== undefined) throw refused(model, odd, expected);
  return operations;
}

/** Accepts every operation. */
export function anyValue(): boolean {
  return true;
}

/** Accepts an operation that did not succeed, or whose output passes `test`. */
export function returning(test: (output: unknown) => boolean): (operation: Operation) => boolean {
  return ({ type, output }) => type !== 'ok' || test(output);
}

/** Accepts a list as output, and null for an object that does not exist. */
export const returningList: (operation: Operation) => boolean = returning(
  (output) => output === null || Array.isArray(output),
);

/** The operations of a set to which elements are only added. */
export function setVocabulary(model: string): Vocabulary {
  return { model, expected: 'add, or read with a list', functions: { add: anyValue, read: returningList } };
}
