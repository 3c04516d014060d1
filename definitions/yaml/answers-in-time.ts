import { within } from '../clients/session-endpoint.ts';
import type { Session } from '../definition.ts';

const answerTimeoutMs = 2_500;

/** Sends one request in a new session, and closes it. Rejects on timeout, because a frozen server still accepts connections. */
export async function answersInTime<Opened extends Session, Answer>(
  session: Opened,
  ask: (session: Opened) => Promise<Answer>,
): Promise<Answer> {
  try {
    return await answeredInTime(ask(session));
  } finally {
    session.close?.();
  }
}

/** Rejects if the answer to a probe takes too long. */
export function answeredInTime<Answer>(answer: Promise<Answer>): Promise<Answer> {
  return within(answer, answerTimeoutMs, { message: `no answer within ${answerTimeoutMs} ms` });
}
