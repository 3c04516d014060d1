import type { Op } from '#checker';
import { distinctHider, NodeLost } from '#foundation';
import type { Cluster, Environment, Interferences } from '#interfaces';
import { givesOldData, isStack, plannedNeeds, playsScenes, roleOfNode } from '#nemesis';
import { assertionRecords } from '../environments/assertion-files.ts';
import { RefusedCluster } from '../environments/refused-cluster.ts';
import { startWatchdog } from '../environments/watchdog/watchdog.ts';
import { withNodeLog } from '../environments/with-node-log.ts';
import { nemesisEvent } from '../judge/fault-windows.ts';
import { hiddenFinalCheck } from '../judge/hidden-final-check.ts';
import { roleReach } from '../judge/role-reach.ts';
import { traitsOf } from '../plan/environment-traits.ts';
import { loggedNodes } from '../plan/run-plan.ts';
import type { PlannedTest } from '../plan/tested-system.ts';
import { DigestSamples } from '../run/digest-samples.ts';
import { readAllKeys } from '../run/final-reads.ts';
import { tryFinalWrites } from '../run/final-writes.ts';
import { type FirstStart, firstStartOf } from '../run/first-start.ts';
import { HostClockGuard } from '../run/host-clock-guard.ts';
import { HostLoad } from '../run/host-load.ts';
import { NodeReports } from '../run/node-reports.ts';
import { valueSecrets } from '../run/op-hider.ts';
import { fewKeysMax, localReadOf, readLocally } from '../run/read-locally.ts';
import type { RunObserver } from '../run/run-event.ts';
import { type RunLoss, type RunObservations, relativeTo } from '../run/run-observations.ts';
import { RunStage } from '../run/run-stage.ts';
import { type StoredRun, writeJson } from '../run/run-store.ts';
import { runWorkload } from '../run/run-workload.ts';
import { slowness } from '../run/slowness.ts';
import { UsedKeys } from '../run/used-keys.ts';
import { waitForAnswers } from '../run/wait-for-answers.ts';
import { waitForDigests } from '../run/wait-for-digests.ts';
import { waitUntilReady } from '../run/wait-until-ready.ts';
import { ClusterWatch } from '../run/watch-cluster.ts';
import { whileWatching } from '../run/while-watching.ts';
import { type RunWorkload, workloadOfRun } from '../run/workloads.ts';
import { faultsOfPlan } from './environment-named.ts';
import { isConvicted } from './is-convicted.ts';
import { runFinalCheck, runFirstCheck } from './run-final-check.ts';
import { ViolationWatch } from './violation-watch.ts';
import { watchRoles } from './watch-roles.ts';

/** A test and its surroundings. `stop` and `abandon` are as in `RunOptions`. `onStuck` is called while nodes that run serve nobody. */
export type RunExecution = PlannedTest &
  Readonly<{
    environment: Environment;
    stop: AbortSignal;
    abandon: AbortSignal;
    observe: RunObserver;
    onStuck?: () => void;
    interferences?: Interferences;
  }>;

/** Time limits for the end of a run. An interrupted run ends within half a minute. */
const timeouts = {
  whole: { readyMs: 20_000, finalReadsMs: 30_000, digestsMs: 15_000, judgeMs: 120_000 },
  interrupted: { readyMs: 5000, finalReadsMs: 5000, digestsMs: 2000, judgeMs: 8000 },
  /** After a played scenario some nodes may have stopped on purpose, and the others may never agree. */
  steered: { readyMs: 5000, finalReadsMs: 5000, digestsMs: 2000, judgeMs: 120_000 },
  /** The verdict is certain. The final reads only add what the clients have lost. */
  convicted: { readyMs: 5000, finalReadsMs: 5000, digestsMs: 0, judgeMs: 120_000 },
  /** A fault has lost a write on purpose, and a client has seen that. The nodes need not recover. */
  broken: { readyMs: 0, finalReadsMs: 0, digestsMs: 0, judgeMs: 120_000 },
} as const;

/** Oracles do not need the same index on all nodes at once. After this time, the run waits only while they lack answers. */
const laggingMsMax = 3000;

/** A simulated dense run asks all nodes for their roles only at one of so many looks. */
const looksPerQuestion = 16;

