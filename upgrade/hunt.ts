import type { HuntedSystem } from '#harness/search';
import { upgradeExplanation } from './explanation.ts';
import { upgradeFinding } from './finding.ts';

/**
 * The `hunt.json` of a killed hunt with today's fields. Only such a file is read again, and 0.3.0 was the first release to leave one. A
 * finished hunt has its page and its summary.
 */
export function upgradeHunt<Hunt extends HuntedSystem>(stored: Hunt): Hunt {
  const failures = stored.failures.map((failure) => ({
    ...failure,
    explanations: failure.explanations.map(upgradeExplanation),
    violations: failure.violations.map(upgradeFinding),
  }));
  return { ...stored, failures };
}
