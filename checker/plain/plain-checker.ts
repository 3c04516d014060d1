import type { OperationTable } from '../history/operation-table.ts';
import { nameOf, type PlainResult } from './plain-result.ts';

/** The initial state: the accounts of a bank and their balances. */
export type InitialState = Readonly<Record<string, string | number | boolean | null>>;

/** A checker for one kind of error. */
export type PlainChecker = Readonly<{
  judge: (table: OperationTable, initial?: InitialState) => PlainResult<object>;
  /** The first error of an invalid history as a sentence; null if the history has none. */
  sentence: (table: OperationTable, initial?: InitialState) => string | null;
  /**
   * Whether a part of an invalid history is invalid for a reason that also holds in the whole. Leaving out operations creates new
   * reasons, for example reads without their write, and these do not count.
   */
  accuse: (whole: OperationTable, initial?: InitialState) => (part: OperationTable) => boolean;
}>;

/**
 * Builds a plain checker from `judge`. `isAsWrong` compares two `invalid` results, and `sentenceOf` describes the first
 * error of a result.
 */
export function plainChecker<Result extends PlainResult<object>>(
  judge: (table: OperationTable, initial?: InitialState) => Result,
  isAsWrong: (part: Result, whole: Result) => boolean,
  sentenceOf: (result: Result) => string | null,
): PlainChecker {
  return {
    judge,
    sentence: (table, initial) => sentenceOf(judge(table, initial)),
    accuse(table, initial) {
      const whole = judge(table, initial);
      return (part) => {
        const result = judge(part, initial);
        return result.kind === 'invalid' && isAsWrong(result, whole);
      };
    },
  };
}

/** Whether every error of the part also occurs in the whole history. `wrongs` lists a result's errors, which are compared as JSON. */
export function sameWrongs<Result>(
  wrongs: (result: Result) => readonly unknown[],
): (part: Result, whole: Result) => boolean {
  let known: Readonly<{ whole: Result; names: ReadonlySet<string> }> | null = null;
  return (part, whole) => {
    // The whole history is compared with many parts.
    if (known?.whole !== whole) known = { whole, names: new Set(wrongs(whole).map(nameOf)) };
    const { names } = known;
    return wrongs(part).every((wrong) => names.has(nameOf(wrong)));
  };
}
