import { randomBytes } from 'node:crypto';
import { offsetOf, pollAnswer } from '#checker';
import { errorMessage, waitUntil } from '#foundation';
import { within } from '../clients/session-endpoint.ts';
import type { Session } from '../definition.ts';

/** A failed trial operation. */
export type FailedLogTrial = Readonly<{ f: string; what: string }>;

const answerTimeoutMs = 3_000;

/**
 * Sends a message and polls it before the faults begin. This detects definitions that read the wrong part of an answer, which would make a
 * correct system look invalid. `open` gives a new client. Returns null on success.
 */
export async function tryLog(
  open: () => Session,
  hasCommits: boolean,
  timeoutMs = 15_000,
): Promise<FailedLogTrial | null> {
  const name = `trial-${randomBytes(4).toString('hex')}`;
  let failed: FailedLogTrial | null = null;
  let attempt = 0;
  await waitUntil(
    async () => {
      attempt += 1;
      const session = open();
      failed = await tryKey(session, `${name}-${attempt}`, hasCommits).finally(() => session.close?.());
      return failed === null;
    },
    { timeoutMs, everyMs: 500 },
  );
  return failed;
}

/** It asks for little, because lost and repeated messages are for the run to find. */
async function tryKey(session: Session, key: string, hasCommits: boolean): Promise<FailedLogTrial | null> {
  let f = 'send';
  let result: unknown;
  const perform = async (name: string, value: unknown): Promise<unknown> => {
    f = name;
    result = await within(session.perform(f, value, key), answerTimeoutMs, {
      message: `no answer within ${answerTimeoutMs} ms`,
    });
    return result;
  };
  const wrong = (expected: string): FailedLogTrial => ({
    f,
    what: `${f} returned ${JSON.stringify(result)} instead of ${expected}`,
  });
  const soon = (holds: () => Promise<boolean>): Promise<boolean> =>
    waitUntil(holds, { timeoutMs: 2_000, everyMs: 100 });
  const values: readonly unknown[] = [101, 102, 103];
  try {
    for (const value of values) if (offsetOf(await perform('send', value)) === null) return wrong('an offset');
    const hasMessage = async (): Promise<boolean> =>
      pollAnswer(await perform('poll', { from: 0 }))?.messages.some(([, value]) => values.includes(value)) === true;
    if (!(await soon(hasMessage))) return wrong('[OFFSET,VALUE] for the values 101, 102 and 103, which were sent');
    const [offset] = pollAnswer(result)?.messages.at(-1) ?? [];
    if (!hasCommits) return null;
    await perform('commit', offset);
    const isCommitted = async (): Promise<boolean> => (offsetOf(await perform('committed', null)) ?? 0) === offset;
    return (await soon(isCommitted)) ? null : wrong(`${offset}, which was committed`);
  } catch (error) {
    return { f, what: `${f} failed: ${errorMessage(error)}` };
  }
}
