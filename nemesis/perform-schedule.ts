import { InvariantViolation, invariant } from '#foundation';
import type {
  ChangeWay,
  Cluster,
  Fault,
  FaultStage,
  OverlapFault,
  QuorumFault,
  QuorumsFault,
  Recorder,
  WindowFault,
} from '#interfaces';
import type { QuorumFamily } from '#quorums';
import type { ChangeClients, ChangeStageParts } from './change/change-stage.ts';
import { longOutageFault } from './change/long-outage-fault.ts';
import { WholeChange } from './change/whole-change.ts';
import { type AddFault, FaultActions, type FaultActionsParts, type WindowActive } from './fault-actions.ts';
import {
  type FaultPlan,
  faultOnLeader,
  faultOnQuorums,
  leaderTarget,
  overlapOnLeader,
  plannedKind,
} from './fault-plan.ts';
import type { WindowStep } from './fault-schedule.ts';
import type { QuorumPlan } from './faults/quorum.ts';
import { findLeader } from './find-leader.ts';
import { absentFault } from './muted-fault.ts';
import { OverlappingFaults } from './overlapping-faults.ts';
import { NamedQuorums } from './quorum/named-quorums.ts';
import { OldDataFault } from './quorum/old-data-fault.ts';
import { mixedQuorums } from './scenes/mixed-settings.ts';
import type { SceneDraws } from './scenes/scene.ts';
import { SceneSeries } from './scenes/scene-series.ts';
import type { SceneClients } from './scenes/scene-stage.ts';
import { StagedFault } from './staged-fault.ts';

const findLeaderTimeoutMs = 2_000;
/** A leader whose fast rounds failed waits before it tries again. */
const findFastRoundTimeoutMs = 3_000;
/** Elections take long on a busy machine. */
const successorTimeoutMs = 8_000;
/** Shorter than any pause between two fast rounds. */
const settledRoundMs = 150;
/** The duration of overlapping faults divided by this number is the gap between their starts. */
const overlapGaps = 6;

type Found = Readonly<{ fault: WindowFault; target: string | null; leader?: string }>;

export type SchedulePerformance = Readonly<{
  schedule: readonly WindowStep[];
  cluster: Cluster;
  /** The quorums of the cluster, for faults along quorums. null or absent: the schedule has none. */
  quorums?: QuorumFamily | null;
  recorder: Recorder;
  /** Is told `clientsAt` of each stage; null: the clients work as usual. Absent: they always do. */
  directClients?: (nodes: readonly string[] | null) => void;
  /** Absent: the schedule has no scenes, no old data and no measured change. */
  sceneClients?: (SceneClients & ChangeClients) | undefined;
  /** Whether the nodes are real, which slows scenes down (default: false). */
  isRealTime?: boolean;
  /** The time that the system may take for a failover in a measured change. */
  failoverMs?: number | undefined;
  signal: AbortSignal;
  calm?: FaultActionsParts['calm'];
  ended?: FaultActionsParts['ended'];
  restartCrashed?: FaultActionsParts['restartCrashed'];
  /** Is called when a client has missed the write that `quorum:old-data` loses. The caller then aborts `ended`. */
  onLostWrite?: (() => void) | undefined;
  /** Is called if a node does not come back from a fault, and the schedule then ends. Absent: it goes on. */
  onLostNode?: (() => void) | undefined;
  /** Gets each fault that is in force, with its planned length and end. The heal waits for it (default: only for the planned end). */
  outlast?: ((held: Readonly<{ fault: WindowFault; lengthMs: number; endNs: number }>) => Promise<void>) | undefined;
}>;

/**
 * Performs `schedule`: injects, probes and heals each fault, and records a `NemesisEvent` for each action. Times count
 * from this call, on the clock of the cluster. An abort ends the schedule early and is not an error. In any case all
 * faults are healed, and each different fault is probed once more. If an injector fails, the event is recorded as
 * `failed`, and the schedule continues.
 * @throws InvariantViolation of the injector, after healing
 */
export async function performSchedule(performance: SchedulePerformance): Promise<void> {
  await new Performer(performance).perform();
}

class Performer {
  readonly #schedule: readonly WindowStep[];
  readonly #cluster: Cluster;
  readonly #quorums: QuorumFamily | null;
  readonly #actions: FaultActions;
  readonly #directClients: NonNullable<SchedulePerformance['directClients']>;
  readonly #sceneClients: SchedulePerformance['sceneClients'];
  readonly #isRealTime: boolean;
  readonly #failoverMs: number | undefined;
  #series: SceneSeries | null = null;
  readonly #signal: AbortSignal;
  readonly #onLostWrite: SchedulePerformance['onLostWrite'];
  readonly #onLostNode: SchedulePerformance['onLostNode'];
  readonly #outlast: SchedulePerformance['outlast'];

