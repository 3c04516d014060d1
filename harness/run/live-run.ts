import type { Op } from '#checker';
import { distinctHider } from '#foundation';
import { nemesisEvent, type RunWorkload } from '#harness/judge';
import { type StoredRun, valueSecrets } from '#harness/stored';
import type { Cluster } from '#interfaces';
import { catchUpMs, givesOldData, namedRoles, spellOf, timesOf } from '#nemesis';
import { IdleReplicas } from './clients/idle-replicas.ts';
import type { NodeReports } from './clients/node-reports.ts';
import { RunStage } from './clients/run-stage.ts';
import { UsedKeys } from './clients/used-keys.ts';
import type { FirstStart } from './first-start.ts';
import { isConvicted } from './is-convicted.ts';
import type { RunExecution, RunObserver } from './run-execution.ts';
import type { CheckedCluster } from './run-final-check.ts';
import { DigestSamples } from './watchers/digest-samples.ts';
import { HostClockGuard } from './watchers/host-clock-guard.ts';
import { HostLoad } from './watchers/host-load.ts';
import { ViolationWatch } from './watchers/violation-watch.ts';
import { ClusterWatch } from './watchers/watch-cluster.ts';

export type StartedRun = Readonly<{
  run: StoredRun;
  cluster: Cluster;
  workload: RunWorkload;
  reports: NodeReports | null;
  firstStart: FirstStart;
}>;

/** What the phases share: the stage with its clients and recorder, and all that follows the run while it lasts. Null: the run has no use for it. */
export class LiveRun implements AsyncDisposable {
  readonly execution: RunExecution;
  readonly cluster: Cluster;
  readonly stage: RunStage;
  /** The run as the check of `eventually` gets it. Its signal aborts when the run is stopped or abandoned. */
  readonly checked: CheckedCluster;
  /** The history so far. It stays empty unless the system has `eventually` or named roles. */
  readonly ops: Op[] = [];
  /** The lines of the final audit of the faults. */
  readonly audits: Op[] = [];
  readonly reports: NodeReports | null;
  readonly samples: DigestSamples | null;
  readonly usedKeys: UsedKeys | null;
  readonly idleReplicas: IdleReplicas | null;
  readonly violations: ViolationWatch | null;
  readonly watch: ClusterWatch;
  readonly hostClock: HostClockGuard;
  readonly hostLoad: HostLoad = new HostLoad();
  /** When a client has seen that a fault lost a write on purpose; null: none has. */
  lostWriteMs: number | null = null;

  constructor({ run, cluster, workload, reports, firstStart }: StartedRun, execution: RunExecution) {
    const { plan, system, profile, stop, abandon } = execution;
    this.execution = execution;
    this.cluster = cluster;
    const signal = AbortSignal.any([stop, abandon]);
    this.checked = { plan, cluster, directory: run.files.directory, signal };
    this.reports = reports;
    if (reports !== null) reports.nowMs = () => cluster.clock.nowNs() / 1e6;
    this.samples = reports === null || system.digest === undefined ? null : new DigestSamples(cluster);
    this.usedKeys = profile.oracles?.hasLocalReads === true ? new UsedKeys(workload) : null;
    this.idleReplicas = this.#idleReplicasOf(workload);
    // Scenes are checked one by one anyway, and say themselves when they end.
    const mayEndEarly =
      plan.endsAtViolation === true && plan.schedule.kind !== 'scenes' && !givesOldData(plan.schedule);
    this.violations = mayEndEarly
      ? new ViolationWatch({ plan, profile, files: run.files, cluster, workload, reports })
      : null;
    const { quorums, secrets, requests } = system;
    this.stage = new RunStage({
      run,
      plan: system.lacksCreate?.() === true ? { ...plan, register: { ...plan.register, expectsNull: false } } : plan,
      profile,
      workload,
      cluster,
      quorums,
      secrets,
      requests,
      observe: this.#observer(),
    });
    for (const op of firstStart.ops) this.stage.recorder.record(op, op.timeNs);
    this.watch = new ClusterWatch(cluster, execution.observe);
    this.hostClock = new HostClockGuard(cluster.clock);
  }

  /** Whether the run is `invalid` whatever follows, and may therefore hurry to its end. */
  isDecided(): boolean {
    if (this.lostWriteMs !== null) return true;
    const mayHurry = this.execution.plan.schedule.kind === 'dense' || this.violations?.seen.aborted === true;
    return mayHurry && this.reports !== null && isConvicted(this.cluster, this.reports);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    using _violations = this.violations;
    await this.stage[Symbol.asyncDispose]();
  }

  #idleReplicasOf(workload: RunWorkload): IdleReplicas | null {
    const { cluster } = this;
    const { plan, system, profile } = this.execution;
    const { agreeMs, oracles } = profile;
    if (agreeMs === undefined || !plan.schedule.steps.some((step) => spellOf(step.plan)?.variant === 'agree'))
      return null;
    const times = timesOf(profile);
    const excusedMs = (): number => ((this.stage.outages?.excusedUntilNs ?? 0) - cluster.clock.nowNs()) / 1e6;
    return new IdleReplicas({
      cluster,
      workload,
      probe: oracles?.hasLocalReads === true ? 'localRead' : system.digest === undefined ? null : 'digest',
      agreeMs,
      startMs: times.startMs,
      recoveryMs: () => Math.ceil(Math.max(catchUpMs(times, { mayBeStarting: false }), excusedMs())),
      hidden: distinctHider(valueSecrets(system.secrets)),
    });
  }

  #observer(): RunObserver {
    const { plan, system, observe, onStuck } = this.execution;
    const keepsOps = system.finalCheck !== undefined || namedRoles(plan).length > 0;
    return (event) => {
      if (event.kind === 'op') {
        if (keepsOps) this.ops.push(event.op);
        for (const taker of [this.reports, this.samples, this.usedKeys, this.idleReplicas, this.violations])
          taker?.take(event.op);
        const phase = nemesisEvent(event.op)?.phase;
        if (phase === 'audit') this.audits.push(event.op);
        if (phase === 'stop') onStuck?.();
      }
      observe(event);
    };
  }
}
