import type { Op } from '#checker';
import { errorMessage, OperatingError } from '#foundation';
import { isJudged, nemesisEvent, standingExits } from '#harness/judge';
import type { Fault, PromisedTimes, SystemProfile } from '#interfaces';
import {
  type Absence,
  type Core,
  catchUpMs,
  chooseCore,
  clientNodes,
  FaultActions,
  findLeader,
  HitNodes,
  isolate,
  type NemesisEvent,
  timesOf,
} from '#nemesis';
import type { RunStage } from './run-stage.ts';
import { type Trial, WriteTrials } from './write-trials.ts';

type Stage = Pick<RunStage, 'plan' | 'cluster' | 'quorums' | 'workload' | 'recorder' | 'clients'>;
type Outcome = Extract<NemesisEvent, { phase: 'relied' }>['outcome'];

/** A brief absence is long enough for a few writes, and too short for any election. */
const brief = { latencies: 8, msMin: 60, triesMin: 4 } as const;
/** The time between two tries, in which the cluster is whole. */
const rest = { firstMs: 100, mostMs: 10_000 } as const;
/** The tries of a control. Those after the last absence give the nodes a few seconds to catch up. */
const controlTries = { early: 3, late: 6 } as const;
/** A peer may use the old address of a node for this long. */
const movedMs = 35_000;
/** Between episodes, a cluster that takes no write for so many intervals is left to the schedule. */
const firstWriteIntervals = 4;

/**
 * Makes the cluster depend on the nodes that faults have hit: it takes the others away until a write succeeds.
 *
 * A long absence proves little at first. The leader may step down, and the election then cures a stuck node. And a correct node may need the
 * absent ones to catch up. So the absences are brief until the nodes have had their time for recovery, and only the last one is long.
 */
export class Reliance {
  /** A test is `waiting` after a try in vain. */
  state: 'idle' | 'testing' | 'waiting' = 'idle';
  /** Whether a node has turned out not to have recovered. */
  hasFailed = false;
  readonly #stage: Stage;
  readonly #times: PromisedTimes;
  readonly #hit: HitNodes;
  readonly #writes: WriteTrials;
  /** Whether a healthy cluster of this system may take writes at once without any one follower. */
  #mayBePrompt: boolean;
  #turn = 0;

  /** Null: the plan does not ask for it, or has no writes that could show anything. */
  static of(stage: Stage & Pick<RunStage, 'readBack'>, profile: SystemProfile): Reliance | null {
    const { plan, readBack, workload } = stage;
    const hasWrites = readBack !== null && plan.ratePerSecond !== 0 && workload.parts.some(isJudged);
    const isAsked = plan.reliance !== undefined && plan.schedule.kind !== 'scenes';
    return isAsked && hasWrites ? new Reliance(stage, profile) : null;
  }

  private constructor(stage: Stage, profile: SystemProfile) {
    const { plan, cluster, workload, quorums } = stage;
    this.#stage = stage;
    this.#times = timesOf(profile);
    this.#hit = new HitNodes(plan, { keepsData: plan.reliance?.keepsData === true });
    this.#writes = new WriteTrials(cluster.clock, workload, profile.limitErrors);
    // A node in front of the voters may wait long for the one to which it is connected.
    this.#mayBePrompt = quorums.frontNodes === undefined && plan.linkDelaysMs === undefined;
  }

  /** Whether each node that a fault has hit has taken part in a write since. */
  get hasProvedAll(): boolean {
    return !this.hasFailed && this.#hit.excuse === null && this.#hit.unproved.size === 0;
  }

  take(op: Op): void {
    const event = nemesisEvent(op);
    if (event !== null) this.#hit.take(event);
    this.#writes.take(op);
  }