  constructor({
    schedule,
    cluster,
    quorums = null,
    recorder,
    directClients = () => {},
    sceneClients,
    isRealTime = false,
    failoverMs,
    signal,
    calm,
    ended,
    restartCrashed,
    onLostWrite,
    onLostNode,
    outlast,
  }: SchedulePerformance) {
    this.#outlast = outlast;
    this.#onLostWrite = onLostWrite;
    this.#onLostNode = onLostNode;
    this.#schedule = schedule;
    this.#cluster = cluster;
    this.#quorums = quorums;
    this.#actions = new FaultActions({ schedule, cluster, recorder, signal, calm, ended, restartCrashed });
    this.#directClients = directClients;
    this.#sceneClients = sceneClients;
    this.#isRealTime = isRealTime;
    this.#failoverMs = failoverMs;
    this.#signal = signal;
  }

  async perform(): Promise<void> {
    const startNs = this.#cluster.clock.nowNs();
    let restedNs = startNs;
    try {
      for (const [window, step] of this.#schedule.entries()) {
        await this.#actions.sleepUntil(Math.max(startNs + step.atMs * 1e6, restedNs));
        if (this.#actions.hasEnded) return;
        if (this.#actions.isCalm && !(await this.#actions.outlastCalm(startNs + (step.atMs + step.healAfterMs) * 1e6)))
          continue;
        await this.#performStep(window, step, startNs);
        if (this.#actions.hasLostNode && this.#onLostNode !== undefined) return this.#onLostNode();
        if (this.#series?.isOver === true) return;
        // On a machine that is too slow for the schedule, windows start late, but always with a pause between them.
        const plannedMs = (this.#schedule[window + 1]?.atMs ?? 0) - step.atMs - step.healAfterMs;
        const restMs = plannedMs > 0 ? Math.min(step.healAfterMs, plannedMs) : step.healAfterMs;
        const nowNs = this.#cluster.clock.nowNs();
        // After a long absence the schedule never catches up, so a pause that was made longer on purpose would be lost.
        const isLate = nowNs > startNs + (step.atMs + step.healAfterMs + plannedMs) * 1e6;
        restedNs = nowNs + (restMs / 2 + (isLate ? Math.max(0, plannedMs - restMs) : 0)) * 1e6;
      }
    } catch (error) {
      if (!this.#signal.aborted || error instanceof InvariantViolation) throw error;
    } finally {
      await this.#actions.healAndAudit();
    }
  }

  async #performStep(window: number, step: WindowStep, startNs: number): Promise<void> {
    if (step.plan.on === 'quorums' && step.plan.scenes !== undefined)
      return step.isMuted === true ? undefined : this.#playScenes(window, step.plan, step.plan.scenes);
    const found = await this.#findFault(step.plan);
    if (found === null) {
      this.#actions.record(plannedKind(step.plan), { phase: 'no-target', window, plan: step.plan });
      return;
    }
    this.#actions.record(found.fault.kind, { phase: 'inject', window, ...found });
    const active = await this.#inject(window, found, step);
    if (active === null) {
      await this.#actions.attempt(window, 'heal', found.fault, () => this.#actions.undoAll());
      return;
    }
    await this.#actions.probe(window, active, 'injected');
    // A fault that started late, because the leader was hard to find, still lasts for half of its time.
    const earliestNs = this.#cluster.clock.nowNs() + (step.healAfterMs / 2) * 1e6;
    const endNs = Math.max(startNs + (step.atMs + step.healAfterMs) * 1e6, earliestNs);
    if (step.isMuted !== true) await this.#outlast?.({ fault: active.fault, lengthMs: step.healAfterMs, endNs });
    await this.#actions.holdUntil(endNs);
    await this.#waitForSuccessor(active.fault);
    await this.#actions.probe(window, active, 'before-heal');
    await this.#actions.heal(window, active);
  }

  /** Each scene heals its own faults, so the window ends with the last one. */
  async #playScenes(window: number, { choice, isLeaderless }: QuorumPlan, draws: SceneDraws): Promise<void> {
    const [cluster, clients, signal] = [this.#cluster, this.#sceneClients, this.#signal];
    const { gate } = cluster;
    invariant(gate !== undefined && clients !== undefined, 'the plan has checked that message schedules can be played');
    const isDecided = (): boolean => cluster.unexpectedExits().length > 0;
    const addFault: AddFault = (fault, how) => this.#actions.add('scene', fault, how);
    const both = draws.mixed && mixedQuorums(cluster.nodes, draws.mixed);
    const parts = {
      cluster,
      gate,
      clients,
      signal,
      isDecided,
      addFault,
      isRealTime: this.#isRealTime,
      quorums: both?.from.or(both.to) ?? this.#namedQuorums(),
    };
    const series = (this.#series ??= new SceneSeries({ ...parts, hasLeader: isLeaderless !== true }));
    const fault: QuorumFault = { kind: 'quorum', variant: choice.variant, stages: [] };
    this.#actions.record(fault.kind, { phase: 'inject', window, fault, target: 'quorums' });
    const seen = await this.#actions.attempt(window, 'inject', fault, () =>
      series.play(draws, (played) =>
        this.#actions.record(fault.kind, {
          phase: 'scene',
          window,
          fault,
          played,
          ...(series.isOver && { isLast: true }),
        }),
      ),
    );
    const heal = (): Promise<void> => this.#actions.undoAll();
    if (seen === null) return void (await this.#actions.attempt(window, 'heal', fault, heal));
    const active = { fault, probe: async () => seen, heal };
    await this.#actions.probe(window, active, 'before-heal');
    await this.#actions.heal(window, active);
  }

  async #findFault(plan: FaultPlan): Promise<Found | null> {
    if (plan.on === 'nodes') return { fault: plan.fault, target: plan.target };
    if (plan.on === 'quorums') return this.#findFaultOnQuorums(plan);
    const { nodes } = this.#cluster;
    const aimed = (plan.on === 'overlap' ? plan.parts : [plan]).filter((part) => part.on === 'leader');
    const leaders = new Map<string | undefined, string>();
    let aim: Omit<Found, 'fault'> = { target: null };
    for (const part of aimed) {
      const { role } = part;
      const leader =
        leaders.get(role) ?? (await findLeader(this.#cluster, findLeaderTimeoutMs, this.#signal, { role }));
      if (leader === null) return null;
      leaders.set(role, leader);
      aim = { target: leaderTarget(part), leader };
      if (plan.on === 'leader') return { fault: faultOnLeader(plan, nodes, leader), ...aim };
    }
    return plan.on === 'overlap' ? { fault: overlapOnLeader(plan, nodes, leaders), ...aim } : null;
  }

  async #findFaultOnQuorums(plan: Extract<FaultPlan, { on: 'quorums' }>): Promise<Found | null> {
    if (plan.isLeaderless === true) {
      // Any node that serves clients stands in for the leader. With uneven quorums, the fault may be possible only around some.
      const quorums = this.#namedQuorums();
      const frontNodes = plan.order.filter((node) => quorums.frontNodes.includes(node));
      const faults = frontNodes.map((leader) => faultOnQuorums(plan, quorums, { leader }));
      const fault = faults.find((one) => one !== null);
      return fault === undefined ? null : { fault, target: 'quorums' };
    }
    const needsFastRound = plan.choice.variant === 'tight-fast' && plan.hidesRounds !== true;
    const inFastRound = needsFastRound ? await this.#findLeaderInFastRound() : null;
    const timeoutMs = plan.hidesRounds === true ? successorTimeoutMs : findLeaderTimeoutMs;
    const leader = inFastRound ?? (await findLeader(this.#cluster, timeoutMs, this.#signal));
    if (leader === null) return null;
    const fault = faultOnQuorums(plan, this.#namedQuorums(), { leader });
    return fault === null ? null : { fault, target: 'quorums', leader };
  }

  #namedQuorums(): NamedQuorums {
    invariant(this.#quorums !== null, 'a schedule with quorum faults is given the quorums');
    return new NamedQuorums(this.#cluster.nodes, this.#quorums);
  }

  /**
   * The leader of a fast round that has lasted for a moment. A round that was just opened may collide on the requests
   * that waited for it. null: there is none.
   */
  async #findLeaderInFastRound(): Promise<string | null> {
    const { clock } = this.#cluster;
    const untilNs = clock.nowNs() + findFastRoundTimeoutMs * 1e6;
    for (;;) {
      const timeoutMs = Math.max(0, (untilNs - clock.nowNs()) / 1e6);
      const first = await findLeader(this.#cluster, timeoutMs, this.#signal, { roundKind: 'fast' });
      if (first === null) return null;
      await clock.sleep(settledRoundMs, this.#signal);
      if (first === (await findLeader(this.#cluster, 0, this.#signal, { roundKind: 'fast' }))) return first;
    }
  }

  async #inject(
    window: number,
    { fault, leader }: Found,
    { healAfterMs, plan, isMuted = false }: WindowStep,
  ): Promise<WindowActive | null> {
    const withSuccessor = (successor: string): QuorumFault | null =>
      plan.on === 'quorums' && leader !== undefined
        ? faultOnQuorums(plan, this.#namedQuorums(), { leader, successor })
        : null;
    const active = await this.#actions.attempt(window, 'inject', fault, async () => {
      if (fault.kind === 'quorums' && fault.way !== undefined && !isMuted)
        return this.#change(window, fault, fault.way);
      if (fault.kind !== 'quorum' && fault.kind !== 'overlap') return this.#actions.inject(window, fault);
      if (isMuted) return absentFault(fault);
      if (fault.kind === 'quorum' && fault.variant === 'old-data') return this.#giveOldData(window, fault);
      if (fault.kind === 'quorum' && fault.variant === 'long-outage' && plan.on === 'quorums')
        return longOutageFault({ ...this.#stageParts(), fault, quorums: this.#namedQuorums(), traits: plan });
      if (fault.kind === 'quorum') return this.#stage(window, fault, withSuccessor);
      return this.#overlap(window, fault, healAfterMs / overlapGaps);
    });
    // Nodes whose data disagree need not become healthy again.
    const isBroken = active instanceof OldDataFault && active.hasLostWrite;
    if (active !== null && !isBroken) this.#actions.audit(window, active, fault);
    return active;
  }

  async #giveOldData(window: number, fault: QuorumFault): Promise<WindowActive> {
    const [cluster, clients, signal] = [this.#cluster, this.#sceneClients, this.#signal];
    invariant(clients !== undefined, 'a schedule with old data is given clients');
    const onStage = (stage: string): void =>
      void this.#actions.record(fault.kind, { phase: 'stage', window, stage, fault });
    // A node may need a later stage to become ready.
    const inject = (part: Fault) => this.#actions.inject(window, part, { mayOverlap: true });
    const active = new OldDataFault({ fault, cluster, clients, inject, onStage, signal });
    await active.begin();
    if (active.hasLostWrite) this.#onLostWrite?.();
    return active;
  }

  #stageParts(): ChangeStageParts & Readonly<{ isRealTime: boolean }> {
    const clients = this.#sceneClients;
    invariant(clients !== undefined, 'a schedule that measures the quorums is given clients');
    return {
      cluster: this.#cluster,
      clients,
      isRealTime: this.#isRealTime,
      failoverMs: this.#failoverMs,
      signal: this.#signal,
      addFault: (part, how) => this.#actions.add('measure', part, how),
    };
  }

  async #change(window: number, fault: QuorumsFault, way: ChangeWay): Promise<WindowActive> {
    const actions = this.#actions;
    const change = new WholeChange({
      ...this.#stageParts(),
      fault,
      way,
      addStep: (step) => actions.add('change', step),
      undoAll: () => actions.undoAll(),
      onStep: (step) => void actions.record(fault.kind, { phase: 'step', window, fault, step }),
    });
    await change.begin();
    return change;
  }

  async #overlap(window: number, fault: OverlapFault, gapMs: number): Promise<WindowActive> {
    const inject = (part: Fault) => this.#actions.inject(window, part);
    const overlapping = new OverlappingFaults(fault, { inject, clock: this.#cluster.clock, gapMs });
    await overlapping.begin(this.#signal);
    return overlapping;
  }

  /**
   * Performs all stages and stays in the last one. The earlier ones are too short for a probe; their results are
   * counted instead. The stages after the first election are planned again, for its winner.
   */
  async #stage(
    window: number,
    planned: QuorumFault,
    withSuccessor: (successor: string) => QuorumFault | null,
  ): Promise<WindowActive> {
    const staged = new StagedFault({
      inject: (part) => this.#actions.inject(window, part),
      clock: this.#cluster.clock,
    });
    const firstElection = planned.stages.findIndex(({ untilLedBy }) => untilLedBy !== undefined);
    let fault = planned;
    try {
      for (let place = 0, stage = fault.stages[0]; stage !== undefined; stage = fault.stages[++place]) {
        if (place > 0) this.#actions.record(fault.kind, { phase: 'stage', window, stage: stage.name, fault });
        await staged.enter(stage, this.#signal);
        this.#directClients(stage.clientsAt ?? null);
        if (stage.forMs === null) break;
        const leader = await this.#waitOut(stage, stage.forMs);
        if (place === firstElection && leader !== null) fault = withSuccessor(leader) ?? fault;
      }
    } finally {
      this.#directClients(null);
    }
    return { fault, probe: (signal) => staged.probe(signal), heal: (signal) => staged.heal(signal) };
  }

  /** The effect of the earlier stages shows only when a new leader takes over without knowing the decisions. */
  async #waitForSuccessor(fault: WindowFault): Promise<void> {
    const among = fault.kind === 'quorum' ? fault.stages.at(-1)?.untilLedBy : undefined;
    if (among !== undefined) await findLeader(this.#cluster, successorTimeoutMs, this.#signal, { among });
  }

  /** Returns the leader that ended the stage; null: its time did. */
  async #waitOut({ untilRound: roundKind, untilLedBy: among }: FaultStage, forMs: number): Promise<string | null> {
    let leader: string | null = null;
    if (roundKind === undefined && among === undefined) await this.#cluster.clock.sleep(forMs, this.#signal);
    else leader = await findLeader(this.#cluster, forMs, this.#signal, { roundKind, among });
    return leader;
  }
}
