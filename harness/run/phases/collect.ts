import { distinctHider } from '#foundation';
import type { RefusedCluster } from '#harness/cluster';
import { hiddenFinalCheck } from '#harness/judge';
import { loggedNodes, traitsOf } from '#harness/plan';
import { assertionRecords, type RunObservations, relativeTo, type StoredRun, valueSecrets } from '#harness/stored';
import type { Cluster } from '#interfaces';
import type { NodeReports } from '../clients/node-reports.ts';
import { localReadOf } from '../clients/read-locally.ts';
import type { LiveRun } from '../live-run.ts';
import type { Recovery } from './await-recovery.ts';
import type { ExaminedRoles } from './examine-roles.ts';
import type { FinalState } from './read-final-state.ts';
import type { Work } from './work-under-faults.ts';

/** The results of the earlier phases. */
type Seen = Readonly<{
  work: Work;
  recovery: Recovery;
  state: FinalState;
  roles: ExaminedRoles;
  digests: RunObservations['digests'];
}>;

/** Fetches the logs, journals and traces of the nodes, and returns all that the judge needs beside them and the history. */
export async function collect(
  live: LiveRun,
  { work, recovery, state, roles, digests }: Seen,
): Promise<RunObservations> {
  const { cluster, stage, ops, watch, hostClock, hostLoad } = live;
  const { plan, system, stop, abandon, observe } = live.execution;
  hostClock.look();
  observe({ kind: 'phase', phase: 'collect' });
  const collected = relativeTo(live.checked.directory, await cluster.collect(abandon));
  const blocked = (await cluster.blockedAttempts?.()) ?? [];
  return {
    version: 1,
    isInterrupted: stop.aborted,
    ...(stop.aborted && !recovery.isCutShort && { hasCheckedRecovery: true }),
    ...(work.endedEarlyMs !== null && { endedEarlyMs: work.endedEarlyMs }),
    steps: work.steps,
    final: state.final,
    ...roles,
    ...(roles.finalCheck !== undefined && {
      finalCheck: hiddenFinalCheck(roles.finalCheck, { ops, nodes: loggedNodes(plan) }, system.secrets),
    }),
    ...recovery.readiness,
    digests,
    ...notesOf(cluster),
    ...(blocked.length > 0 && { blocked }),
    ...recordsOf(live, state),
    alarms: watch.alarms(),
    leaders: watch.leaders.all,
    unexpectedExits: cluster.unexpectedExits(),
    ...(stage.receipts !== null && { receipts: stage.receipts.all }),
    recorderLagP99Ms: stage.recorder.lagP99Ms(),
    hostClockMovedMs: hostClock.movedMs,
    ...(!traitsOf(plan.environment).isVirtual && { hostLoad: hostLoad.perProcessor }),
    collected,
  };
}

/** What the environment has noted about its nodes. */
function notesOf(
  cluster: Cluster,
): Pick<RunObservations, 'mishaps' | 'restarts' | 'stopNotes' | 'offDisk' | 'code' | 'hosts'> {
  const deviations = cluster.deviations?.() ?? [];
  const restarts = cluster.restarts?.() ?? [];
  const stopNotes = cluster.stopNotes?.() ?? [];
  const offDisk = cluster.offDisk?.() ?? [];
  const code = cluster.runningCode?.() ?? [];
  return {
    ...(deviations.length > 0 && { mishaps: deviations }),
    ...(restarts.length > 0 && { restarts }),
    ...(stopNotes.length > 0 && { stopNotes }),
    ...(offDisk.length > 0 && { offDisk }),
    ...(code.length > 0 && { code }),
    ...(cluster.hosts !== undefined && { hosts: cluster.hosts }),
  };
}

/** The input of the oracles. */
function recordsOf(
  { execution, cluster, reports, usedKeys: used }: LiveRun,
  { localAnswers }: FinalState,
): Pick<RunObservations, 'records'> {
  const hidden = distinctHider(valueSecrets(execution.system.secrets));
  const records = {
    ...reports?.records,
    ...(used && localAnswers && { localReads: localAnswers.map((answers) => localReadOf(answers, used, hidden)) }),
    ...assertionRecords(cluster.assertions?.()),
  };
  return Object.keys(records).length > 0 ? { records } : {};
}

/** The observations of a run whose cluster has failed its start or its first requests. */
export function observationsUntil(
  { seen, message }: Pick<RefusedCluster, 'seen' | 'message'>,
  run: StoredRun,
  reports: NodeReports | null,
): RunObservations {
  const { unexpectedExits, assertions, collected, blocked = [] } = seen;
  return {
    version: 1,
    isInterrupted: false,
    isRefused: true,
    ...(blocked.length > 0 && { blocked }),
    ...(collected !== undefined && { refusal: message }),
    steps: null,
    final: null,
    notReady: null,
    digests: null,
    records: { ...reports?.records, ...assertionRecords(assertions) },
    alarms: [],
    unexpectedExits,
    recorderLagP99Ms: 0,
    hostClockMovedMs: 0,
    ...(collected !== undefined && { collected: relativeTo(run.files.directory, collected) }),
  };
}
