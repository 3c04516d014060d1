import { exactCount } from '#checker';
import { hiddenSecrets, isObject, type Secrets, UsageError, waitUntil } from '#foundation';
import type { StateDigest, StatusReport } from '#interfaces';
import { textOf, within } from '../clients/session-endpoint.ts';

const trialTimeoutMs = 5000;
const hashLengthMax = 128;

/** The status of a node whose `leader` gave this answer. */
export function statusOf(node: string, answer: unknown): StatusReport {
  const status = { node, leads: Boolean(answer), alarms: [] };
  if (!isObject(answer) || !('term' in answer)) return status;
  const term = exactCount(answer['term']);
  if (term === null) return { ...status, term };
  return { ...status, term, round: { number: Number(term), kind: 'classic' }, roundText: `term ${term}` };
}

/** The state of a node whose `digest` gave this answer. @throws Error if a part is missing */
export function digestOf(answer: unknown, secrets: Secrets): StateDigest {
  const { applied: index, hash } = isObject(answer) ? answer : {};
  const applied = exactCount(index);
  if (applied === null)
    throw new Error(
      `"applied" is ${typeof index === 'bigint' ? index : JSON.stringify(index ?? null)}, and not a whole number`,
    );
  if (hash === '' || !['string', 'number', 'bigint'].includes(typeof hash))
    throw new Error(`"hash" is ${JSON.stringify(hash ?? null)}, and not a text or a number`);
  if (typeof hash === 'number' && Math.abs(hash) > Number.MAX_SAFE_INTEGER)
    throw new Error(`"hash" is ${hash}, which has lost digits; give it as a text`);
  const text = hiddenSecrets(String(hash), secrets);
  if (String(hash).length > hashLengthMax) throw new Error(`"hash" has more than ${hashLengthMax} characters`);
  return { applied: Number(applied), ...(typeof applied === 'string' && { exactApplied: applied }), digest: text };
}

/** Asks before the faults begin, so that a wrong request is not taken for a node that is down. @throws UsageError that begins with `what` */
export async function tryRequest(what: string, ask: () => Promise<unknown>, secrets: Secrets): Promise<void> {
  let why = '';
  const isAnswered = (): Promise<boolean> =>
    within(ask(), trialTimeoutMs).then(
      () => true,
      (error: unknown) => {
        why = hiddenSecrets(textOf(error), secrets);
        return false;
      },
    );
  if (await waitUntil(isAnswered, { timeoutMs: trialTimeoutMs, everyMs: 500 })) return;
  throw new UsageError(`${what}: ${why}. Correct it in the definition.`);
}
