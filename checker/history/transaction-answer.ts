import { isObject } from '#foundation';
import { areEqual } from './value-interner.ts';

type MicroOperation = readonly [f: string, ...rest: unknown[]];

/** Micro-operations whose response repeats their value. The others return the value they read. */
const writes: ReadonlySet<string> = new Set(['w', 'append', 'write']);
const reads: ReadonlySet<string> = new Set(['r', 'read']);

/** Whether `value` is a list of micro-operations, such as `[["append", "x", 1], ["r", "y", null]]`. */
export function isTransaction(value: unknown): value is readonly MicroOperation[] {
  return Array.isArray(value) && value.length > 0 && value.every((micro) => Array.isArray(micro) && isName(micro[0]));
}

/**
 * Whether `answer` is a possible response to the transaction `asked`: the same micro-operations on the same keys, in
 * the same order, with the same written values. Values that are not transactions are not compared.
 */
export function isAnswerTo(asked: unknown, answer: unknown): boolean {
  if (!isTransaction(asked) || !Array.isArray(answer)) return true;
  if (asked.length !== answer.length) return false;
  return asked.every(([f, key, value], at) => {
    const micro: unknown = answer[at];
    if (!Array.isArray(micro)) return false;
    if (!writes.has(f) && !reads.has(f)) return true;
    return micro[0] === f && areEqual(micro[1], key) && (reads.has(f) || areEqual(micro[2], value));
  });
}

/** Reconstructs a transaction's request from its response by setting the read values to null. */
export function withoutAnswers(answer: unknown): unknown {
  if (!isTransaction(answer)) return answer;
  return answer.map((micro) => (reads.has(micro[0]) ? [micro[0], micro[1], null] : micro));
}

/** Whether `answer` has the result of a poll of Jepsen's `kafka` workload. That counts even if the operation did not succeed. */
export function hasPolledMessages(answer: unknown): boolean {
  return isTransaction(answer) && answer.some(([f, result]) => f === 'poll' && isObject(result));
}

function isName(value: unknown): value is string {
  return typeof value === 'string';
}
