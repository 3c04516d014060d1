/**
 * The identity of a failure: which violations are the same, their fingerprints, and whether a list of known bugs covers them.
 *
 * Entry point: `isSameViolation` in violation.ts.
 *
 * Invariant: no identity depends on a sentence of a report, so that reports can be reworded.
 */

export { expectedFinding, knownFindings } from './known-findings.ts';
