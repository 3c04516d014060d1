import type { Demand } from '#interfaces';
import type { Shortfall } from '../proofs.ts';
import type { RuleId, RuleWithRemedy } from '../rules.ts';
import type { RunFacts } from '../run-facts.ts';

/** A rule that keeps a run from being `valid`. Rows with `verdict: 'valid'` only note something expected. */
export type VerdictRow = Readonly<{
  /** Whether it judges single windows. Those of a dense run are short and overlap, so it does not apply there (default: false). */
  isOfWindows?: boolean;
  /** The demand that it checks; absent: it applies to every run. */
  demand?: Demand;
  /** As in a finding (default: false). */
  isComplaint?: true;
  /** Each case in which the rule applies, as a sentence or with more fields. */
  find: (facts: RunFacts) => readonly (string | Shortfall)[];
}> &
  Readonly<{ rule: RuleId; verdict: 'valid' | 'invalid' } | { rule: RuleWithRemedy; verdict: 'unknown' }>;
