export { timeStamp } from '../run/time-stamp.ts';
export { defaultEnvironment, environmentNamed, faultsOfPlan } from './environment-named.ts';
export type { RunOptions } from './execute-run.ts';
export { findLeftOvers } from './find-left-overs.ts';
export { planTests, prepareTests, type TestRequest } from './plan-tests.ts';
export { removeAllLeftOvers } from './remove-all-left-overs.ts';
export { type ReportedRun, runAndReport } from './run-and-report.ts';
export { sourceCommit } from './source-commit.ts';
export type { TestRunner } from './test-runner.ts';
