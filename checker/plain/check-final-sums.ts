import type { Operation } from '../history/operation.ts';
import type { Verdict } from '../verdict.ts';

/**
 * Checks an eventually consistent counter with whole numbers. Each final read has to return the sum of the acknowledged adds, and of any
 * selection of those with an unknown outcome. Earlier reads may return anything.
 */
export function checkFinalSums(operations: readonly Operation[]): Verdict {
  const adds = operations.filter(({ f, type }) => f === 'add' && type !== 'fail');
  const sure = adds.filter(({ type }) => type === 'ok');
  const open = adds.filter(({ type }) => type !== 'ok');
  const acknowledged = sure.reduce((sum, { input }) => sum + Number(input), 0);
  // Bit k says that `least + k` is possible. Leaving out a negative add is like adding its size.
  const least = open.reduce((sum, { input }) => sum + Math.min(0, Number(input)), acknowledged);
  const sums = open.reduce((bits, { input }) => bits | (bits << BigInt(Math.abs(Number(input)))), 1n);
  const isPossible = (value: unknown): boolean =>
    Number.isSafeInteger(value) && Number(value) >= least && ((sums >> BigInt(Number(value) - least)) & 1n) === 1n;
  const reads = operations.filter(({ f, type, final }) => f === 'read' && type === 'ok' && final);
  if (reads.length === 0) return { kind: 'unknown', reasons: ['No final read succeeded.'] };
  const doubt = open.length === 0 ? '' : `, and ${open.length} more have an unknown outcome`;
  const expected = `${sure.length} acknowledged adds have the sum ${acknowledged}${doubt}`;
  const wrong = reads.filter(({ output }) => !isPossible(output));
  if (wrong.length === 0)
    return { kind: 'valid', evidence: [`${expected}. All ${reads.length} final reads fit that.`] };
  const seen = wrong.map(({ node, output }) => `${JSON.stringify(output)}${node === null ? '' : ` on ${node}`}`);
  return { kind: 'invalid', evidence: [`Final reads returned ${seen.join(', ')}, but ${expected}.`] };
}
