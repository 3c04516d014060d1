import type { VerdictKind } from '#checker';
import { invariant } from '#foundation';
import { combinedVerdict } from './proofs.ts';
import type { RunFacts } from './run-facts.ts';
import type { RuleResult } from './verdict-table.ts';

/**
 * The verdict on a run. It is derived again from the facts alone, so that an error in the table or in the order of verdicts cannot hide a
 * violation.
 * @throws InvariantViolation when both differ
 */
export function finalVerdict(
  facts: Pick<RunFacts, 'verdicts' | 'alarms' | 'contradictions'>,
  found: readonly Pick<RuleResult, 'verdict'>[],
  combine: (found: readonly Pick<RuleResult, 'verdict'>[]) => VerdictKind = combinedVerdict,
): VerdictKind {
  const verdict = combine(found);
  const { verdicts, alarms, contradictions } = facts;
  const isViolated = alarms.length > 0 || verdicts.some((each) => each.verdict.kind === 'invalid');
  const isOpen = contradictions.length > 0 || verdicts.some((each) => each.verdict.kind === 'unknown');
  const kinds = { isViolated, isOpen, verdict };
  invariant(!isViolated || verdict === 'invalid', 'a run with a violation is invalid', kinds);
  invariant(!isOpen || verdict !== 'valid', 'a run with an open question is not valid', kinds);
  invariant(
    found.some((finding) => finding.verdict === verdict) || verdict === 'valid',
    'a verdict has a reason',
    kinds,
  );
  return verdict;
}
