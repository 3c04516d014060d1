import {
  type ClaimedRun,
  checkAcceptorRules,
  checkAgreement,
  checkAppliedValues,
  checkCountedVotes,
  type TraceClaims,
} from '#checker';
import type { NamedVerdict } from '#interfaces';
import { testJudges } from './test-judges.ts';

/** The checkers' mistakes in their self-test; null: not tested yet. */
let mistakes: readonly string[] | null = null;

/**
 * The verdicts on the nodes' claimed promises, votes, counted votes and applied values. Checkers that fail their self-test
 * give neither `valid` nor `invalid`. `permitted`: the quorums that a learner may count, if it is not known which setting a round had.
 */
export function claimVerdicts(run: ClaimedRun, permitted: ClaimedRun['family'] = run.family): readonly NamedVerdict[] {
  mistakes ??= testJudges(judgeClaims);
  if (mistakes.length === 0) return judgeClaims(run, permitted);
  const reasons = [`the vote checkers are broken: their self-test gives the wrong verdict for ${mistakes.join(', ')}`];
  return [{ checker: 'votes', verdict: { kind: 'unknown', reasons } }];
}

export function judgeClaims(run: ClaimedRun, permitted: ClaimedRun['family'] = run.family): readonly NamedVerdict[] {
  return [
    { checker: 'agreement', verdict: checkAgreement(run) },
    { checker: 'acceptor rules', verdict: checkAcceptorRules(run) },
    { checker: 'counted votes', verdict: checkCountedVotes({ ...run, family: permitted }) },
    ...(run.traces.some(hasApplied) ? [{ checker: 'applied values', verdict: checkAppliedValues(run) }] : []),
  ];
}

/** Only some systems report the values that they execute. */
function hasApplied({ events }: TraceClaims): boolean {
  for (const { kind } of events) if (kind === 'applied') return true;
  return false;
}
