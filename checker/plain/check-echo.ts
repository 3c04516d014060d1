import { counted, isObject } from '#foundation';
import type { Operation } from '../history/operation.ts';
import type { OperationTable } from '../history/operation-table.ts';
import { areEqual } from '../history/value-interner.ts';
import type { Verdict } from '../verdict.ts';
import { anyValue, knownOperations } from './known-operations.ts';
import { nameOf, type PlainResult } from './plain-result.ts';

/** Checks that each operation returned what it was given. One without an answer is wrong too, unless it `isExcused`. */
export function checkEcho(operations: readonly Operation[], isExcused: (operation: Operation) => boolean): Verdict {
  const wrong = operations.filter((one) =>
    one.type === 'ok' ? nameOf(one.output) !== nameOf(one.input) : !isExcused(one),
  );
  const [first] = wrong;
  if (first === undefined) {
    const count = operations.filter(({ type }) => type === 'ok').length;
    if (count === 0) return { kind: 'unknown', reasons: ['No echo was answered.'] };
    return { kind: 'valid', evidence: [`${count} answers equal their requests.`] };
  }
  const { type, input, output, error, node, invokeIndex } = first;
  const outcome = type === 'ok' ? `returned ${nameOf(output)}` : `did not succeed (${error ?? 'no response'})`;
  return {
    kind: 'invalid',
    evidence: [
      `The echo of ${nameOf(input)}${node === null ? '' : ` on ${node}`} (op ${invokeIndex}) ${outcome}. ${wrong.length} of ${operations.length} echoes are wrong.`,
    ],
  };
}

/** The result of `checkEchoHistory`. */
export type EchoResult = PlainResult<{
  okCount: number;
  errors: readonly Readonly<{ type: 'wrong-echo'; index: number; sentence: string }>[];
}>;

/**
 * Checks the echoes of a history file. Maelstrom records the whole reply, with the answer in its field `echo`. A file does not show whether
 * a fault excuses a missing answer, so those are only counted.
 */
export function checkEchoHistory(table: OperationTable): EchoResult {
  const operations = knownOperations(table, { model: 'echo', expected: 'echo', functions: { echo: anyValue } });
  const answered = operations.filter(({ type }) => type === 'ok');
  const errors = answered.flatMap(({ input, output, invokeIndex: index }) => {
    const answer = payloadOf(output);
    if (areEqual(answer, payloadOf(input)) || areEqual(answer, input)) return [];
    return {
      type: 'wrong-echo' as const,
      index,
      sentence: `The echo of ${nameOf(input)} (op ${index}) returned ${nameOf(answer)}.`,
    };
  });
  const missing = operations.length - answered.length;
  const hasValues = answered.some(({ input }) => input !== null);
  return {
    kind: errors.length > 0 ? 'invalid' : hasValues ? 'valid' : 'unknown',
    ...(!hasValues && { note: 'No request has a value.' }),
    ...(missing > 0 && { note: `${counted(missing, 'request')} did not succeed. Only responses are checked.` }),
    okCount: answered.length,
    errors,
  };
}

function payloadOf(message: unknown): unknown {
  return isObject(message) && 'echo' in message ? message['echo'] : message;
}
