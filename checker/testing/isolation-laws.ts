import { isObject } from '#foundation';
import { checkHistory, type HistoryQuestion, type HistoryVerdict } from '../check-history.ts';
import { tableOfTransactions } from '../transactions/table-of-transactions.ts';
import {
  definedLevels,
  isLegalByDefinition,
  type Step,
  type Transaction,
  type TransactionHistory,
  writtenBy,
} from './legal-by-definition.ts';
import { garbage } from './tiny-transactions.ts';

/** The levels at which a tiny history is legal by brute force. */
export function legalLevels(history: TransactionHistory): readonly string[] {
  return definedLevels(history.hasRealTime).filter((level) => isLegalByDefinition(history, level));
}

/** The answer of `checkHistory`. */
export function verdictOf(
  { transactions, ...options }: TransactionHistory,
  consistency: string,
  more: HistoryQuestion = {},
): HistoryVerdict {
  // By default, a value that nobody wrote may be the initial state of a register.
  const hasGarbage = transactions.some(({ value }) => value.some((step) => step[2] === garbage));
  const unwrittenReads = hasGarbage ? 'garbage-read' : undefined;
  return checkHistory(tableOfTransactions(transactions), { ...options, consistency, unwrittenReads, ...more });
}

/** Says how the verdict at `level`, or a level that it rules out, differs from the `legal` levels. Null if they agree. */
export function verdictMistake(history: TransactionHistory, level: string, legal: readonly string[]): string | null {
  const verdict = verdictOf(history, level);
  const ruledOut = [...listed(verdict.details, 'not'), ...listed(verdict.details, 'alsoNot')];
  const expected = legal.includes(level) ? 'valid' : 'invalid';
  if (verdict.kind !== expected && !(expected === 'valid' && sawNothing(history, verdict)))
    return `${verdict.kind} instead of ${expected}: ${listed(verdict.details, 'anomalyTypes').join()}`;
  const accused = legal.filter((one) => ruledOut.includes(one));
  return accused.length === 0 ? null : `rules out a legal level: ${accused.join()}`;
}

/** Says why an invalid verdict is not explained by transactions that are illegal by themselves. Null if it is, or for another verdict. */
export function explanationMistake(history: TransactionHistory, level: string): string | null {
  const { kind, explanations = [] } = verdictOf(history, level, { explain: true });
  if (kind !== 'invalid') return null;
  const explanation = explanations.find((one) => one.kind === 'transactions');
  if (explanation === undefined) return 'no explanation';
  const calls = explanation.transactions.map(({ invokeIndex }) => invokeIndex);
  if (!isLegalByDefinition(excerpt(history, calls), level)) return null;
  return `the explanation is legal: ${explanation.anomaly} of the transactions that begin at ${calls.join()}`;
}

/** A history for an error message. */
export function historyText({ model, hasRealTime, transactions }: TransactionHistory): string {
  const lineOf = ({ process, type, value, call, ret }: Transaction): string =>
    `process ${process}, ${call} to ${ret}: ${type} ${value.map(([f, key, held]) => `${f} ${key} ${JSON.stringify(held)}`).join('; ')}`;
  return [`${model} ${hasRealTime ? 'with' : 'without'} real time`, ...transactions.map(lineOf)].join('\n');
}

/** The transactions that begin at `calls`, without their reads of values that the others wrote. */
function excerpt(history: TransactionHistory, calls: readonly number[]): TransactionHistory {
  const outside = history.transactions.filter(({ call }) => !calls.includes(call)).flatMap(({ value }) => value);
  const kept = ([f, key, value]: Step): readonly Step[] => {
    const isKept = (one: number): boolean => !writtenBy(outside, key).includes(one);
    if (typeof value === 'number') return isKept(value) ? [[f, key, value]] : [];
    return [[f, key, value?.filter(isKept) ?? null]];
  };
  const inside = history.transactions.filter(({ call }) => calls.includes(call));
  return { ...history, transactions: inside.map((one) => ({ ...one, value: one.value.flatMap(kept) })) };
}

/** A legal history may be unknown if no read succeeded, or if no transaction depends on another. */
function sawNothing({ transactions }: TransactionHistory, { kind, details }: HistoryVerdict): boolean {
  const hasRead = transactions.some(({ type, value }) => type === 'ok' && value.some(([f]) => f === 'r'));
  return kind === 'unknown' && (!hasRead || listed(details, 'anomalyTypes').includes('empty-transaction-graph'));
}

function listed(details: unknown, field: string): readonly unknown[] {
  if (!isObject(details)) return [];
  const list = details[field];
  return Array.isArray(list) ? list : [];
}
