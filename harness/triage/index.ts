/**
 * Gives each violation its standing: new, undecided, known, or on the baseline.
 *
 * Entry point: `Triage`, and `findingsOfRun` for a single run.
 *
 * Invariant: a violation stays red until an entry of `known` or a run of the baseline excuses it.
 */

export type { BaselineSystem } from './baseline.ts';
export { findingsOfRun, unsortedFindings } from './findings-of-run.ts';
