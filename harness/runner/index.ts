export { defaultEnvironment, environmentNamed, faultsOfPlan } from './environment-named.ts';
export { findLeftOvers } from './find-left-overs.ts';
export { planTests, prepareTests, type TestRequest } from './plan-tests.ts';
export { removeAllLeftOvers } from './remove-all-left-overs.ts';
export { type ReportedRun, type RunOptions, runAndReport, timeStamp } from './run-and-report.ts';
export { sourceCommit } from './source-commit.ts';
export type { TestRunner } from './test-runner.ts';
