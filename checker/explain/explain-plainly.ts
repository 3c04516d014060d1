import { isObject, itemsOf } from '#foundation';
import { monotonicMs } from '../adapters/monotonic-ms.ts';
import { onlyRows } from '../history/only-rows.ts';
import type { Operation } from '../history/operation.ts';
import type { OperationTable } from '../history/operation-table.ts';
import { operationOfRow } from '../history/table-rows.ts';
import { partitions } from '../linearizability/partitions.ts';
import type { InitialState, PlainChecker } from '../plain/plain-checker.ts';
import { plainVerdict } from '../plain/plain-verdict.ts';
import { ddmin } from './ddmin.ts';
import { elementWitnesses } from './element-witnesses.ts';
import type { ExplainOptions } from './explain-linearizability.ts';

/** A few operations that a plain checker rejects for a reason that also applies to the whole history. JSON-serializable. */
export type PlainExplanation = Readonly<{
  kind: 'plain';
  model: string;
  /** The number of operations in the whole history. */
  operationCount: number;
  /** In invocation order. */
  operations: readonly Operation[];
  /** True if there was time to try removing each operation. */
  isMinimal: boolean;
  /** The violation, in sentences. */
  sentences: readonly string[];
}>;

/** The plain checker to run, and its parameters. */
export type PlainQuestion = Readonly<{
  model: string;
  checker: PlainChecker;
  initial?: InitialState | undefined;
  /** Whether the same checker would be selected for this sub-history. */
  isMeant: (part: OperationTable) => boolean;
}>;

/** A guessed witness with at most this many operations is shrunk even after the time limit. */
const smallGuessMax = 6;

/**
 * Shrinks a history that a plain checker found `invalid`, by delta debugging the operations of the first invalid key.
 * Returns null if no key is invalid. O(n log n) if few operations are at fault, O(n³) at worst; at the time
 * limit it goes on with the operations on one wrong element, if the checker names one.
 */
export function explainPlainly(
  table: OperationTable,
  { model, checker, initial, isMeant }: PlainQuestion,
  { now = monotonicMs, timeLimitMs = 5_000 }: ExplainOptions = {},
): PlainExplanation | null {
  let deadlineMs = now() + timeLimitMs;
  const isOver = (): boolean => now() > deadlineMs;
  let result: Readonly<Record<string, unknown>> = {};
  const wrong = partitions(table).find(({ rows }) => {
    result = checker.judge(onlyRows(table, Array.from(rows)), initial);
    return result['kind'] === 'invalid';
  });
  if (wrong === undefined) return null;
  const all = Array.from(wrong.rows);
  const isAsWrong = checker.accuse(onlyRows(table, all), initial);
  const fails = (rows: readonly number[]): boolean => {
    const part = onlyRows(table, rows);
    return isAsWrong(part) && isMeant(part);
  };
  let rows = fails(all) ? ddmin(all, fails, isOver) : Array.from({ length: table.size }, (_, row) => row);
  const guess = isOver() ? elementWitnesses(table, all, result).find(fails) : undefined;
  if (guess !== undefined && guess.length < rows.length) {
    if (guess.length <= smallGuessMax) deadlineMs = Number.POSITIVE_INFINITY;
    rows = ddmin(guess, fails, isOver);
  }
  const verdict = plainVerdict(onlyRows(table, rows), checker, initial);
  return {
    kind: 'plain',
    model,
    operationCount: table.size,
    operations: rows.map((row) => operationOfRow(table, row)),
    isMinimal: !isOver(),
    sentences: withCaution(verdict.kind === 'unknown' ? verdict.reasons : verdict.evidence, verdict.details),
  };
}

/** Adds a caveat: besides lost elements, a sub-history may report unexpected ones only because their writes were omitted. */
function withCaution(sentences: readonly string[], details: unknown): readonly string[] {
  const results = isObject(details) && isObject(details['results']) ? Object.values(details['results']) : [details];
  const has = (name: string): boolean => results.some((result) => isObject(result) && itemsOf(result[name]).length > 0);
  if (!has('lost') || !has('unexpected')) return sentences;
  return [...sentences, 'Elements may appear unexpected only because their writes are omitted here.'];
}
