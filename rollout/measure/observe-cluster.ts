import { join } from 'node:path';
import type { ClaimFacts } from '#definitions';
import { OperatingError, SystemClock } from '#foundation';
import { nodeFailures, workloadOfRun } from '#harness/judge';
import { type PlannedTest, type RunPlan, traitsOf } from '#harness/plan';
import { FileRecorder, SteadyLoad } from '#harness/run';
import { type StoredRun, storeJson } from '#harness/stored';
import type { BuiltImages, Cluster, Environment, System } from '#interfaces';
import { type AddFault, FaultActions, longOutage } from '#nemesis';
import { parseQuorumSystem } from '#quorums';
import { givenUpQuorum } from './given-up-quorum.ts';
import { type CrashTrial, observeCrashes } from './observe-crashes.ts';
import { observeFast } from './observe-fast.ts';
import { type LatencyObservation, observeLatency } from './observe-latency.ts';
import { type ObservedRow, observeClassic, observeLeaderChange } from './observe-paths.ts';
import { observeBothPhases } from './observe-phases.ts';
import { ObservedCluster } from './observed-cluster.ts';

/** What one cluster of a measurement has to show. Plain data, because a simulated controller reads it from the plan. `isBrief`: no long outage is watched (default: false). */
export type Observation = Readonly<{ quorums: object; isBrief?: boolean }> &
  (
    | Readonly<{ path: 'fast'; predicted: ObservedRow['predicted'] }>
    | Readonly<{ path: 'classic' | 'leaderChange' | 'bothPhases' }>
    | CrashTrial
    | LatencyObservation
  );

/** What the nodes show of themselves. */
export type NodeTraits = Readonly<Record<'hasLeader' | 'logsVotes', boolean>>;

/** `quietMs`: the time between the start and the first request (default: 0). */
export type ObservationPlan = RunPlan & Readonly<{ observation: Observation; traits: NodeTraits; quietMs?: number }>;

export type ClusterObservation = PlannedTest &
  Readonly<{ environment: Environment; built?: BuiltImages | undefined; stop: AbortSignal }>;

const opsPerKey = 40;
/** In a crash trial, each living node gets this many operations a second. */
const trialRatePerSecond = 10;

/** The file of a run with the rows of its observation. */
export function rowsFile({ files }: StoredRun): string {
  return join(files.directory, 'availability.json');
}

/** Starts the cluster of a run, makes the observation of its plan, and writes the rows to `rowsFile`. */
export async function observeCluster(run: StoredRun, execution: ClusterObservation): Promise<void> {
  const { plan, system, profile, environment, built, stop: signal } = execution;
  const { observation, traits, quietMs = 0 } = plan as ObservationPlan;
  const { hasLeader, logsVotes } = traits;
  const { directory } = run.files;
  const quorums = parseQuorumSystem(observation.quorums);
  const workload = await workloadOfRun(plan, profile);
  let observed: ObservedCluster | undefined;
  const observe = async (cluster: Cluster): Promise<readonly ObservedRow[]> => {
    // A proposer that runs phase 1 once for each key has to meet new keys.
    const loaded = hasLeader ? plan : { ...plan, register: { ...plan.register, opsPerKey } };
    await using load = new SteadyLoad(
      loaded,
      workload,
      cluster,
      'crashes' in observation || observation.path === 'latency' ? trialRatePerSecond : undefined,
    );
    const { nodes, roles, clock } = cluster;
    // Its history has only the faults, so the lag of the recorder does not matter.
    using recorder = new FileRecorder(run.files.history, clock, () => undefined, true, system.secrets);
    const addFault: AddFault = (fault) => new FaultActions({ cluster, recorder, signal }).add('measure', fault);
    const seen = { status: cluster.status.bind(cluster), unexpectedExits: () => cluster.unexpectedExits() };
    observed = new ObservedCluster({ nodes, roles, clock, addFault, ...seen }, load, signal, hasLeader);
    if (observation.isBrief !== true)
      observed.watchMs = traitsOf(plan.environment).isVirtual ? longOutage.simulated.watchMs : 0;
    if ('crashes' in observation) return await observeCrashes(quorums, observed, observation);
    if (observation.path === 'latency')
      return await observeLatency(observation, { observed, cluster, load, addFault, signal });
    if (observation.path === 'fast')
      return await observeFast({
        system: quorums,
        predicted: observation.predicted,
        hasClaims: logsVotes,
        profile,
        observed,
        cluster,
        load,
        signal,
      });
    if (observation.path === 'leaderChange') return await observeLeaderChange(quorums, observed);
    // Claims show a window without the long wait for its end, and so does the test of both phases.
    const rows = await (observation.path === 'classic'
      ? observeClassic(quorums, observed, hasLeader && !logsVotes)
      : observeBothPhases(quorums, observed));
    if (!logsVotes) return rows;
    const { facts } = await profile.audit(await cluster.collect(signal), { ops: [], digests: null, alarms: [] });
    const { ballots = 0, preparations = 0 } = (facts['claims'] as ClaimFacts | undefined) ?? {};
    return rows.map((row, place) => (place === 0 ? { ...row, prepared: { ballots, preparations } } : row));
  };
  const failedRows = (error: unknown): readonly ObservedRow[] => {
    if (signal.aborted) return [unmeasured('interrupted')];
    if (!(error instanceof OperatingError)) throw error;
    return [{ ...unmeasured(error.message), ...((observed?.killed ?? []).length === 0 && { hasFailedEarly: true }) }];
  };
  let rows: readonly ObservedRow[];
  try {
    await using cluster = await environment.start(
      withQuietStart(system, quietMs),
      {
        runId: run.id,
        directory,
        seed: plan.seed,
        built,
        ...(plan.linkDelaysMs && { linkDelaysMs: plan.linkDelaysMs }),
      },
      signal,
    );
    rows = await observe(cluster).catch(failedRows);
    const failures = signal.aborted ? [] : await nodeFailures(cluster, { profile, directory }, signal);
    const givenUp = rows.flatMap((row) => givenUpQuorum(row, quorums, { hasLeader, path: observation.path }) ?? []);
    rows = [...[...givenUp, ...failures].slice(0, 1).map(violated), ...rows];
  } catch (error) {
    rows = failedRows(error);
  }
  storeJson(rowsFile(run), rows);
}

/** The probe for readiness may be a request too, so it has to wait like the clients. */
function withQuietStart(system: System, quietMs: number): System {
  if (quietMs === 0) return system;
  let sinceStart: SystemClock | undefined;
  return {
    ...system,
    ...(system.readyTimeoutMs !== undefined && { readyTimeoutMs: system.readyTimeoutMs + quietMs }),
    isReady: async (...asked) => {
      sinceStart ??= new SystemClock();
      return sinceStart.nowNs() >= quietMs * 1e6 && system.isReady(...asked);
    },
  };
}

export function unmeasured(why: string): ObservedRow {
  return { killed: null, predicted: 'progress', measured: why, agrees: null };
}

function violated(sentence: string): ObservedRow {
  return { killed: null, predicted: 'progress', measured: sentence, agrees: false, isViolation: true };
}
