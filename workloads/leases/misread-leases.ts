import type { Operation } from '#checker';
import { isObject } from '#foundation';
import { areWholeNumbers, wrongAnswerText } from '../own-check.ts';
import { heldIn, leaseIn } from './lease-call.ts';

/** The first answer that does not have the documented form, as a sentence. Null: there is none. */
export function malformedLeaseAnswer(operations: readonly Operation[]): string | null {
  for (const op of operations) {
    const expected = op.type === 'ok' ? expectedOf(op) : null;
    if (expected !== null) return wrongAnswerText(op, expected, 'docs/reference/workloads.md#leases');
  }
  return null;
}

function expectedOf({ f, output }: Operation): string | null {
  const { isGone, held, term = null } = isObject(output) ? output : {};
  if (f === 'attach' || f === 'renew')
    return typeof isGone === 'boolean' ? null : '{"isGone":false}, or {"isGone":true} if the lease does not exist';
  if (f !== 'read') return null;
  if (!Array.isArray(held) || !held.every((entry) => areWholeNumbers(entry, 2)))
    return '{"held":[[ID,TTL],…]}, with whole numbers';
  return term === null || Number.isSafeInteger(term) ? null : 'a whole number as "term", or no "term"';
}

/**
 * A part of the client that has never been seen to work, as a sentence. A wrong path or prefix makes every lease look lost, so such a
 * history proves nothing against the system. Null: all parts have worked.
 */
export function unprovenLeaseClient(operations: readonly Operation[]): string | null {
  const answered = operations.filter(({ type }) => type === 'ok');
  for (const f of ['attach', 'renew']) {
    const tries = answered.filter((op) => op.f === f);
    if (tries.length > 0 && tries.every(({ output }) => leaseIn(output).isGone))
      return `every "${f}" found its lease gone. Check its request, and how it names the lease (see docs/reference/workloads.md#leases).`;
  }
  const ttls = new Map(
    operations.flatMap(({ f, input }) => (f === 'attach' ? [[leaseIn(input).id, leaseIn(input).ttl]] : [])),
  );
  const reads = answered.filter(({ f }) => f === 'read');
  // Equal numbers would also fit in the wrong order.
  const isWritten = ([id, ttl]: readonly [number, number]): boolean => ttls.get(id) === ttl && id !== ttl;
  if (reads.length === 0 || reads.some(({ output }) => heldIn(output).some(isWritten))) return null;
  return 'no "read" returned a value that an "attach" had written. Check that both use the same keys, and the value [ID,TTL] (see docs/reference/workloads.md#leases).';
}
