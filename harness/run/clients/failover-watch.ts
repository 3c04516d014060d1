import type { Op } from '#checker';
import { isJudged, nemesisEvent, partsOfWindow, type RunWorkload } from '#harness/judge';
import type { RunPlan } from '#harness/plan';
import type { Cluster, QuorumFamily, SystemProfile, WindowFault } from '#interfaces';
import { atStakeMs, catchUpMs, clientNodes, quorumLeftBy, strikesAtOnce, timesOf, unansweredMs } from '#nemesis';
import { keysWritten } from '#workloads';

type Stage = Readonly<{
  plan: Pick<RunPlan, 'nodes' | 'roles' | 'concurrency' | 'opTimeoutMs'>;
  cluster: Pick<Cluster, 'clock' | 'unexpectedExits'>;
  quorums: QuorumFamily;
  workload: Pick<RunWorkload, 'partOf'>;
}>;
type Profile = Pick<SystemProfile, 'times' | 'promisesRecovery' | 'limitErrors'>;

/** `write` lets a client send a write through each of the nodes now. `abandon` lets a process give up its operation. */
export type Probes = Readonly<{ write: (nodes: readonly string[]) => void; abandon: (process: number) => void }>;

/** A fault in force. `lengthMs`: its planned length. `endNs`: the planned time of its heal. */
export type HeldFault = Readonly<{ fault: WindowFault; lengthMs: number; endNs: number }>;

/** Without a write for a share of the allowed time, within these limits, the watch sends its own. */
const tick = { share: 1 / 4, msMin: 100, msMax: 1000 } as const;
/** The judge demands progress only in a window of this length. */
const demandingMs = 3000;
/** Nothing can convict a system that promises no recovery, so its window waits only for the usual failover. */
const unpromisedMs = 30_000;
const latenciesKept = 8;

/**
 * Sees to it that a window shows whether the connected nodes take writes. While none succeeds, it sends writes through each of them, and
 * frees a client for that if all are waiting. It also puts off the heal, until a write succeeds or the system has had all its time.
 */
export class FailoverWatch {
  readonly #stage: Stage;
  readonly #profile: Profile;
  readonly #open = new Map<number, Op>();
  #latenciesMs: readonly number[] = [];
  /** The start and the end of the latest successful write. */
  #written = { fromNs: -1, atNs: -1 };
  /** When the first write began that has had no success after it; null: there is none. */
  #waitingNs: number | null = null;
  #injectedNs = 0;
  #healedNs = Number.NEGATIVE_INFINITY;
  /** A second wait in vain would prove nothing more, and a node that has met an error of its disk may refuse writes. */
  #mayWait = true;

  constructor(stage: Stage, profile: Profile) {
    this.#stage = stage;
    this.#profile = profile;
  }