  /** Call it while no fault is in force. `isFinal`: all faults are over, and the history gets the reason if a node stays untested. */
  async test(trial: Trial, { isFinal }: Readonly<{ isFinal: boolean }>): Promise<void> {
    if (this.hasFailed || this.#hit.unproved.size === 0) return;
    this.state = 'testing';
    const reason = await this.#testAll(trial, isFinal).catch((error: unknown) => {
      if (!trial.signal.aborted && !(error instanceof OperatingError)) throw error;
      return errorMessage(error);
    });
    this.state = 'idle';
    if (isFinal && reason !== null && !trial.signal.aborted)
      this.#record({ phase: 'unrelied', nodes: [...this.#hit.unproved].toSorted(), reason });
  }

  /** Returns why some nodes stay untested; null: none do. */
  async #testAll(trial: Trial, isFinal: boolean): Promise<string | null> {
    const { plan } = this.#stage;
    const { unproved, excuse } = this.#hit;
    if (excuse !== null) return excuse;
    if (plan.reliance?.by === null) return 'the definition allows neither pauses nor partitions';
    if (plan.reliance?.isMuted === true) return 'this experiment leaves that test out';
    // An election could cure a node that answers nothing, and the end of the run has to see such a node.
    const awaited = isFinal ? clientNodes(plan).filter((node) => unproved.has(node)) : [];
    const withinMs = isFinal ? this.#times.recovery.ms : firstWriteIntervals * plan.nemesisIntervalMs;
    if (!(await this.#serves(awaited, withinMs, trial))) return 'not all nodes served their clients in time';
    while (unproved.size > 0 && !this.hasFailed) {
      const reason = await this.#round(trial, isFinal);
      // Between episodes, one core is enough. It has the nodes of the latest faults, which no election has had a chance to cure.
      if (reason !== null || !isFinal) return reason;
    }
    return null;
  }

  /** Tests the nodes that fit into one core. Returns why it could not. */
  async #round(trial: Trial, isFinal: boolean): Promise<string | null> {
    const { plan, cluster, quorums } = this.#stage;
    const { failover, recovery, startMs } = this.#times;
    const asksReady = !isFinal && recovery.isStated;
    const mayBeStarting = !isFinal && !asksReady;
    const recoveryMs = Math.max(catchUpMs(this.#times, { mayBeStarting }), this.#hit.hasMoved ? movedMs : 0);
    for (let tries = 1, restedMs = 0; ; tries += 1) {
      if (standingExits(cluster.unexpectedExits()).length > 0) return 'a node has ended by itself';
      const reported = await findLeader(cluster, 0, trial.signal);
      const leader = reported ?? this.#writes.written.node;
      const unwell = [...this.#hit.unwell];
      const core = chooseCore(plan, quorums, { suspects: [...this.#hit.unproved], unwell, leader, turn: tries - 1 });
      if (core === null && unwell.length > 0)
        return `${unwell.join(', ')} may need a restart after failed system calls`;
      if (core === null) return 'the quorums let no write depend on that';
      const isDue = restedMs >= recoveryMs;
      if (await this.#writesIn(core, leader, 'try', null, trial)) return this.#end(core, 'proved');
      this.state = 'waiting';
      if (asksReady && tries === 1) await cluster.ready(startMs, trial.signal).catch(() => undefined);
      if (isDue) {
        // The leader has taken writes with the other nodes all along, so it is the last one to blame.
        const followers = core.reliedOn.filter((node) => node !== reported);
        const blamed = followers.length === 0 ? core : { ...core, reliedOn: followers };
        return this.#end(blamed, await this.#lastTry(blamed, leader, trial));
      }
      if (tries === brief.triesMin && this.#mayBePrompt)
        this.#mayBePrompt = await this.#spares(core.reliedOn.slice(0, 1), leader, controlTries.early, trial);
      const isSlow = tries === brief.triesMin && !this.#mayBePrompt;
      if (isSlow && (await this.#writesIn(core, null, 'try', failover.ms, trial))) return this.#end(core, 'proved');
      const restMs = Math.min(recoveryMs - restedMs, isSlow ? recoveryMs : restAfter(tries));
      await cluster.clock.sleep(restMs, trial.signal);
      restedMs += restMs;
      if (!(await this.#serves([], failover.ms, trial))) return 'the whole cluster took no write';
    }
  }

  /**
   * A write may come late because the leader has to turn to another follower, which is correct. But if the cluster can then spare each of
   * these nodes at once, it had no such reason before, and the long absence has cured a node.
   */
  async #lastTry(core: Core, leader: string | null, trial: Trial): Promise<Outcome> {
    // A client may have to give up twice before it finds the leader.
    const forMs = Math.max(this.#times.failover.waitMs, 2.5 * this.#stage.plan.opTimeoutMs);
    if (!(await this.#writesIn(core, null, 'last', forMs, trial))) return 'stuck';
    for (const away of [core.without, ...core.nodes.map((node) => [node])]) {
      const now = (await findLeader(this.#stage.cluster, 0, trial.signal)) ?? leader;
      if (this.#mayBePrompt && !(away !== core.without && away[0] === now))
        this.#mayBePrompt = await this.#spares(away, now, controlTries.late, trial);
    }
    return this.#mayBePrompt ? 'cured' : 'proved';
  }

  #end(core: Core, outcome: Outcome): null {
    this.#record({ phase: 'relied', ...core, outcome });
    for (const node of core.reliedOn) this.#hit.unproved.delete(node);
    this.hasFailed = outcome !== 'proved';
    return null;
  }

  /** Whether a write succeeds in one of so many brief absences of these nodes. */
  async #spares(away: readonly string[], leader: string | null, triesMax: number, trial: Trial): Promise<boolean> {
    const { plan, cluster } = this.#stage;
    const core = { nodes: plan.nodes.filter((node) => !away.includes(node)), reliedOn: [], without: away };
    for (let tries = 1; tries <= triesMax; tries += 1) {
      await cluster.clock.sleep(restAfter(tries), trial.signal);
      if (await this.#writesIn(core, leader, 'control', null, trial)) return true;
    }
    return false;
  }

  /** Whether the core takes a write while the others are away. `forMs` null: only briefly. `leader` null: the writes go through all its nodes. */
  async #writesIn(
    core: Core,
    leader: string | null,
    use: Absence['use'],
    forMs: number | null,
    trial: Trial,
  ): Promise<boolean> {
    const { plan, cluster, recorder, clients } = this.#stage;
    const by = plan.reliance?.by ?? 'pause';
    const fault: Fault =
      by === 'pause'
        ? { kind: by, nodes: core.without }
        : { kind: by, variant: 'isolate', grudge: isolate(plan.nodes, core.without) };
    const served = clientNodes(plan).filter((node) => core.nodes.includes(node));
    const through = leader !== null && served.includes(leader) ? [leader] : served;
    const withinMs = forMs ?? Math.max(brief.msMin, brief.latencies * this.#writes.latencyMs);
    const unaborted = new AbortController().signal;
    const actions = new FaultActions({ cluster, recorder, signal: trial.signal });
    const active = await actions
      .add('recovery', fault, { mayOverlap: true, absence: { ...core, use } })
      .catch(async (error: unknown) => {
        await actions.undoAll(unaborted);
        throw error;
      });
    const { index, timeNs } = active.injectedAt;
    // A client may send its writes through an absent node, and leaves that one only after a timeout.
    if (forMs === null && this.state === 'waiting') clients.writeDeadlineNs = timeNs + withinMs * 1e6;
    const isWritten = await this.#writes.until(
      () => this.#writes.written.index > index,
      () => through,
      withinMs,
      trial,
    );
    clients.writeDeadlineNs = Number.POSITIVE_INFINITY;
    await active.heal(unaborted);
    trial.signal.throwIfAborted();
    return isWritten;
  }

  /** Whether the whole cluster takes a new write in time, and each of the `awaited` nodes answers. */
  #serves(awaited: readonly string[], withinMs: number, trial: Trial): Promise<boolean> {
    const writes = this.#writes;
    const since = writes.lastIndex;
    const nodes = clientNodes(this.#stage.plan);
    const silent = (): readonly string[] => awaited.filter((node) => (writes.answered.get(node) ?? -1) <= since);
    const through = (): readonly string[] => [...new Set([...silent(), nodes[this.#turn++ % nodes.length] ?? ''])];
    return writes.until(() => writes.written.index > since && silent().length === 0, through, withinMs, trial);
  }

  #record(value: NemesisEvent): void {
    this.#stage.recorder.record({ process: 'nemesis', type: 'info', f: 'rely', value });
  }
}

function restAfter(tries: number): number {
  return Math.min(rest.mostMs, rest.firstMs * 2 ** (tries - 1));
}
