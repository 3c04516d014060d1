import {
  type ClaimedRun,
  checkAcceptorRules,
  checkAgreement,
  checkAppliedValues,
  checkCountedVotes,
  type TraceClaims,
} from '#checker';
import type { NamedVerdict } from '#ports';
import { testJudges } from './test-judges.ts';

/** What the judges get wrong in their test; null: they were not tested yet. */
let mistakes: readonly string[] | null = null;

/**
 * The verdicts on what nodes say that they promised, voted, counted and applied. Judges that fail their own test neither convict nor
 * acquit.
 */
export function claimVerdicts(run: ClaimedRun): readonly NamedVerdict[] {
  mistakes ??= testJudges(judgeClaims);
  if (mistakes.length === 0) return judgeClaims(run);
  const reasons = [`the vote checkers are broken: their self-test gives the wrong verdict for ${mistakes.join(', ')}`];
  return [{ checker: 'votes', verdict: { kind: 'unknown', reasons } }];
}

export function judgeClaims(run: ClaimedRun): readonly NamedVerdict[] {
  return [
    { checker: 'agreement', verdict: checkAgreement(run) },
    { checker: 'acceptor rules', verdict: checkAcceptorRules(run) },
    { checker: 'counted votes', verdict: checkCountedVotes(run) },
    ...(run.traces.some(hasApplied) ? [{ checker: 'applied values', verdict: checkAppliedValues(run) }] : []),
  ];
}

/** Only some systems tell what they execute. */
function hasApplied({ events }: TraceClaims): boolean {
  return events.some(({ kind }) => kind === 'applied');
}
