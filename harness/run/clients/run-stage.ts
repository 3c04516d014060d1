import type { Op } from '#checker';
import { type Secrets, seededRng } from '#foundation';
import { NodeListeners } from '#harness/cluster';
import type { RunWorkload } from '#harness/judge';
import { isJudged, Outages, readsBack } from '#harness/judge';
import { type RunPlan, traitsOf } from '#harness/plan';
import type { StoredRun } from '#harness/stored';
import type { Cluster, Generator, PlayStage, QuorumFamily, Rng, ShownRequests, SystemProfile } from '#interfaces';
import { hasOwnKeys } from '#nemesis';
import { keysWritten, needsFinalRead } from '#workloads';
import type { RunObserver } from '../run-execution.ts';
import { clientOfProcess } from './client-of-process.ts';
import { Clients } from './clients.ts';
import { FailoverWatch } from './failover-watch.ts';
import { isImpatient } from './is-impatient.ts';
import { QuietSpells } from './quiet-spells.ts';
import { ReadBack } from './read-back.ts';
import { Receipts } from './receipts.ts';
import { FileRecorder, type OpObserver } from './recorder.ts';
import { Reliance } from './reliance.ts';
import { WarmUp } from './warm-up.ts';

export type RunStageOptions = Readonly<{
  run: StoredRun;
  plan: RunPlan;
  profile: SystemProfile;
  workload: RunWorkload;
  cluster: Cluster;
  quorums: QuorumFamily;
  observe: RunObserver;
  secrets?: Secrets | undefined;
  requests?: ShownRequests | undefined;
}>;

/** The resources shared by the phases of a run: the cluster, its clients and the history recorder. Does not own the cluster. */
export class RunStage implements AsyncDisposable {
  readonly plan: RunPlan;
  readonly cluster: Cluster;
  readonly quorums: QuorumFamily;
  readonly workload: RunWorkload;
  readonly rng: Rng;
  readonly recorder: FileRecorder;
  readonly clients: Clients;
  /** Null: the plan has none, or only a fixed time. */
  readonly warmUp: WarmUp | null;
  /** Null: the nodes keep their own record of their clients. */
  readonly receipts: Receipts | null;
  /** Null: the plan lists its operations, or plays a scenario, or the system keeps no state. */
  readonly readBack: ReadBack | null;
  readonly spells: QuietSpells;
  readonly outages: Outages | null;
  readonly reliance: Reliance | null;
  /** Null: the run has no writes whose failure shows an outage. */
  readonly failover: FailoverWatch | null;
  /** Reads of registers have to be right at once. Other checks may need a write that still has to spread. */
  readonly hasOnlyRegisters: boolean;
  /** The writes that nodes acknowledge. */
  readonly writes: NodeListeners = new NodeListeners();
  readonly #keys = new Set<string>();
  #ending: Generator | undefined;

  constructor({ run, plan, profile, workload, cluster, quorums, observe, secrets, requests }: RunStageOptions) {
    this.plan = plan;
    this.cluster = cluster;
    this.quorums = quorums;
    this.workload = workload;
    this.hasOnlyRegisters = workload.parts.every(
      ({ check }) => typeof check !== 'function' && check.model === 'register',
    );
    this.rng = seededRng(plan.seed);
    this.warmUp =
      plan.warmUpMs === undefined || plan.operations !== undefined
        ? null
        : new WarmUp(plan, workload, profile, requests);
    this.receipts = profile.receipts === undefined ? null : new Receipts();
    const homeOf = (process: number): string => this.clients.home({ process });
    this.readBack = readsBack(plan, profile) ? new ReadBack(plan, workload, { homeOf, rng: this.rng }) : null;
    this.spells = new QuietSpells(workload);
    this.outages = this.readBack === null ? null : new Outages(plan, workload, profile);
    const hasWrites = this.readBack !== null && plan.ratePerSecond !== 0 && workload.parts.some(isJudged);
    this.failover = hasWrites ? new FailoverWatch(this, profile) : null;
    this.#ending = workload.ending;
    const readsAllKeys = !hasOwnKeys(plan.schedule);
    const take: OpObserver = (op) => {
      if (readsAllKeys || needsFinalRead(op)) for (const key of this.workload.keysOf(op)) this.#keys.add(key);
      this.#ending = this.#ending?.update(op, { nowNs: op.timeNs, free: [], rng: this.rng });
      this.warmUp?.take(op);
      this.readBack?.take(op);
      this.spells.take(op);
      this.outages?.take(op);
      this.reliance?.take(op);
      this.failover?.take(op);
      if (plan.schedule.kind === 'dense') this.#tellWrite(op);
      observe({ kind: 'op', op });
    };
    this.recorder = new FileRecorder(
      run.files.history,
      cluster.clock,
      take,
      traitsOf(plan.environment).isVirtual,
      secrets,
    );
    const { resendFraction, opTimeoutMs, valueBytes } = plan;
    // Client names are part of commands, and a simulated run must repeat byte for byte. Real nodes get a two-byte letter,
    // in case they confuse bytes with characters.
    const runId = traitsOf(plan.environment).isVirtual ? `sim-${plan.seed}` : `${run.id}é`;
    this.clients = new Clients({
      runId,
      cluster,
      // A lock or a stream belongs to the session at one node.
      everyNode: workload.parts.every(({ hasIndependentOps }) => hasIndependentOps) ? plan.everyNode : undefined,
      rng: this.rng.fork('resends'),
      resendFraction,
      opTimeoutMs,
      isImpatient: (process) => isImpatient(process, plan),
      ...(plan.schedule.kind === 'dense' && { impatientMs: plan.nemesisIntervalMs }),
      findsOtherNodes: plan.ratePerSecond === 'max',
      ...(valueBytes !== undefined && { valueBytes }),
      ...(plan.pipeline !== undefined && { clientOf: (process) => clientOfProcess(process, plan) }),
    });
    this.reliance = Reliance.of(this, profile);
  }

  /** The keys for the final reads: all that operations have used so far, but only some of the scenes. */
  get keys(): ReadonlySet<string> {
    return this.#keys;
  }

  /** The ending of the workload, after the history so far. */
  get ending(): Generator | undefined {
    return this.#ending;
  }

  get forPlay(): Omit<PlayStage, 'signal'> {
    return { cluster: this.cluster, recorder: this.recorder, opTimeoutMs: this.plan.opTimeoutMs };
  }

  #tellWrite(op: Op): void {
    const { type, process, node = '', answeredBy = node } = op;
    if (type !== 'ok' || process === 'nemesis') return;
    const part = this.workload.partOf(process);
    if (part.onlyReads !== true && keysWritten(part, op).length === 0) return;
    this.writes.emit({ kind: 'write', node: this.plan.nodes.includes(answeredBy) ? answeredBy : node });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.clients[Symbol.asyncDispose]();
    this.recorder[Symbol.dispose]();
  }
}