/** Steps 4 to 8: everything that needs a cluster. Writes the history and the observations of the run, or its loss of a node. */
export async function testCluster(run: StoredRun, execution: RunExecution): Promise<void> {
  const { plan, system, profile, stop, abandon, observe } = execution;
  const workload = await workloadOfRun(plan, profile);
  const reports = profile.oracles === undefined ? null : new NodeReports(system, workload);

  observe({ kind: 'phase', phase: 'start' });
  await using _watchdog = traitsOf(plan.environment).isVirtual ? null : startWatchdog(run.files.directory);
  try {
    const reporting = { ...execution, system: reports?.system ?? system };
    const signal = AbortSignal.any([stop, abandon]);
    const firstStart = firstStartOf(plan.schedule, signal);
    await using cluster = await startCluster(run, reporting, signal, firstStart.faults);
    const { lost } = cluster;
    const watched = lost === undefined ? execution : { ...execution, abandon: AbortSignal.any([abandon, lost]) };
    const observations = await observeCluster({ run, cluster, workload, reports, firstStart }, watched).finally(() =>
      lost?.throwIfAborted(),
    );
    writeJson(run.files.observations, observations);
  } catch (error) {
    if (error instanceof RefusedCluster) writeJson(run.files.observations, observationsUntil(error, run, reports));
    if (!(error instanceof NodeLost)) throw error;
    writeJson(run.files.loss, { version: 1, sentence: error.message } satisfies RunLoss);
  }
}

