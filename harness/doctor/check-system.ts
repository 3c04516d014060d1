import type { HistoryVerdict, Op } from '#checker';
import { cutSecrets, errorMessage, hiddenSecrets, seededRng, together } from '#foundation';
import { hiddenFinalCheck, judgeFinalCheck, judgeHistory, nodeFailures, type RunWorkload } from '#harness/judge';
import type { PlannedTest } from '#harness/plan';
import { Clients, interpret, runFinalCheck, runFirstCheck, WarmUp } from '#harness/run';
import { valueSecrets } from '#harness/stored';
import type { Cluster, Environment, Generator, Recorder } from '#interfaces';
import { clientNodes, exposedNodes, FaultActions } from '#nemesis';
import { checkByCommand, stagger, until } from '#workloads';
import { type CheckFinding, cutFinding, isProblem, operationFindings, restartFindings } from './check-findings.ts';
import { cutRequest } from './cut-request.ts';
import type { TimeTrial } from './time-trial.ts';

export type SystemCheck = Readonly<{
  test: PlannedTest;
  workload: RunWorkload;
  environment: Environment;
  directory: string;
  runId: string;
  times: TimeTrial;
  tell(finding: CheckFinding): void;
}>;

/** The workload runs for `min`. It continues up to `max` if there are too few operations, for example because clients start slowly. */
const workloadMs = { min: 3_000, max: 20_000 } as const;
const opsWanted = 80;
const readsMs = 15_000;
const readsPerSecond = 50;
const judgeMs = 30_000;

/** Starts a system and tries each feature that a run needs once. Reports each finding immediately. @throws UsageError, NodeLost */
export async function checkSystem(check: SystemCheck, signal: AbortSignal): Promise<void> {
  const { test, environment, directory, runId } = check;
  await using cluster = await environment.start(test.system, { runId, directory, seed: test.plan.seed }, signal);
  const { lost = new AbortController().signal } = cluster;
  const { secrets } = test.system;
  // The operations are judged with their true values, which a finding may quote.
  const quoted = cutSecrets(valueSecrets(secrets));
  const tell: SystemCheck['tell'] = (finding) =>
    void (lost.aborted || check.tell({ ...finding, text: hiddenSecrets(finding.text, quoted) }));
  const either = AbortSignal.any([signal, lost]);
  try {
    await checkCluster({ ...check, tell }, cluster, either);
    for (const failure of await nodeFailures(cluster, { profile: test.profile, directory, secrets }, either))
      tell({ kind: 'violation', text: `${failure} (while one node at a time was killed or cut off)` });
    restartFindings(cluster.restarts?.()).forEach(tell);
  } finally {
    lost.throwIfAborted();
  }
}

async function checkCluster(check: SystemCheck, cluster: Cluster, signal: AbortSignal): Promise<void> {
  const { test, workload, tell } = check;
  const { plan, system, profile } = test;
  tell({ kind: 'ok', text: `start: ready after ${seconds(cluster.clock.nowNs())} (${plan.nodes.join(', ')})` });
  // The ordinary run has already sabotaged the check.
  const checked = { plan: { ...plan, sabotagesCheck: false }, cluster, directory: check.directory, signal };
  const first = system.finalCheck === undefined ? null : await runFirstCheck(system.finalCheck, checked);
  const ops: Op[] = [];
  const warmUp = new WarmUp({ ...plan, concurrency: clientCount(check) }, workload, profile, system.requests);
  const record: Recorder['record'] = (op) => {
    const stamped = { ...op, index: ops.length, timeNs: cluster.clock.nowNs() };
    ops.push(stamped);
    warmUp.take(stamped);
    return stamped;
  };
  const perform = performer(check, cluster, record);
  const load = stagger(Number(plan.ratePerSecond), resumable(workload.generator(plan)));
  let isWarm = false;
  // Each operation has two entries.
  const timeLimitMs = (): number => (isWarm && ops.length >= 2 * opsWanted ? workloadMs.min : workloadMs.max);
  await together(signal, [
    (either) => perform(load, timeLimitMs, either),
    async (either) => {
      await warmUp.wait(cluster, either);
      isWarm = true;
    },
  ]);
  const ofOperations = operationFindings(ops);
  ofOperations.forEach(tell);

  if (!(await killEach(check, { cluster, recorder: { record } }, signal))) return;
  const countBefore = ops.length;
  const keys = [...new Set(ops.flatMap((op) => workload.keysOf(op)))];
  for (const batch of workload.finalReads(keys, clientNodes(plan)))
    await perform(stagger(readsPerSecond, batch), () => readsMs, signal);
  if (workload.ending !== undefined) {
    const context = { nowNs: cluster.clock.nowNs(), free: [], rng: seededRng(plan.seed) };
    const ending = ops.reduce((generator, op) => generator.update(op, context), workload.ending);
    await perform(stagger(readsPerSecond, ending), () => readsMs, signal);
  }
  const reads = ops.slice(countBefore);
  const silent = plan.nodes.filter((node) => {
    const ofNode = reads.filter((op) => op.node === node);
    return ofNode.length > 0 && !ofNode.some(({ type }) => type === 'ok');
  });
  if (silent.length > 0) {
    const error = reads.findLast((op) => op.error !== undefined)?.error ?? 'no response';
    const text = `reads: none succeeded through ${silent.join(', ')} within ${readsMs / 1000} s after the kills. The last error was: ${error}`;
    tell({ kind: 'problem', text });
  }
  const verdict = await judgeHistory(ops, workload, { timeLimitMs: judgeMs, signal, explain: true });
  const refusal = refusalIn(verdict);
  if (refusal !== null) tell({ kind: 'problem', text: `responses: ${refusal}` });
  else if (verdict.kind === 'invalid') {
    const text = `responses: they contradict each other, although the nodes were only killed one at a time. The system loses data or returns stale data, or the definition misreads the responses: ${verdict.evidence.slice(0, 3).join(' ')}`;
    tell({ kind: 'problem', text });
  } else if (verdict.model !== checkByCommand) {
    const count = ops.filter(({ type }) => type === 'invoke').length;
    tell({ kind: 'ok', text: `responses: ${count} operations are consistent, even after the kills` });
  }
  if (system.finalCheck !== undefined) {
    const seen = await runFinalCheck(system.finalCheck, { ...checked, workload, ops, first, isReady: true });
    const run = { ops, nodes: plan.nodes };
    for (const { checker, verdict: own } of judgeFinalCheck(hiddenFinalCheck(seen, run, system.secrets), run)) {
      const kind = ({ valid: 'ok', invalid: 'violation', unknown: 'problem' } as const)[own.kind];
      tell({ kind, text: `${checker}, after the kills: ${(own.kind === 'unknown' ? own.reasons : own.evidence)[0]}` });
    }
  }
  const cut = cutFinding(await cutRequest({ system, cluster, workloads: workload.parts }, clientNodes(plan)));
  if (cut !== null) tell(cut);
  if (silent.length > 0 || ofOperations.some(isProblem)) return;
  // The clock is always ahead of the time that has passed, so only `isOver` ends the work.
  const work = (isOver: () => boolean, either: AbortSignal): Promise<void> =>
    perform(load, () => (isOver() ? 0 : cluster.clock.nowNs() / 1e6), either, { isTimed: true });
  await check.times.onCluster({ cluster, ops, recorder: { record }, work }, signal);
}

