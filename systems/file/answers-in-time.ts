import type { Session } from '../definition/definition.ts';

const answerTimeoutMs = 2_500;

/** Sends one request in a new session, and closes it. Rejects on timeout, because a frozen server still accepts connections. */
export async function answersInTime<Opened extends Session, Answer>(
  session: Opened,
  ask: (session: Opened) => Promise<Answer>,
): Promise<Answer> {
  const { promise: silence, reject } = Promise.withResolvers<never>();
  const timer = setTimeout(() => reject(new Error(`no answer within ${answerTimeoutMs} ms`)), answerTimeoutMs);
  try {
    return await Promise.race([ask(session), silence]);
  } finally {
    clearTimeout(timer);
    session.close?.();
  }
}
