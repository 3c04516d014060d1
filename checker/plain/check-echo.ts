import type { Operation } from '../history/operation.ts';
import type { Verdict } from '../verdict.ts';
import { nameOf } from './plain-result.ts';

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
  const outcome = type === 'ok' ? `returned ${nameOf(output)}` : `did not succeed (${error ?? 'no answer'})`;
  return {
    kind: 'invalid',
    evidence: [
      `The echo of ${nameOf(input)}${node === null ? '' : ` on ${node}`} (op ${invokeIndex}) ${outcome}. ${wrong.length} of ${operations.length} echoes are wrong.`,
    ],
  };
}
