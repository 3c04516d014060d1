import { randomBytes } from 'node:crypto';
import { waitUntil } from '#foundation';
import { within } from '../clients/session-endpoint.ts';
import { DefiniteFailure } from '../definition.ts';
import type { HttpSession } from './http-session.ts';
import { wordingOf } from './missing-answer.ts';

/**
 * How the definition reads the server's answer to an old version. `unclear`: as an unknown outcome. `misread`: as a success, although the
 * answer differs from one, and the key has not changed. `clear`: as a refusal or a true success, or the trial could not tell.
 */
export type OldVersionAnswer = Readonly<{ kind: 'clear' | 'unclear' } | { kind: 'misread'; answer: string }>;

const timeoutMs = 3_000;

/** Sends an old version before the faults begin. A server that accepts it is left to the run, which convicts it with a history. */
export async function tryOldVersion(session: HttpSession): Promise<OldVersionAnswer> {
  const key = `trial-${randomBytes(4).toString('hex')}`;
  const perform = (f: string, value: unknown = null): Promise<unknown> =>
    within(session.perform(f, value, key), timeoutMs, { message: `no response within ${timeoutMs} ms` });
  const shows = (value: number): Promise<boolean> =>
    waitUntil(async () => (await perform('read')) === value, { timeoutMs: 1_000, everyMs: 100 });
  const wording = (): string => `${session.exchange.answers.at(-1)} ${wordingOf({ body: session.lastAnswer }, key)}`;
  let isOld = false;
  try {
    await perform('write', 1);
    const successes = [wording()];
    if (!(await shows(1))) return { kind: 'clear' };
    await perform('cas', [1, 2]);
    successes.push(wording());
    if (!(await shows(2))) return { kind: 'clear' };
    // The requests of `write` and `cas` take turns.
    for (const to of [3, 4]) {
      isOld = true;
      const isTaken = await perform('cas', [1, to]).then(() => true, falseIfRefused);
      isOld = false;
      const answer = session.lastAnswer;
      if (isTaken && !successes.includes(wording()) && !(await shows(to))) return { kind: 'misread', answer };
    }
    return { kind: 'clear' };
  } catch {
    return { kind: isOld && session.wasAnswered ? 'unclear' : 'clear' };
  } finally {
    session.close();
  }
}

function falseIfRefused(error: unknown): false {
  if (error instanceof DefiniteFailure) return false;
  throw error;
}
