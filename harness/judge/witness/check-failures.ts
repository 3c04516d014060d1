import type { Op } from '#checker';
import { readBy, writtenBy } from './accessed-keys.ts';

/**
 * Finds operations that were recorded as never sent, although a client read what they wrote. This excludes operations that
 * the system reported as failed but still executed: that is a violation of the system. `definedSystem`: the name of the
 * definition that provides the clients; null: Ballotproof provides them.
 */
export function checkFailures(ops: readonly Op[], definedSystem: string | null): readonly string[] {
  const unsent = ops
    .filter((op) => op.type === 'fail' && isOfConnection(op))
    .flatMap((op) => writtenBy(op).map((written) => ({ op, name: JSON.stringify(written) })));
  if (unsent.length === 0) return [];
  const others = new Set(
    ops
      .filter(({ type }) => type === 'ok' || type === 'info')
      .flatMap(writtenBy)
      .map((written) => JSON.stringify(written)),
  );
  const reads = ops
    .filter(({ type }) => type === 'ok')
    .flatMap((op) => readBy(op).map((seen) => [JSON.stringify(seen), op.index] as const));
  const firstReads = new Map(reads.toReversed());
  const firstFault = ops.find(({ process }) => process === 'nemesis')?.index ?? Number.POSITIVE_INFINITY;
  const shown = unsent.filter(({ op, name }) => {
    const readAt = firstReads.get(name);
    if (readAt === undefined || others.has(name)) return false;
    // A fault may leave a torn value, such as 12 of 123, which equals that of a refused write by chance.
    return readAt < firstFault || !isUnsent(op);
  });
  const [first] = shown;
  if (first === undefined) return [];
  const { index, f, error } = first.op;
  const advice = `. The clients of ${definedSystem} may report "fail" only if an operation definitely had no effect, and must report "info" after a timeout`;
  return [
    `${shown.length === 1 ? '1 operation is' : `${shown.length} operations are`} recorded as never sent, but a client read what was written: operation ${index} (${f}, ${error})${definedSystem === null ? '' : advice}`,
  ];
}

/**
 * After such an error, an operation is `fail` only if none of it was sent. A client that tells no kind may admit a timeout in its own words,
 * and its mistake must not count against the system.
 */
function isOfConnection({ errorKind = 'unknown', error = '' }: Op): boolean {
  if (!['unknown', 'not-leader', 'maybe-follower'].includes(errorKind)) return errorKind !== 'answer';
  return /timeout|timed out|not connected|connection|client-closed|interrupted/i.test(error);
}

function isUnsent({ errorKind = 'unknown', error = '' }: Op): boolean {
  return errorKind === 'unknown' ? /not connected|refused/i.test(error) : errorKind === 'unsent';
}
