/**
 * The identity of a failure: which violations are the same, their fingerprints, and whether a list of known bugs covers them.
 *
 * Entry point: `isSameViolation` in violation.ts.
 *
 * Invariant: no identity depends on a sentence of a report, so that reports can be reworded.
 */

export { expectedFinding, knownBugs, knownFindings } from './adapters/known-today.ts';
export { fingerprintOfSentence } from './fingerprint.ts';
export { knownBugOf, knownBugSchema } from './known-bug.ts';
export { type SentFinding, withEntry } from './sent-finding.ts';
export { isSameViolation, type Violation } from './violation.ts';
