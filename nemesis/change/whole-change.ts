import { errorMessage, InvariantViolation, invariant, OperatingError } from '#foundation';
import type { ChangeWay, ProbeResult, QuorumsFault } from '#interfaces';
import { systemText } from '#quorums';
import type { AddFault } from '../fault-actions.ts';
import { ChangeStage, type ChangeStageParts } from './change-stage.ts';
import { type MeasuredStep, type QuorumProbe, sizesText, stepObjection } from './measured-step.ts';
import { moveBetween } from './move-between.ts';
import { OldKeys, rewriteKeys } from './old-keys.ts';
import { probeFast } from './probe-fast.ts';
import { type Probing, probeLeaders } from './probe-leaders.ts';
import { longOutage, probeLongOutage, type WatchedOutage } from './probe-long-outage.ts';
import { probeProposers, probeRoundTrips } from './probe-proposers.ts';
import { outage, settle } from './settle.ts';
import { Station } from './station.ts';

export type WholeChangeParts = ChangeStageParts &
  Readonly<{
    fault: QuorumsFault;
    way: ChangeWay;
    isRealTime: boolean;
    /** Injects one step. `undoAll` undoes one that has stopped halfway. */
    addStep: AddFault;
    undoAll(): Promise<void>;
    onStep(step: MeasuredStep): void;
  }>;

/** The wait of the runbook, in which nodes get what they have missed. */
const catchUpMs = 3000;
/** Each round has another leader. Real nodes wait for their elections, and simulated ones cost the more the more they are. */
const rounds = { real: 2, simulated: 3 } as const;

/**
 * Takes one cluster through all steps of a change, and through the same steps back. Before each step, the smallest quorums get data. The
 * step is made under load and faults. Then the quorums that the nodes use are measured, and the old data is read through the nodes that are
 * least likely to have it. A way without a step only measures, and so shows how a fresh cluster behaves.
 */
export class WholeChange {
  readonly fault: QuorumsFault;
  readonly #parts: WholeChangeParts;
  readonly #stage: ChangeStage;
  readonly #oldKeys: OldKeys;
  /** All settings that the cluster has in turn, there and back. */
  readonly #stations: readonly Station[];
  readonly #steps: MeasuredStep[] = [];
  /** The evidence of the injectors. */
  readonly #moves: string[] = [];
  /** The place of the present setting in the way. */
  #place = 0;
  #isBack = false;

  constructor(parts: WholeChangeParts) {
    const there = parts.way.stations.map((setting) => new Station(setting));
    this.fault = parts.fault;
    this.#parts = parts;
    this.#stage = new ChangeStage(parts);
    this.#oldKeys = new OldKeys(this.#stage);
    this.#stations = [...there, ...there.toReversed().slice(1)];
  }

