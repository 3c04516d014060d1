import { NodeLost } from '#foundation';
import { DialledOutside, RefusedCluster, startWatchdog } from '#harness/cluster';
import { workloadOfRun } from '#harness/judge';
import { traitsOf } from '#harness/plan';
import { type RunLoss, type RunObservations, type StoredRun, storeJson } from '#harness/stored';
import type { Cluster, FailedStart } from '#interfaces';
import { cancelledExits } from './cancelled-exits.ts';
import { NodeReports } from './clients/node-reports.ts';
import { firstStartOf } from './first-start.ts';
import { LiveRun, type StartedRun } from './live-run.ts';
import { awaitRecovery } from './phases/await-recovery.ts';
import { collect, observationsUntil } from './phases/collect.ts';
import { compareReplicas } from './phases/compare-replicas.ts';
import { examineRoles } from './phases/examine-roles.ts';
import { readFinalState } from './phases/read-final-state.ts';
import { startCluster } from './phases/start-cluster.ts';
import { workUnderFaults } from './phases/work-under-faults.ts';
import type { RunExecution } from './run-execution.ts';
import { RunnerLog } from './watchers/runner-log.ts';
import { withStartStages } from './watchers/with-start-stages.ts';

/**
 * Starts the cluster, performs the phases and removes the cluster. Writes the history and the observations, or the loss of a node.
 * An error that trouble of the machine explains is stored with that trouble, and not thrown.
 */
export async function testCluster(run: StoredRun, execution: RunExecution): Promise<void> {
  const { plan, system, profile, stop, abandon, observe } = execution;
  const workload = await workloadOfRun(plan, profile);
  const reports = profile.oracles === undefined ? null : new NodeReports(system, workload);

  observe({ kind: 'phase', phase: 'start' });
  await using _watchdog = traitsOf(plan.environment).isVirtual ? null : startWatchdog(run.files.directory);
  using runner = new RunnerLog(run.files, execution);
  execution.onRunner?.(runner);
  const signal = AbortSignal.any([stop, abandon]);
  let started: Cluster | undefined;
  let hasObservations = false;
  try {
    const failedStart = (failure: FailedStart): Error | undefined => {
      runner.noteFailedStart(failure);
      return system.failedStart?.(failure);
    };
    const reporting = {
      ...execution,
      system: withStartStages({ ...(reports?.system ?? system), failedStart }, observe),
    };
    const firstStart = firstStartOf(plan.schedule, signal);
    await using cluster = await startCluster(run, reporting, signal, firstStart.faults, runner);
    started = cluster;
    runner.noteStarted(cluster.clock);
    const { lost } = cluster;
    const watched = lost === undefined ? execution : { ...execution, abandon: AbortSignal.any([abandon, lost]) };
    const observations = await observeCluster({ run, cluster, workload, reports, firstStart }, watched, runner).finally(
      () => lost?.throwIfAborted(),
    );
    const cancelled = await cancelledExits(cluster.unexpectedExits(), execution, cluster.clock);
    storeJson(run.files.observations, { ...observations, ...cancelled });
    hasObservations = true;
  } catch (error) {
    if (error instanceof RefusedCluster) {
      const cancelled = await cancelledExits(error.seen.unexpectedExits, execution);
      storeJson(run.files.observations, { ...observationsUntil(error, run, reports), ...cancelled });
    }
    if (error instanceof NodeLost)
      return storeJson(run.files.loss, { version: 1, sentence: error.message } satisfies RunLoss);
    if (signal.aborted || error instanceof DialledOutside || !(await runner.explains(error))) throw error;
    if (hasObservations || error instanceof RefusedCluster) return;
    // The judge still has to see the crashes so far.
    const seen = { unexpectedExits: started?.unexpectedExits() ?? [], assertions: undefined };
    storeJson(run.files.observations, observationsUntil({ seen, message: '' }, run, reports));
  }
}

/** The phases between the start of the cluster and its removal. Each has a file in `phases`. */
async function observeCluster(
  started: StartedRun,
  execution: RunExecution,
  runner: RunnerLog,
): Promise<RunObservations> {
  await using live = new LiveRun(started, execution);
  const work = await workUnderFaults(live);
  const recovery = await awaitRecovery(live, work);
  const state = await readFinalState(live, work, recovery);
  const roles = await examineRoles(live, work, recovery);
  const digests = await compareReplicas(live, work, recovery);
  runner.noteEndOfWork();
  return await collect(live, { work, recovery, state, roles, digests });
}