  take(op: Op): void {
    const { process, type, timeNs, error = '' } = op;
    if (process === 'nemesis') {
      const event = nemesisEvent(op);
      if (event?.phase === 'heal') this.#healedNs = timeNs;
      if (event?.phase === 'inject') this.#injectedNs = timeNs;
      if (event?.phase === 'inject') this.#mayWait &&= partsOfWindow(event).every(({ kind }) => kind !== 'error');
    } else if (type === 'invoke') {
      this.#open.set(process, op);
      if (this.#waitingNs === null && this.#isWrite(op)) this.#waitingNs = timeNs;
    } else {
      const invoke = this.#open.get(process) ?? op;
      this.#open.delete(process);
      if ((type !== 'ok' && this.#profile.limitErrors?.includes(error) !== true) || !this.#isWrite(invoke)) return;
      this.#written = { fromNs: Math.max(this.#written.fromNs, invoke.timeNs), atNs: timeNs };
      this.#waitingNs = null;
      this.#latenciesMs = [...this.#latenciesMs, (timeNs - invoke.timeNs) / 1e6].slice(-latenciesKept);
    }
  }

  /** Call it when the fault of a window is in force. It returns when that may be healed, and at once if it demands nothing. */
  async outlast({ fault, lengthMs, endNs: plannedNs }: HeldFault, probes: Probes, signal: AbortSignal): Promise<void> {
    const { plan, cluster, quorums } = this.#stage;
    const { clock } = cluster;
    const { times, promisesRecovery } = this.#profile;
    const time = timesOf({ times }).failover;
    const isLong = promisesRecovery && lengthMs > atStakeMs(time);
    const isDemanding = times !== undefined && lengthMs >= Math.max(demandingMs, time.isStated ? time.ms : 0);
    const left = isLong || isDemanding ? quorumLeftBy(fault, plan.nodes, quorums) : null;
    if (left === null) return;
    const provedNs = clock.nowNs();
    const startNs = strikesAtOnce(fault) ? this.#injectedNs : provedNs;
    const tickMs = Math.min(tick.msMax, Math.max(tick.msMin, tick.share * time.ms));
    // An injection that came late does not shorten an absence.
    const endNs = Math.max(plannedNs, isLong ? startNs + Math.min(lengthMs, atStakeMs(time) + tickMs) * 1e6 : 0);
    const sleep = (ms: number): Promise<void> => clock.sleep(Math.ceil(ms), signal).catch(() => undefined);
    for (let isHeld = false; !signal.aborted && cluster.unexpectedExits().length === 0; ) {
      const nowNs = clock.nowNs();
      const hasWritten = this.#written.fromNs >= provedNs;
      const sinceNs = Math.max(startNs, this.#waitingNs ?? nowNs);
      if (nowNs >= endNs) {
        // After a hold, reads get a moment too.
        if (hasWritten && (!isLong || this.#written.atNs >= endNs - tickMs * 1e6))
          return isHeld ? sleep(tickMs) : undefined;
        this.#mayWait &&= nowNs < this.#givenUpNs(sinceNs, hasWritten);
        if (!this.#mayWait) return;
        isHeld = true;
      }
      const dueNs = sinceNs + time.ms * 1e6;
      const isSilent = nowNs - Math.max(startNs, this.#written.atNs) >= tickMs * 1e6;
      if (isHeld || (isLong && isSilent)) this.probe(left.fronts, dueNs, probes);
      await sleep(Math.min(tickMs, ...[endNs, dueNs].flatMap((atNs) => (atNs > nowNs ? (atNs - nowNs) / 1e6 : []))));
    }
  }

  /** Sends a write through each of the nodes. `dueNs`: the time from which it has to succeed. */
  probe(nodes: readonly string[], dueNs: number, { write, abandon }: Probes): void {
    const fronts = nodes.filter((node) => clientNodes(this.#stage.plan).includes(node));
    // A time that is not stated leaves room for the timeouts of the clients.
    if (this.#profile.times?.failover.isStated === true)
      for (const { process } of fronts.flatMap((node) => this.#inTheWay(node, dueNs) ?? [])) abandon(Number(process));
    write(fronts);
  }

  /**
   * The operation that has to end, so that a client of this node is free; undefined: none. The oldest write goes on, because the failover
   * may begin with it. A write after the due time stays until it has shown something, and ever longer, because each is a burden for the checker.
   */
  #inTheWay(node: string, dueNs: number): Op | undefined {
    const { plan, cluster, workload } = this.#stage;
    const nowNs = cluster.clock.nowNs();
    const open = [...this.#open.values()].filter((op) => op.node === node);
    if (open.length < Math.floor(plan.concurrency / clientNodes(plan).length)) return undefined;
    const kept = open.length > 1 || nowNs < dueNs ? (open.find((op) => this.#isWrite(op)) ?? open[0]) : undefined;
    const shownMs = Math.max(unansweredMs(Math.max(0, ...this.#latenciesMs)), (nowNs - dueNs) / 3e6);
    const earlyMs = nowNs < dueNs ? tick.share * timesOf(this.#profile).failover.ms : 0;
    return open.findLast(
      (op) =>
        op !== kept &&
        isJudged(workload.partOf(Number(op.process))) &&
        nowNs - op.timeNs >= (op.timeNs < dueNs ? earlyMs : shownMs) * 1e6,
    );
  }

  /** Until its first write, the quorum may still recover from an earlier fault. After all that time, each client may fail twice. */
  #givenUpNs(sinceNs: number, hasWritten: boolean): number {
    if (!this.#profile.promisesRecovery) return sinceNs + unpromisedMs * 1e6;
    const times = timesOf(this.#profile);
    const recoveredNs = hasWritten ? 0 : this.#healedNs + catchUpMs(times, { mayBeStarting: false }) * 1e6;
    return (
      Math.max(sinceNs, recoveredNs) + (times.failover.waitMs + 2 * this.#stage.plan.opTimeoutMs + tick.msMax) * 1e6
    );
  }

  #isWrite(invoke: Op): boolean {
    const part = this.#stage.workload.partOf(Number(invoke.process));
    return isJudged(part) && keysWritten(part, invoke).length > 0;
  }
}
