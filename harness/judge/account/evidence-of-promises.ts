import { type Evidence, noEvidence } from '../verdict/evidence.ts';
import type { PromiseFacts } from './promises.ts';

/**
 * The promises of one run, as a part of a sum. Only a run that has passed shows that they hold. `why`: the reason for a promise that no run
 * of the command has put at stake, unless it is barred (default: what this run lacked, with advice for `run`). Pure.
 */
export function evidenceOfPromises(promises: readonly PromiseFacts[], hasPassed: boolean, why?: string): Evidence {
  const kept = hasPassed ? promises.filter((one) => 'stake' in one) : [];
  const whyNot = (one: PromiseFacts): string => {
    if ('stake' in one) return why ?? 'no run that put it at stake has passed';
    return one.isBarred === true ? one.why : (why ?? one.why);
  };
  return {
    ...noEvidence,
    shown: Object.fromEntries(kept.map(({ subject }) => [subject, 1])),
    stakes: Object.fromEntries(kept.map(({ subject, stake }) => [subject, stake])),
    wanted: promises.map((one) => ({ subject: one.subject, isRequired: false, why: whyNot(one) })),
  };
}
