import type { Operation } from '../history/operation.ts';
import type { OperationTable } from '../history/operation-table.ts';
import { knownOperations, returning, type Vocabulary } from './known-operations.ts';
import { type PlainResult } from './plain-result.ts';

/** A response older than a value that the same process had already seen. `own`: that value came from its own `increment`. */
export type SessionRegression = Readonly<{
  earlier: Operation;
  later: Operation;
  from: number;
  to: number;
  own: boolean;
}>;

/** The result of `checkSessions`. */
export type SessionsResult = PlainResult<{
  sessionCount: number;
  answerCount: number;
  regressionCount: number;
  regressions: readonly SessionRegression[];
}>;

/**
 * Checks a number that only grows, by `increment`s that return the new number, and `read`s. No process may get less than it got before
 * (monotonic reads), and its increments count in all of its later answers (read your writes). Each process is checked separately.
 * Linear.
 *
 * ```ts
 * import { checkHistory } from 'ballotproof/checker';
 *
 * const verdict = checkHistory(
 *   [
 *     { process: 1, type: 'invoke', f: 'increment', value: null },
 *     { process: 1, type: 'ok', f: 'increment', value: 5 },
 *     { process: 1, type: 'invoke', f: 'read', value: null },
 *     { process: 1, type: 'ok', f: 'read', value: 4 },
 *   ],
 *   { model: 'sessions' },
 * );
 * console.log(verdict.kind); // → invalid
 * ```
 */
export function checkSessions(table: OperationTable): SessionsResult {
  const known = new Map<number, Readonly<{ operation: Operation; value: number }>>();
  const regressions: SessionRegression[] = [];
  let answerCount = 0;
  for (const later of knownOperations(table, vocabulary)) {
    const { process, f, type } = later;
    if (type !== 'ok') continue;
    const output = Number(later.output); // a number that does not exist yet is 0
    answerCount += 1;
    const before = known.get(process);
    const leastNow = before === undefined ? output : before.value + (f === 'increment' ? 1 : 0);
    if (before !== undefined && output < leastNow) {
      const own = before.operation.f === 'increment';
      regressions.push({ earlier: before.operation, later, from: before.value, to: output, own });
    } else known.set(process, { operation: later, value: output });
  }
  return {
    kind: regressions.length > 0 ? 'invalid' : answerCount === 0 ? 'unknown' : 'valid',
    sessionCount: known.size,
    answerCount,
    regressionCount: regressions.length,
    regressions,
  };
}

/** The first regression in a sentence; null: there is none. */
export function sessionsSentence({ regressions: [first] }: SessionsResult): string | null {
  if (first === undefined) return null;
  const { earlier, later, from, to, own } = first;
  const known = own ? 'had incremented the number to' : 'had read';
  return `Process ${later.process} got ${to} at ${later.completeIndex}, although it ${known} ${from} at ${earlier.completeIndex}.`;
}

const vocabulary: Vocabulary = {
  model: 'sessions',
  expected: 'increment or read with a number as response',
  functions: {
    increment: returning((number) => typeof number === 'number'),
    read: returning((number) => typeof number === 'number' || number === null),
  },
};
