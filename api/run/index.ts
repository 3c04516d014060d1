export { UsageError } from '#foundation';
export type { RunResults } from '#harness/report';
export type { RunEvent } from '#harness/run';
export { bundledSystem, bundledSystemNames } from './bundled-system.ts';
export { runTest, type TestOptions } from './run-test.ts';
