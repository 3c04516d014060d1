import { SystemClock, together } from '#foundation';
import { traitsOf } from '#harness/plan';
import type { Generator, Interferences, NotedFault, PromisedTimes, Recorder } from '#interfaces';
import { clientNodes, givesOldData, hasOwnKeys, performFaults } from '#nemesis';
import {
  BackToBack,
  Bursts,
  byTurns,
  type ClientTurn,
  keepReaders,
  listed,
  SceneRequests,
  stagger,
  until,
} from '#workloads';
import type { Probes } from './failover-watch.ts';
import { interpret } from './interpret.ts';
import type { RunStage } from './run-stage.ts';
import { sparingOps } from './sparing-ops.ts';
import { holdThreads } from './steady-holds.ts';

const recoveryMsMax = 4000;
/** The calm after a dense schedule, in intervals. It is shorter if each node that was hit has already taken part in a write. */
const calmIntervals = { usual: 3, proved: 1 } as const;
const warmUpRateMin = 12;
/** The absences of `--failover` are long, and each operation of a simulation takes real time. */
const absenceRateMax = 20;
const warmUpBurstEveryMs = 400;

type WorkloadOptions = Readonly<{
  firstProcess: number;
  readyTimeoutMs: number;
  times: PromisedTimes | undefined;
  isDecided: () => boolean;
  /** When it aborts, the faults are healed, and only the time for recovery follows. */
  ended: AbortSignal | undefined;
  onLostWrite?: () => void;
  restartCrashed: (noted: NotedFault) => Promise<boolean>;
  /** Compares the replicas at the end of a quiet spell that asks for it. */
  compareIdle: (signal: AbortSignal) => Promise<void>;
  /** Null: the faults go on if a node does not come back. */
  onLostNode: (() => void) | null;
  /** Only a simulation has them. */
  interferences: Interferences | undefined;
  signal: AbortSignal;
}>;

/**
 * Runs the clients while the nemesis performs the fault schedule, and records both in one history. Heals all faults at the end.
 * Returns the process numbers in use at that time. The schedule and the time limit begin after the warm-up, when there is state to lose.
 * @throws UsageError of the warm-up
 */
export async function runWorkload(stage: RunStage, options: WorkloadOptions): Promise<readonly number[]> {
  const work = new RunningWorkload(stage, options);
  await together(options.signal, [
    (signal) => work.runClients(signal),
    (signal) => work.runNemesis(signal),
    (signal) => work.hurryWarmUp(signal),
  ]).finally(() => work.done.abort());
  await work.holding;
  return work.processes;
}

/** The steps of a workload, which run at the same time, and the state that they share. */
class RunningWorkload {
  readonly done = new AbortController();
  processes: readonly number[];
  holding: Promise<void> | undefined;
  readonly #stage: RunStage;
  readonly #options: WorkloadOptions;
  readonly #load: ClientLoad;
  readonly #fixedWarmUpMs: number;
  #leastMs: number;
  #startNs: number | null;
  #healedNs: number | null = null;

  constructor(stage: RunStage, options: WorkloadOptions) {
    const { plan, cluster, warmUp, readBack } = stage;
    this.#stage = stage;
    this.#options = options;
    this.#fixedWarmUpMs = plan.operations === undefined ? 0 : (plan.warmUpMs ?? 0);
    this.#startNs = warmUp === null && readBack === null ? cluster.clock.nowNs() + this.#fixedWarmUpMs * 1e6 : null;
    this.#leastMs = plan.schedule.kind === 'dense' && plan.schedule.steps.length > 0 ? 0 : plan.timeLimitMs;
    this.#load = clientLoad(stage, () => this.#isSparing());
    this.processes = Array.from({ length: plan.concurrency }, (_, index) => options.firstProcess + index);
  }

