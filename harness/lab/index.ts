/**
 * Makes the runs of `hunt`, `replay`, `shrink`, `retest` and test files, on real or simulated nodes, and edits their plans.
 *
 * Entry point: `Laboratory`.
 *
 * Invariant: runs are taken in the order in which they began, so the number of workers changes no verdict of a run.
 */

export { Laboratory } from './laboratory.ts';
export { type RepeatableRun, storedFailure } from './repeatable-run.ts';
export { failedAssertions } from './retest-demands.ts';
export { sideFailureLines } from './side-failures.ts';
export { withOwnersFiles } from './with-owners-files.ts';