function observationsUntil(
  { seen, message }: RefusedCluster,
  run: StoredRun,
  reports: NodeReports | null,
): RunObservations {
  const { unexpectedExits, assertions, collected } = seen;
  return {
    version: 1,
    isInterrupted: false,
    isRefused: true,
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

type StartedRun = Readonly<{
  run: StoredRun;
  cluster: Cluster;
  workload: RunWorkload;
  reports: NodeReports | null;
  firstStart: FirstStart;
}>;

async function observeCluster(
  { run, cluster, workload, reports, firstStart }: StartedRun,
  execution: RunExecution,
): Promise<RunObservations> {
  const { plan, system, profile, stop, abandon, observe } = execution;
  const stopOrAbandon = AbortSignal.any([stop, abandon]);
  const { script, oracles, agreeMs } = profile;
  if (reports !== null) reports.nowMs = () => cluster.clock.nowNs() / 1e6;
  const samples = reports === null || system.digest === undefined ? null : new DigestSamples(cluster);
  const used = oracles?.hasLocalReads === true ? new UsedKeys(workload) : null;
  const lostWrite = givesOldData(plan.schedule) ? new AbortController() : null;
  let lostWriteMs: number | null = null;
  const onLostWrite = (): void => {
    lostWriteMs = cluster.clock.nowNs() / 1e6;
    lostWrite?.abort();
  };
  // Scenes are checked one by one anyway, and say themselves when they end.
  using violations =
    plan.endsAtViolation === true && reports !== null && !playsScenes(plan.schedule) && lostWrite === null
      ? new ViolationWatch({ plan, profile, cluster, workload, reports })
      : null;
  const ops: Op[] = [];
  const observeAll: RunObserver = (event) => {
    if (event.kind === 'op' && (system.finalCheck !== undefined || plan.watchesRoles === true)) ops.push(event.op);
    if (event.kind === 'op') for (const taker of [reports, samples, used, violations]) taker?.take(event.op);
    if (event.kind === 'op' && nemesisEvent(event.op)?.phase === 'stop') execution.onStuck?.();
    observe(event);
  };
  const { quorums, secrets } = system;
  await using stage = new RunStage({ run, plan, profile, workload, cluster, quorums, secrets, observe: observeAll });
  for (const op of firstStart.ops) stage.recorder.record(op, op.timeNs);
  const watch = new ClusterWatch(cluster, observe);
  const guard = new HostClockGuard(cluster.clock);
  const load = new HostLoad();
  const isDecided = (): boolean =>
    lostWriteMs !== null ||
    ((plan.when !== undefined || violations?.seen.aborted === true) &&
      reports !== null &&
      isConvicted(cluster, reports));

  // Dense runs and scenes ask the nodes of a definition for their roles anyway, and each question costs as much as an operation.
  const asksAnyway =
    plan.when !== undefined || plan.schedule.some((step) => step.plan.on === 'quorums' && step.plan.scenes?.isAimed);
  const overhears = asksAnyway && reports !== null && traitsOf(plan.environment).isVirtual;
  if (overhears) reports.onStatus = (report) => watch.overhear(report);
  let looks = 0;
  const roles = { look: () => (overhears && looks++ % looksPerQuestion > 0 ? undefined : watch.look()) };

  let hasLostNode = false;

  const checked = { plan, cluster, directory: run.files.directory, signal: stopOrAbandon };
  const first = system.finalCheck === undefined ? null : await runFirstCheck(system.finalCheck, checked);

  observe({ kind: 'phase', phase: 'workload' });
  const steps = script === undefined ? null : await script.perform({ ...stage.forPlay, signal: stopOrAbandon });
  const perform = (): Promise<readonly number[]> =>
    whileWatching(
      [roles, guard, load, ...(samples === null ? [] : [samples])],
      { clock: cluster.clock, signal: abandon, everyMs: 1000 * slowness(plan) },
      () =>
        runWorkload(stage, {
          firstProcess: script?.operations ?? 0,
          readyTimeoutMs: timeoutsOf(execution).readyMs,
          isDecided,
          interferences: execution.interferences,
          ended: violations?.seen ?? lostWrite?.signal,
          onLostWrite,
          onLostNode: () => void (hasLostNode = true),
          signal: stopOrAbandon,
        }),
    );
  const processes = await (profile.receipts === undefined
    ? perform()
    : withNodeLog(cluster, perform, { system, signal: abandon }));
  abandon.throwIfAborted();
  const endedEarlyMs = violations?.finish() ?? lostWriteMs;
  const hasEndedEarly = endedEarlyMs !== null;

  observe({ kind: 'phase', phase: 'heal' });
  const ifDecided = lostWriteMs === null ? timeouts.convicted : timeouts.broken;
  const { readyMs, finalReadsMs, digestsMs } = isDecided() ? ifDecided : timeoutsOf(execution);
  // Only this wait can show that a role without clients is stuck, so a lost node does not shorten it.
  const judgesReady = profile.promisesRecovery && plan.roles.some(({ hasReady }) => hasReady === true);
  const excusedMs = Math.ceil(((stage.outages?.excusedUntilNs ?? 0) - cluster.clock.nowNs()) / 1e6);
  const patienceMs = stop.aborted || isDecided() ? readyMs : Math.max(readyMs, excusedMs);
  const { notReady, ...unready } = await waitUntilReady(
    cluster,
    hasLostNode && !judgesReady ? timeouts.convicted.readyMs : patienceMs,
    abandon,
  );

  observe({ kind: 'phase', phase: 'final reads' });
  const { processes: idle, isCutShort } = isDecided()
    ? { processes, isCutShort: false }
    : await tryFinalWrites(stage, { processes, stop, signal: abandon });
  const isStuck = plan.endsAtOutage === true && (stage.outages?.withoutWrites ?? null) !== null;
  // An interrupted run waits too, because its final reads could otherwise convict a correct system.
  if (agreeMs !== undefined && !isStuck) await cluster.clock.sleep(agreeMs, abandon);
  // They come first, because other reads may repair a replica.
  const localAnswers =
    used !== null &&
    agreeMs !== undefined &&
    notReady === null &&
    !isCutShort &&
    !isStuck &&
    (!stop.aborted || used.all.length <= fewKeysMax)
      ? await readLocally(cluster, { used, agreeMs, isSampled: plan.readsEveryKey !== true, signal: abandon })
      : null;
  load.look();
  const hasDeadNode = notReady !== null || cluster.unexpectedExits().length > 0 || stage.outages?.hasAny === true;
  const final = await readAllKeys(stage, {
    processes: idle,
    timeLimitMs: isStuck ? 0 : finalReadsMs,
    backsOff: hasLostNode || violations !== null || (plan.sparesDeadNodes === true && hasDeadNode),
    skipped: hasEndedEarly && notReady !== null ? cluster.unexpectedExits().map(({ node }) => node) : [],
    stop,
    signal: abandon,
  });
  load.look();
  const reach =
    plan.judgesReach === true && isStack(plan)
      ? roleReach(plan.roles, ops, cluster.calls?.(cluster.clock.nowNs() / 1e6))
      : null;
  const finalCheck =
    system.finalCheck &&
    (await runFinalCheck(system.finalCheck, { ...checked, workload, ops, first, isReady: notReady === null }));
  const hasExit = cluster.unexpectedExits().some((exit) => exit.isStuck !== true);
  if (!hasExit && (notReady !== null || stage.outages?.hasAny === true)) execution.onStuck?.();
  const judgesLoops = plan.judgesReach === true && profile.promisesRecovery;
  // Only the wait shows whether a node that restarts ever comes back.
  const mayComeBack = judgesLoops && roleOfNode(plan, unready.unreadyNode ?? '')?.restarts === true;
  const mayWait =
    (notReady === null || mayComeBack) && !hasEndedEarly && !isDecided() && stage.outages?.hasAny !== true;
  const { isVirtual } = traitsOf(plan.environment);
  const activity =
    plan.watchesRoles === true
      ? await watchRoles(cluster, { roles: plan.roles, ops, isVirtual, mayWait, judgesLoops, signal: stopOrAbandon })
      : null;
  const waitMs = reports === null ? digestsMs : Math.min(digestsMs, laggingMsMax);
  const digests = system.digest === undefined ? null : await waitForDigests(cluster, isStuck ? 0 : waitMs, abandon);
  await watch.look();
  if (reports !== null && notReady === null && !hasEndedEarly && !isStuck)
    await waitForAnswers(cluster, reports, { timeoutMs: digestsMs - waitMs, signal: abandon });
  guard.look();

  observe({ kind: 'phase', phase: 'collect' });
  const collected = relativeTo(run.files.directory, await cluster.collect(abandon));
  const deviations = cluster.deviations?.() ?? [];
  const restarts = cluster.restarts?.() ?? [];
  const stopNotes = cluster.stopNotes?.() ?? [];
  const offDisk = cluster.offDisk?.() ?? [];
  const hidden = distinctHider(valueSecrets(secrets));
  const records = {
    ...reports?.records,
    ...(used && localAnswers && { localReads: localAnswers.map((answers) => localReadOf(answers, used, hidden)) }),
    ...assertionRecords(cluster.assertions?.()),
  };
  return {
    version: 1,
    isInterrupted: stop.aborted,
    ...(stop.aborted && !isCutShort && { hasCheckedRecovery: true }),
    ...(hasEndedEarly && { endedEarlyMs }),
    steps,
    final,
    ...(finalCheck !== undefined && {
      finalCheck: hiddenFinalCheck(finalCheck, { ops, nodes: loggedNodes(plan) }, secrets),
    }),
    notReady,
    ...unready,
    digests: reports === null ? digests : null,
    ...(Object.keys(records).length > 0 && { records }),
    alarms: watch.alarms(),
    leaders: watch.leaders.all,
    unexpectedExits: cluster.unexpectedExits(),
    ...(stage.receipts !== null && { receipts: stage.receipts.all }),
    ...(deviations.length > 0 && { mishaps: deviations }),
    ...(restarts.length > 0 && { restarts }),
    ...(stopNotes.length > 0 && { stopNotes }),
    ...(activity !== null && { activity }),
    ...(reach !== null && { reach }),
    ...(offDisk.length > 0 && { offDisk }),
    ...(cluster.hosts !== undefined && { hosts: cluster.hosts }),
    recorderLagP99Ms: stage.recorder.lagP99Ms(),
    hostClockMovedMs: guard.movedMs,
    ...(!traitsOf(plan.environment).isVirtual && { hostLoad: load.perProcessor }),
    collected,
  };
}

export function startCluster(
  run: StoredRun,
  execution: RunExecution,
  signal: AbortSignal,
  firstStartFaults?: FirstStart['faults'],
): Promise<Cluster> {
  const { plan, environment, system, profile } = execution;
  const { seed, clock: clockMode, linkDelayMs, linkDelaysMs } = plan;
  const needs = plannedNeeds(plan.schedule);
  const place = {
    runId: run.id,
    directory: run.files.directory,
    seed,
    faults: faultsOfPlan(plan),
    clockMode,
    firstStartFaults,
    intervalMs: plan.when === undefined ? undefined : plan.nemesisIntervalMs,
    linkDelayMs,
    ...(linkDelaysMs !== undefined && { linkDelaysMs }),
    steered: profile.script !== undefined,
    hasOwnDisks: needs.has('disks'),
    hasScenes: playsScenes(plan.schedule),
    hasBadLinks: needs.has('bad-links'),
  };
  return environment.start(system, place, signal);
}

export function timeoutsOf(execution: RunExecution): Readonly<Record<keyof typeof timeouts.whole, number>> {
  if (execution.stop.aborted) return timeouts.interrupted;
  if (execution.profile.script !== undefined) return timeouts.steered;
  // A system that is slow to start may be equally slow to recover, unless it promises otherwise.
  const startMs = execution.profile.promisesRecovery ? 0 : (execution.system.readyTimeoutMs ?? 0);
  return { ...timeouts.whole, readyMs: Math.max(timeouts.whole.readyMs, startMs) };
}