/** Goes on where its last use has ended, so that no unique value is sent twice. */
function resumable(source: Generator): Generator {
  let rest = source;
  const generator: Generator = {
    next(context) {
      const next = rest.next(context);
      if (next.kind !== 'done') rest = next.generator;
      return next.kind === 'done' ? next : { ...next, generator };
    },
    update(event, context) {
      rest = rest.update(event, context);
      return generator;
    },
  };
  return generator;
}

/** Kills and restarts each node in sequence. Returns false if one does not start again. */
async function killEach(
  { test: { plan }, tell }: SystemCheck,
  { cluster, recorder }: Readonly<{ cluster: Cluster; recorder: Recorder }>,
  signal: AbortSignal,
): Promise<boolean> {
  const { clock } = cluster;
  const actions = new FaultActions({ cluster, recorder, signal });
  const victims = exposedNodes(plan, { kind: 'kill' });
  const spared = plan.nodes.filter((node) => !victims.includes(node));
  if (spared.length > 0) tell({ kind: 'skipped', text: `kill: "faults" spares ${spared.join(', ')}` });
  if (victims.length === 0) return true;
  let longestNs = 0;
  for (const node of victims) {
    const startNs = clock.nowNs();
    const fault = await actions.add('check', { kind: 'kill', nodes: [node] });
    try {
      await fault.heal(signal);
    } catch (error) {
      signal.throwIfAborted();
      const why = errorMessage(error);
      const text = `kill: ${node} did not restart. The command must also work with the files from the previous start. ${why}`;
      tell({ kind: 'problem', text });
      return false;
    }
    longestNs = Math.max(longestNs, clock.nowNs() - startNs);
  }
  tell({
    kind: 'ok',
    text: `kill: the nodes were killed one at a time, and each was ready again within ${seconds(longestNs)}`,
  });
  return true;
}

/**
 * Performs operations for a limited time, and records them. `isTimed`: there are twice as many clients from then on, and the new ones give
 * up early. Otherwise a failover would seem to last until the first timeout.
 */
function performer(check: SystemCheck, cluster: Cluster, record: Recorder['record']) {
  const { plan } = check.test;
  const { clock } = cluster;
  let processes: readonly number[] = Array.from({ length: clientCount(check) }, (_, index) => index);
  let round = 0;
  const count = clientCount(check);
  return async (
    generator: Generator,
    timeLimitMs: () => number,
    signal: AbortSignal,
    { isTimed = false } = {},
  ): Promise<void> => {
    if (isTimed && count === clientNodes(plan).length) {
      const first = 2 * count * (1 + Math.floor(Math.max(...processes) / (2 * count)));
      processes = Array.from({ length: 2 * count }, (_, index) => first + index);
    }
    const isImpatient = (process: number): boolean => isTimed && process % processes.length >= clientNodes(plan).length;
    round += 1;
    const rng = seededRng(plan.seed).fork(`check ${round}`);
    const { opTimeoutMs } = plan;
    const startNs = clock.nowNs();
    await using clients = new Clients({
      runId: `check-${round}`,
      cluster,
      rng,
      resendFraction: 0,
      opTimeoutMs,
      isImpatient,
    });
    processes = await interpret({
      generator: until(() => startNs + timeLimitMs() * 1e6, generator),
      clients,
      recorder: { record },
      clock,
      rng,
      processes,
      signal,
    });
  };
}

/** One client for each node. Several workloads divide the clients of the plan among themselves, and so do publishers and subscribers. */
function clientCount({ test: { plan }, workload }: SystemCheck): number {
  return workload.parts.length === 1 && workload.ending === undefined ? clientNodes(plan).length : plan.concurrency;
}

function seconds(ns: number): string {
  return `${(ns / 1e9).toFixed(1)} s`;
}

/** Why the model has refused the history of a verdict; null: it has not. */
function refusalIn(verdict: HistoryVerdict): string | null {
  return verdict.kind === 'unknown' && verdict.code === 'refused' ? (verdict.reasons[0] ?? null) : null;
}
