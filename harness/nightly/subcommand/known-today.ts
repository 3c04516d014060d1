/** Which bugs a command takes as known. A night tells that to its tests by their environment. */

import { isExpired, knownBugOf } from '#harness/judge';
import type { TestedSystem } from '#harness/plan';
import type { KnownBug } from '#interfaces';

/** Set for the tests of a night: the `knownWord` of each entry of the suite, between commas. */
export const knownVariable = 'BALLOTPROOF_KNOWN';

export function knownWord({ fingerprint, fails }: KnownBug): string {
  return fails === undefined ? fingerprint : `${fingerprint}=${fails}`;
}

/** The entries that hold today: those of the definition, and those that the suite lists if this command is a test of a night. */
export function knownBugs({ known = [] }: Pick<TestedSystem, 'known'>): readonly KnownBug[] {
  const now = new Date().toISOString();
  const ofSuite = (knownFindings() ?? [])
    .map((word) => word.split('='))
    .map(([fingerprint = '', fails]) => knownBugOf({ fingerprint, fails }));
  return [...known.filter((entry) => !isExpired(entry, now)), ...ofSuite];
}

/** The words for the entries of the suite; null: this command is no test of a night. */
export function knownFindings(): readonly string[] | null {
  return process.env[knownVariable]?.split(',').filter((fingerprint) => fingerprint !== '') ?? null;
}
