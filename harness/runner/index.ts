/**
 * Performs a whole run: starts the cluster, runs the phases, judges the files and writes the report.
 *
 * Entry point: `planTests`, then `runAndReport`. `testCluster` puts the files of `phases` in order.
 *
 * Invariant: the cluster is always removed, and the files are always kept.
 */

export { linkToSupervisor, type SupervisorLink } from '#simulator';
export { timeStamp } from '../run/time-stamp.ts';
export { controlSimulation } from './control-simulation.ts';
export { defaultEnvironment, environmentFor, environmentNamed, faultsOfPlan } from './environment-named.ts';
export { findLeftOvers } from './find-left-overs.ts';
export { startCluster } from './phases/start-cluster.ts';
export { planTests, prepareTests, type TestRequest } from './plan-tests.ts';
export { removeAllLeftOvers } from './remove-all-left-overs.ts';
export { type ReportedRun, runAndReport } from './run-and-report.ts';
export type { RunExecution } from './run-execution.ts';
export { commitOf, sourceCommit } from './source-commit.ts';
export { isSupervised, NotSimulated, superviseRun } from './supervise-run.ts';
export type { JobProgress, TestRunner } from './test-runner.ts';