  async runClients(signal: AbortSignal): Promise<void> {
    const { plan, cluster, clients, recorder, receipts, rng } = this.#stage;
    this.processes = await interpret({
      generator: until(() => this.#endNs(), this.#load.generator),
      clients,
      recorder,
      receipts,
      clock: cluster.clock,
      rng: rng.fork('ops'),
      processes: this.processes,
      savesTimers: !traitsOf(plan.environment).isVirtual,
      recordsReasons: true,
      onWake: this.#load.onWake,
      onAbandon: this.#load.onAbandon,
      hasNodeTimers: cluster.clock instanceof SystemClock,
      signal,
    });
  }

  async runNemesis(signal: AbortSignal): Promise<void> {
    const { plan, cluster, warmUp, readBack, writes } = this.#stage;
    const { interferences, ended = signal } = this.#options;
    const { clock } = cluster;
    if (warmUp !== null) await warmUp.wait(cluster, signal);
    if (readBack !== null) await readBack.waitForState(cluster, signal);
    this.#startNs ??= clock.nowNs();
    if (this.#fixedWarmUpMs > 0) await clock.sleep(this.#fixedWarmUpMs, signal).catch(() => undefined); // after an abort, the schedule ends at once
    if (plan.races !== undefined && interferences !== undefined)
      this.holding = holdThreads(
        { interferences, nodes: plan.nodes, writes: writes.listen, clock },
        AbortSignal.any([signal, this.done.signal, ended]),
      );
    await this.#performFaults(signal);
    await this.#rely(signal, { isFinal: true });
    this.#healedNs = clock.nowNs();
  }

  /** The rate of a dense run may be too low to show in time that the clients work. */
  async hurryWarmUp(signal: AbortSignal): Promise<void> {
    const { plan, cluster } = this.#stage;
    const isSlow = plan.schedule.kind === 'dense' && plan.ratePerSecond !== 'max' && plan.ratePerSecond < warmUpRateMin;
    while (isSlow && this.#startNs === null && !signal.aborted) {
      this.#load.controls.burst(plan.nodes, 1);
      await cluster.clock.sleep(warmUpBurstEveryMs, signal).catch(() => undefined);
    }
  }

  #performFaults(signal: AbortSignal): Promise<void> {
    const { plan, cluster, quorums, failover, reliance, writes } = this.#stage;
    const { probes } = this.#load;
    const over = AbortSignal.any([signal, this.#options.ended ?? signal]);
    const { firstProcess: _first, interferences: _interferences, onLostNode, ...forNemesis } = this.#options;
    const endEarly = (): void => {
      this.#leastMs = 0;
      onLostNode?.();
    };
    return performFaults(plan, {
      ...forNemesis,
      ...this.#load.controls,
      cluster,
      recorder: this.#load.nemesisRecorder,
      quorums,
      writes: writes.listen,
      betweenEpisodes: reliance === null ? undefined : () => this.#rely(signal, { isFinal: false }),
      judgesProgress: failover !== null,
      ...(failover !== null && {
        probe: (nodes, dueNs) => failover.probe(nodes, dueNs, probes),
        outlast: plan.schedule.kind === 'windows' ? (held) => failover.outlast(held, probes, over) : undefined,
      }),
      isVirtual: traitsOf(plan.environment).isVirtual,
      ...(onLostNode !== null && { onLostNode: endEarly }),
      signal,
    });
  }

  #isSparing(): boolean {
    const { plan, cluster } = this.#stage;
    if (plan.failover === undefined || this.#startNs === null || !traitsOf(plan.environment).isVirtual) return false;
    return cluster.clock.nowNs() < this.#startNs + plan.failover.lengthMs * 1e6;
  }

  /** Returns whether the nodes that were tested have recovered. */
  async #rely(signal: AbortSignal, when: Readonly<{ isFinal: boolean }>): Promise<boolean> {
    const { reliance } = this.#stage;
    const { ended = signal, isDecided } = this.#options;
    const over = AbortSignal.any([signal, ended]);
    if (reliance === null || over.aborted || isDecided()) return true;
    const { burst } = this.#load.controls;
    await reliance.test({ burst, signal: over }, when);
    burst([], 0); // wakes the clients
    return !reliance.hasFailed;
  }

  // Clients continue for the full recovery time even if the last heal is late on a busy machine.
  // They also do after an early end, because the final reads could otherwise convict a replica that is only behind.
  #endNs(): number {
    const { cluster, reliance } = this.#stage;
    const needsClients = reliance !== null && this.#healedNs === null;
    return Math.max(
      (this.#startNs ?? cluster.clock.nowNs()) + (this.#options.ended?.aborted === true ? 0 : this.#leastMs) * 1e6,
      (this.#healedNs ?? cluster.clock.nowNs()) + (needsClients ? recoveryMsMax : recoveryMs(this.#stage)) * 1e6,
    );
  }
}

/** The operations of the clients, and the controls with which the nemesis directs them. */
type ClientLoad = Readonly<{
  generator: Generator;
  onWake: (wake: () => void) => void;
  onAbandon: (abandon: Probes['abandon']) => void;
  probes: Probes;
  nemesisRecorder: Recorder;
  controls: Required<Pick<Parameters<typeof performFaults>[1], 'directClients' | 'sceneClients' | 'burst'>>;
}>;

function clientLoad(stage: RunStage, isSparing: () => boolean): ClientLoad {
  const { plan, workload, clients, recorder, spells } = stage;
  const homeOf = (process: number): string => clients.home({ process });
  const mayVisit = workload.parts.every(({ hasIndependentOps }) => hasIndependentOps === true);
  const bursts = new Bursts({ homeOf, mayVisit, idleMin: Math.floor(plan.concurrency / 3) });
  let turn: ClientTurn | null = null;
  let wake = (): void => undefined;
  spells.onEnd = () => wake();
  const backToBack =
    plan.backToBack === undefined ? null : new BackToBack({ ...plan.backToBack, nodes: clientNodes(plan), homeOf });
  const steady = generatorOf(stage, () => turn, backToBack ?? bursts, isSparing);
  const usual = plan.schedule.kind === 'dense' ? spells.around(steady) : steady;
  const record: Recorder['record'] = (line) => {
    const op = recorder.record(line);
    backToBack?.disturb(op.timeNs);
    if (backToBack !== null) wake();
    return op;
  };
  let abandon: Probes['abandon'] = () => undefined;
  const sceneClients = sceneClientsOf(stage, { wake: () => wake(), abandon: (process) => abandon(process) });
  const directClients = (nodes: readonly string[] | null): void => void (turn = nodes && { nodes });
  const burst: ClientLoad['controls']['burst'] = (nodes, count, how) => {
    if (spells.isQuiet) return;
    const serving = nodes.filter((node) => clientNodes(plan).includes(node));
    bursts.begin(serving, count, how);
    wake();
  };
  const generator = sceneClients === undefined ? usual : workload.adopt(sceneClients.around(usual));
  const write = (nodes: readonly string[]): void => {
    bursts.urge(nodes);
    wake();
  };
  return {
    generator,
    onWake: (ask) => void (wake = ask),
    onAbandon: (end) => void (abandon = end),
    probes: { write, abandon: (process) => abandon(process) },
    nemesisRecorder: { record },
    controls: { directClients, sceneClients, burst },
  };
}

function sceneClientsOf(
  { plan, workload, clients }: RunStage,
  controls: Readonly<{ wake: () => void; abandon: Probes['abandon'] }>,
): SceneRequests | undefined {
  const { schedule } = plan;
  if (!hasOwnKeys(schedule) && !givesOldData(schedule)) return undefined;
  const hasRegisters = ['register', 'lin-kv'].includes(plan.workload) && workload.parts[0]?.isCustom !== true;
  const register = hasRegisters
    ? { ...plan.register, ...(plan.workload === 'lin-kv' && { expectsNull: false }) }
    : null;
  return new SceneRequests({ register, homeOf: (process) => clients.home({ process }), ...controls });
}

function generatorOf(
  stage: RunStage,
  current: () => ClientTurn | null,
  director: Bursts | BackToBack,
  isSparing: () => boolean,
): Generator {
  const { plan, cluster, workload, clients, readBack, reliance } = stage;
  const { operations, concurrency, ratePerSecond } = plan;
  const homeOf = (process: number): string => clients.home({ process });
  if (operations !== undefined) {
    return workload.adopt(listed(operations, { startNs: cluster.clock.nowNs(), count: concurrency, homeOf }));
  }
  const drawn = readBack?.ops ?? workload.generator(plan);
  if (director instanceof BackToBack) return director.around(drawn);
  const [part, ...others] = workload.parts;
  const isDense = plan.schedule.kind === 'dense';
  const keepsReaders = isDense && others.length === 0 && part?.hasIndependentOps === true && part.hasReads;
  const ops = keepsReaders ? keepReaders(homeOf, drawn) : drawn;
  const paced =
    ratePerSecond === 'max'
      ? ops
      : stagger(() => (isSparing() ? Math.min(absenceRateMax, ratePerSecond) : ratePerSecond), ops);
  const hasStages = plan.schedule.steps.some((step) => step.plan.on === 'quorums');
  const inTurns = hasStages ? byTurns({ current, homeOf }, paced) : paced;
  const usual = reliance === null ? inTurns : sparingOps(reliance, workload, inTurns);
  const directed = isDense || stage.failover !== null ? director.around(usual) : usual;
  return readBack?.around(directed) ?? directed;
}

/** How long clients continue after the last heal: most of the time that the plan reserves for recovery. */
function recoveryMs({ plan, reliance, hasOnlyRegisters }: RunStage): number {
  const { schedule, timeLimitMs, nemesisIntervalMs } = plan;
  const isProved = hasOnlyRegisters && reliance?.hasProvedAll === true;
  if (schedule.kind === 'dense') return calmIntervals[isProved ? 'proved' : 'usual'] * nemesisIntervalMs;
  const last = schedule.steps.at(-1);
  if (last === undefined) return 0;
  const plannedMs = timeLimitMs - last.atMs - last.healAfterMs;
  return Math.min(recoveryMsMax, Math.max(0, plannedMs * 0.8));
}
