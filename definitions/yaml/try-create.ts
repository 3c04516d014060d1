import { randomBytes } from 'node:crypto';
import { waitUntil } from '#foundation';
import { within } from '../clients/session-endpoint.ts';
import type { HttpSession } from './http-session.ts';

const timeoutMs = 3_000;

/**
 * Whether the request for a missing key works as a `cas` from null. A request without a version, or with that of a new key, may also mean
 * that any version will do. `hasOwnCas`: the request is meant as a `cas`, so a version that the server gave for the missing key has to hold.
 */
export async function tryCreate(
  session: HttpSession,
  { hasOwnCas }: Readonly<{ hasOwnCas: boolean }>,
): Promise<boolean> {
  const key = `trial-${randomBytes(4).toString('hex')}`;
  const perform = (f: string, value: unknown = null): Promise<unknown> =>
    within(session.perform(f, value, key), timeoutMs, { message: `no response within ${timeoutMs} ms` });
  let isCreated = false;
  try {
    await perform('cas', [null, 1]);
    if (hasOwnCas && session.hasVersionOfMissing(key)) return true;
    isCreated = await waitUntil(async () => (await perform('read')) === 1, { timeoutMs: 1_000, everyMs: 100 });
    if (isCreated) await perform('cas', [null, 2]);
    return false;
  } catch {
    // A busy server refuses for another reason.
    return isCreated && session.hasMetConflict;
  } finally {
    session.close();
  }
}
