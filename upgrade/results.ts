import { assertionFails } from '#checker';
import type { RuleResult, RunFacts, Violation } from '#harness/judge';
import type { RunResults } from '#harness/report';
import type { NamedVerdict } from '#interfaces';
import { withExitWords } from './exit-words.ts';
import { upgradeExplanation } from './explanation.ts';
import { upgradeFacts } from './facts.ts';
import type { Lacking } from './lacking.ts';
import { upgradePlan } from './plan.ts';

type AnyViolation = Lacking<Violation, 'place'> & Readonly<{ earlierKinds?: readonly string[] }>;

/** The content of a `results.json` with today's fields. The file may be incomplete. A release that recorded no proofs has none to show. */
export function upgradeResults(stored: object): Partial<RunResults> {
  const results = withExitWords(stored as Partial<RunResults>);
  const { plan, facts, findings, symptoms, explanation, proved = [], account = { tested: [], missing: [] } } = results;
  return {
    ...results,
    proved,
    account,
    ...(plan?.nodes && Array.isArray(plan.schedule) && { plan: upgradePlan(plan) }),
    ...(facts && { facts: upgradeFacts(withCodes(facts)) }),
    ...(Array.isArray(findings) && { findings: findings.map(withLines) }),
    ...(Array.isArray(symptoms) && { symptoms: symptoms.map(upgradeViolation) }),
    ...(explanation && { explanation: upgradeExplanation(explanation) }),
  };
}

function withCodes(facts: RunFacts): RunFacts {
  return Array.isArray(facts.verdicts) ? { ...facts, verdicts: facts.verdicts.map(withCode) } : facts;
}

/** Before violations had a place, their kinds were made in another way. */
function upgradeViolation({ earlierKinds, ...stored }: AnyViolation): Violation {
  return withExitWords({
    ...stored,
    ...(stored.place === undefined ? { place: null, isRough: true } : { place: stored.place }),
    ...(earlierKinds && { aliases: earlierKinds }),
  });
}

/** Only the name of its checker marked a failed assertion. */
function withCode(named: NamedVerdict): NamedVerdict {
  const { checker, verdict } = named;
  return checker.startsWith('assertion [') ? { ...named, verdict: { code: assertionFails, ...verdict } } : named;
}

/** Only its row marked a finding about a crash in a log. */
function withLines(finding: RuleResult): RuleResult {
  return finding.lines === undefined && finding.row.endsWith(' in a log') ? { ...finding, lines: [] } : finding;
}
