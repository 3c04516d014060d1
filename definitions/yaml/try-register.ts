import { randomBytes } from 'node:crypto';
import { errorMessage, waitUntil } from '#foundation';
import { within } from '../clients/session-endpoint.ts';
import type { Session } from '../definition.ts';
import { NonsenseError } from './program-session.ts';

export type RegisterTrial = Readonly<{
  /** Opens a client, a new one after each failure. */
  open: () => Session;
  hasCas: boolean;
  /** How long a cluster without faults may take to serve the first operations (default 15 000). */
  timeoutMs?: number;
}>;

/** A failed trial operation. `isWrong`: it had a wrong result, rather than just failing. `isFirst`: nothing was written yet. */
export type FailedTrial = Readonly<{ f: 'read' | 'write' | 'cas'; what: string; isWrong: boolean; isFirst?: boolean }>;

const answerTimeoutMs = 3_000;

/**
 * Writes and reads a register before the faults begin. This detects definitions that read the value from the wrong part of an answer, which
 * would make a correct system look invalid. Returns null on success.
 */
export async function tryRegister({ open, hasCas, timeoutMs = 15_000 }: RegisterTrial): Promise<FailedTrial | null> {
  // A system that ran before still has the keys of earlier trials.
  const name = `trial-${randomBytes(4).toString('hex')}`;
  let failed: FailedTrial | null = null;
  let attempt = 0;
  await waitUntil(
    async () => {
      attempt += 1;
      const session = open();
      try {
        failed = await tryKey(session, `${name}-${attempt}`, hasCas);
      } finally {
        session.close?.();
      }
      return failed === null || failed.isWrong;
    },
    { timeoutMs, everyMs: 500 },
  );
  return failed;
}

async function tryKey(session: Session, key: string, hasCas: boolean): Promise<FailedTrial | null> {
  const perform = (f: string, value: unknown): Promise<unknown> =>
    within(session.perform(f, value, key), answerTimeoutMs, { message: `no response within ${answerTimeoutMs} ms` });
  let f: FailedTrial['f'] = 'read';
  /** Null once the register has `expected`, which may take a moment where reads can be stale. */
  const objectionToRead = async (expected: unknown, after: string): Promise<FailedTrial | null> => {
    f = 'read';
    let found: unknown;
    const isRead = async (): Promise<boolean> => (found = await perform('read', null)) === expected;
    if (await waitUntil(isRead, { timeoutMs: 2_000, everyMs: 100 })) return null;
    const what = `${after} a read returned ${JSON.stringify(found)} instead of ${JSON.stringify(expected)}`;
    return { f, what, isWrong: true };
  };
  let isFirst = true;
  try {
    const fresh = await objectionToRead(null, 'before anything was written,');
    if (fresh !== null) return { ...fresh, isFirst };
    isFirst = false;
    f = 'write';
    await perform('write', 1);
    const written = await objectionToRead(1, 'after a write of 1,');
    if (written !== null || !hasCas) return written;
    f = 'cas';
    const isSet = await perform('cas', [2, 3]).then(
      () => true,
      () => false,
    );
    if (isSet) return { f, what: 'a cas from 2 to 3 succeeded although the value was 1', isWrong: true };
    await perform('cas', [1, 4]);
    return await objectionToRead(4, 'after a cas from 1 to 4,');
  } catch (error) {
    const isWrong = error instanceof NonsenseError;
    return { f, what: `a ${f} failed: ${errorMessage(error)}`, isWrong, ...(isFirst && { isFirst }) };
  }
}
