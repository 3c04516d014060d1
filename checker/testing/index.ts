/**
 * The library `ballotproof/checker/testing`: tests a data model that a user has written. docs/library.md describes it. The tests and
 * benchmarks of this project import internal.ts.
 *
 * Entry point: `modelLaws`.
 */

export { modelLaws, type Sample } from './model-laws.ts';
