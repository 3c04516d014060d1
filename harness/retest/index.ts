/**
 * `retest`: finds out whether a change has fixed a stored failure. docs/contributing/search.md explains how.
 *
 * Entry point: `retest`, and `findAgain` for a run from another architecture.
 *
 * Invariant: passing runs prove a fix only if the old program fails with the same plans and seeds.
 */

export { findAgain, foundAgainText, usualFindingTries } from './find-again.ts';
export { type ChangedSystem, retest, usualSeeds } from './retest.ts';
export { retestedText } from './retest-text.ts';
