/**
 * `ballotproof/run`: runs a test from a program, as the command `run` does.
 *
 * Entry point: `runTest`.
 *
 * Invariant: it takes the same options as the command, and gives the same verdicts and files.
 */

export { UsageError } from '#foundation';
export type { RunResults } from '#harness/report';
export type { RunEvent } from '#harness/stored';
export { bundledSystem, bundledSystemNames } from './bundled-system.ts';
export { runTest, type TestOptions } from './run-test.ts';
