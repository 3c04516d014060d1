import type { Answer, ClientOutcome } from '#cluster-node';
import { assertNever } from '#foundation';
import type { Attempt, Completion } from '#interfaces';
import { asTransaction } from './data-types.ts';

/** The completion of `attempt` with this response. Only a logged rejection is a definite failure. */
export function completionOf(outcome: ClientOutcome, attempt: Attempt): Completion {
  switch (outcome.kind) {
    case 'ok':
      return { kind: 'ok', value: answerOf(outcome.value, attempt) };
    case 'rejected':
      return { kind: 'rejected', error: outcome.reason };
    case 'unavailable':
      return { kind: 'indefinite', error: outcome.reason, sent: true };
    default:
      return assertNever(outcome);
  }
}

/** The client's return value: the answer itself, unless the node performed the operation as a transaction. */
function answerOf(answer: Answer, attempt: Attempt): unknown {
  const transaction = asTransaction(attempt);
  if (transaction === null || !Array.isArray(answer)) return answer;
  return transaction.answer?.(
    answer.map(([, , result]) => result),
    attempt,
  );
}