  async begin(): Promise<void> {
    const last = this.#parts.way.stations.length - 1;
    if (last === 0) await this.#step(0);
    while (this.#place < last && this.#steps.every(({ failure }) => failure === undefined))
      await this.#step(this.#place + 1);
  }

  /** @throws Error if a step back fails. The cluster then keeps its setting, because going on could lose writes. */
  async heal(): Promise<void> {
    this.#isBack = true;
    if (this.#steps.some(({ failure }) => failure !== undefined) && this.#place > 0)
      throw new Error('the cluster stays as it is, because a step has failed');
    while (this.#place > 0) {
      const { failure } = await this.#step(this.#place - 1);
      if (failure !== undefined) throw new Error(`on the way back, ${failure.sentence}`);
    }
  }

  async probe(): Promise<ProbeResult> {
    const steps = this.#steps.filter(({ isBack }) => isBack === this.#isBack);
    const objections = steps.flatMap((step) => {
      const objection = stepObjection(step);
      return objection === null ? [] : `after the step to ${systemText(step.quorums)}, ${objection}`;
    });
    const measured = steps.map(
      (step) => `with ${systemText(step.quorums)}, it measured ${sizesText(step) || 'nothing'}`,
    );
    const isSound = objections.length === 0;
    return {
      effective: isSound && !this.#isBack,
      healed: isSound && this.#isBack && this.#place === 0,
      evidence: (isSound ? [...this.#moves, ...measured] : objections).join('; '),
    };
  }

  /** Goes to the setting at `place` of the way, and measures it. */
  async #step(place: number): Promise<MeasuredStep> {
    const stage = this.#stage;
    const { signal, undoAll, onStep } = this.#parts;
    const station = this.#stations[place];
    invariant(station !== undefined, 'a step leads to a setting of the way');
    const probes: QuorumProbe[] = [];
    let oldKeys = { due: 0, read: 0, lost: 0 };
    let failure: MeasuredStep['failure'];
    let watched: WatchedOutage | undefined;
    try {
      if (place !== this.#place) await this.#move(place, station);
      stage.clients.begin();
      oldKeys = { ...oldKeys, due: this.#oldKeys.due };
      watched = await this.#measure({
        stage,
        station,
        holders: this.#oldKeys.holders.filter((node) => station.nodes.includes(node)),
        readOld: async (fronts) => void (oldKeys = await this.#oldKeys.read(fronts)),
        settle: () => this.#settle(station),
        note: (...seen) => void probes.push(...seen),
      });
      if (watched.lateRead !== null) throw new Error(watched.lateRead);
      await this.#settle(station);
      const isLast = this.#isBack && place === 0;
      const missed = this.#parts.way.rewritesKeys && !isLast ? await rewriteKeys(stage, station) : null;
      if (missed !== null) throw outage(`${missed} could not be written again although all nodes were up`);
    } catch (error) {
      if (signal.aborted || error instanceof InvariantViolation) throw error;
      const isOutage = error instanceof OperatingError && error.code === 'NODE_NOT_READY';
      failure = { sentence: errorMessage(error).replace(/\.$/, ''), isOutage };
      await undoAll().catch(() => undefined); // the audit of the run reports what is left
    } finally {
      stage.clients.end();
    }
    const about = { quorums: station.setting.quorums, voters: station.voters.length, isBack: this.#isBack };
    const step = {
      ...about,
      probes,
      oldKeys,
      ...(watched && { watchedMs: watched.watchedMs, ...(watched.lateRead !== null && { hasLateRead: true }) }),
      ...(failure && { failure }),
    };
    this.#steps.push(step);
    onStep(step);
    return step;
  }

  async #move(place: number, next: Station): Promise<void> {
    const stage = this.#stage;
    const { fault, way, addStep, signal } = this.#parts;
    const [present, ...later] = this.#stations.slice(this.#steps.length);
    invariant(present !== undefined, 'each step begins with a setting');
    stage.clients.begin();
    await this.#settle(present);
    const idle = await this.#oldKeys.write(present, later, way.hasLeader);
    if (idle !== null)
      throw new Error(`it was not made, because ${idle.join(', ')} took no write although they are a quorum`);
    await this.#settle(present);
    stage.clients.end();
    await stage.sleep(catchUpMs);
    const move = await addStep(moveBetween(present.setting, next.setting, way, fault));
    this.#place = place;
    const { effective, evidence } = await move.probe(signal);
    await move.heal(signal);
    this.#moves.push(evidence);
    if (!effective) throw outage(evidence);
  }

  async #measure(probing: Probing): Promise<WatchedOutage> {
    await this.#probeQuorums(probing);
    // A calm change only follows one with faults, which has had its long outage.
    if (this.#parts.isRealTime || this.#isBack || this.fault.variant === 'calm')
      return { watchedMs: probing.stage.answerMs, lateRead: null };
    const { watchMs } = longOutage.simulated;
    const watching = { ...probing, leader: await probing.settle(), isMeasured: true };
    const watched = await probeLongOutage(watching, { watchMs, singlyMs: 0, afterRestartMs: 0 });
    // Correct nodes may have backed off for minutes.
    await probing.stage.restartAll(probing.station.nodes);
    return watched;
  }

  async #probeQuorums(probing: Probing): Promise<void> {
    const { way, cluster, isRealTime } = this.#parts;
    // Only in virtual time does a message take a known time.
    const gate = isRealTime ? undefined : cluster.gate;
    if (gate !== undefined && probing.station.hasFast) await probeFast(probing, gate);
    if (way.hasLeader) return probeLeaders(probing, rounds[isRealTime ? 'real' : 'simulated']);
    await probeProposers(probing);
    await probing.settle();
    if (gate !== undefined) await probeRoundTrips(probing, gate);
  }

  #settle(station: Station): Promise<string | null> {
    return settle(this.#stage, station, this.#parts.way);
  }
}
