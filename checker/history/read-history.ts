import { isCount, isObject } from '#foundation';
import { parseExactJson } from './formats/exact-json.ts';
import { MalformedForm } from './formats/form-scanner.ts';
import { malformed } from './formats/position.ts';
import { type Line, readLines } from './formats/read-lines.ts';
import type { HistoryError } from './history-error.ts';
import { InexactNumber } from './inexact-number.ts';
import { errorKinds, type Op, type OpType } from './op.ts';

/** The ops of a history file. `tornTail`: a crash truncated its last line, which was dropped. */
export type History = Readonly<{ ops: readonly Op[]; tornTail: boolean }>;

/**
 * Reads a `history.jsonl` line by line. The recorder ends every line with a newline before the op continues. So a last
 * line that has no newline (or is not JSON) is an op that had not begun, or a response that nothing relied on.
 * @throws HistoryError HISTORY_UNREADABLE, or HISTORY_MALFORMED with the line number and the expected content
 */
export async function readHistory(file: string): Promise<History> {
  const ops: Op[] = [];
  let tornTail = false;
  const readLine = ({ text, number, isLast, isEnded }: Line): void => {
    if (!isEnded || (isLast && !isJson(text))) tornTail = true;
    else ops.push(parseOp(text, { file, line: number, expectedIndex: ops.length }));
  };
  await readLines(file, readLine, { mayBeCut: true });
  return { ops, tornTail };
}

type Position = Readonly<{ file: string; line: number; expectedIndex: number }>;

/** Parses one line into an op. @throws HistoryError HISTORY_MALFORMED */
function parseOp(text: string, { file, line, expectedIndex }: Position): Op {
  const expected = (what: string): HistoryError => malformed({ file, line, column: 1 }, what, text);
  const parsed = parsedExactly(text, expected);
  if (!isObject(parsed)) throw expected('one JSON object');
  const { index, process, type, f, key, timeNs, error, node, answeredBy, revision, refusedBy, deniedWith, final } =
    parsed;
  if (index !== expectedIndex) throw expected(`"index": ${expectedIndex}, one more than on the line before`);
  if (process !== 'nemesis' && !isCount(process)) throw expected('"process": a whole number from 0, or "nemesis"');
  if (!isOpType(type)) throw expected('"type": "invoke", "ok", "fail" or "info"');
  if (typeof f !== 'string') throw expected('"f": a string');
  if (!('value' in parsed)) throw expected('"value": any JSON');
  if (typeof timeNs !== 'number' || timeNs < 0) throw expected('"timeNs": nanoseconds from 0');
  if (key !== undefined && typeof key !== 'string' && typeof key !== 'number')
    throw expected('"key": a string or a number');
  if (error !== undefined && typeof error !== 'string') throw expected('"error": a string');
  if (node !== undefined && typeof node !== 'string') throw expected('"node": a string');
  if (answeredBy !== undefined && typeof answeredBy !== 'string') throw expected('"answeredBy": a string');
  if (final !== undefined && typeof final !== 'boolean') throw expected('"final": true or false');
  const errorKind = errorKinds.find((kind) => kind === parsed['errorKind']);
  // An object with conditional spreads takes far more memory, and a long run has millions.
  const op: { -readonly [Name in keyof Op]: Op[Name] } = { index, process, type, f, value: parsed['value'], timeNs };
  if (key !== undefined) op.key = key;
  if (error !== undefined) op.error = error;
  if (errorKind !== undefined) op.errorKind = errorKind;
  if (typeof parsed['replyCode'] === 'string') op.replyCode = parsed['replyCode'];
  if (node !== undefined) op.node = node;
  if (answeredBy !== undefined) op.answeredBy = answeredBy;
  if (typeof revision === 'number' || (typeof revision === 'string' && /^\d+$/.test(revision))) op.revision = revision;
  if (refusedBy === 'node' || refusedBy === 'value') op.refusedBy = refusedBy;
  if (typeof deniedWith === 'number') op.deniedWith = deniedWith;
  if (final !== undefined) op.final = final;
  return op;
}

/** Rejects numbers that a double cannot hold, because ops are written back as JSON. */
function parsedExactly(text: string, expected: (what: string) => HistoryError): unknown {
  try {
    const parsed = parseExactJson(text);
    const lost = lostNumber(parsed);
    if (lost === null) return parsed;
    if (typeof lost === 'bigint') throw expected('whole numbers between -(2^53 - 1) and 2^53 - 1, which are exact');
    throw expected('an exactly representable number');
  } catch (error) {
    if (error instanceof SyntaxError) throw expected('one JSON object');
    if (error instanceof MalformedForm) throw expected(error.expected);
    throw error;
  }
}

/** The first number that JSON.stringify would not reproduce exactly; null if there is none. */
function lostNumber(value: unknown): bigint | InexactNumber | null {
  if (typeof value === 'bigint' || value instanceof InexactNumber) return value;
  if (typeof value !== 'object' || value === null) return null;
  for (const part of Object.values(value)) {
    const lost = lostNumber(part);
    if (lost !== null) return lost;
  }
  return null;
}

function isOpType(value: unknown): value is OpType {
  return value === 'invoke' || value === 'ok' || value === 'fail' || value === 'info';
}

/** Whether the text is complete JSON, even if it is JSON that the reader rejects. */
function isJson(text: string): boolean {
  try {
    parseExactJson(text);
    return true;
  } catch (error) {
    return !(error instanceof SyntaxError);
  }
}
