import type { Acceptor } from './acceptor.ts';
import type { ReplicaConfiguration } from './configuration.ts';
import type { Coordinator } from './coordinator.ts';
import { ElectionProbe } from './election-probe.ts';
import type { Initiative } from './initiative.ts';
import type { MessageOf } from './messages.ts';
import { lastStep, noRound, type Round, type RoundKind, roundNumber, roundsPerSetting, withStep } from './round.ts';
import type { Rounds } from './rounds.ts';
import type { Rules } from './rules.ts';
import type { Step } from './step.ts';

/** The roles that take part in an election. */
export type ElectableRoles = Readonly<{ acceptor: Acceptor; coordinator: Coordinator }>;

/**
 * One node's view of the leadership. It follows the leader whose heartbeats it receives, becomes a candidate when none
 * arrive, steps down for a higher round, and steps down when it leads without enough answers and could be replaced.
 * protocol.md 4.2, 4.9 and 4.11.
 */
export class Leadership {
  readonly #self: number;
  readonly #acceptor: Acceptor;
  readonly #coordinator: Coordinator;
  readonly #initiative: Initiative;
  readonly #rules: Rules;
  readonly #rounds: Rounds;
  readonly #probe: ElectionProbe;
  /** The highest round seen whose quorums this node knows. */
  #highestRound: Round = noRound;
  /** The highest round seen whose quorums this node does not know. */
  #highestUnknown: Round = noRound;
  #followed: number | null = null;
  #heardAtMs = Number.NEGATIVE_INFINITY;
  #deposedAtMs = Number.NEGATIVE_INFINITY;
  #failedElections = 0;
  #isRestarted = false;

  constructor(
    { self }: Pick<ReplicaConfiguration, 'self'>,
    { acceptor, coordinator }: ElectableRoles,
    initiative: Initiative,
    rules: Rules,
    rounds: Rounds,
  ) {
    this.#rules = rules;
    this.#rounds = rounds;
    this.#self = self;
    this.#acceptor = acceptor;
    this.#coordinator = coordinator;
    this.#initiative = initiative;
    this.#probe = new ElectionProbe(self, rules, rounds);
  }

  /** The leader as far as this node knows, possibly itself; null: none. */
  get leader(): number | null {
    return this.#coordinator.leads ? this.#self : this.#followed;
  }

  /** The other node whose heartbeats it follows; null: none, or this node is a candidate. */
  get followed(): number | null {
    return this.#followed;
  }

  /** The complete state while rounds are by request, for comparison. */
  describe(): Readonly<{ highestRound: Round; followed: number | null }> {
    return { highestRound: this.#highestRound, followed: this.#followed };
  }

  /** Records that this node has a journal from an earlier start. */
  onRestart(): void {
    this.#isRestarted = true;
  }

  /** Begins a round at the start of the node, if it may lead without an election. */
  start(step: Step): void {
    const isNew = !this.#isRestarted && this.#highestRound === noRound;
    if (this.#rules.leadsUnasked(this.#self, isNew)) this.begin(null, step);
  }

  /**
   * Records a round, so that this node's next round is higher. Rounds with unknown quorums do not count: their leader may
   * be gone, and it may be the only node that knew these quorums.
   */
  see(round: Round): void {
    if (this.#rounds.knows(round)) {
      if (round > this.#highestRound && hasNumbersLeft(round)) this.#highestRound = round;
    } else if (round > this.#highestUnknown) {
      this.#highestUnknown = round;
    }
  }

  /**
   * Whether to ignore a 1a of another node because a leader is alive. Ignoring a 1a is always safe, and avoids needless
   * elections. With rounds by request no 1a is ignored.
   */
  ignores(candidate: number, round: Round, step: Step): boolean {
    if (candidate === this.#self || !this.#initiative.isOwn) return false;
    return round > this.#acceptor.promised && this.#hasOtherLeader(candidate, step);
  }

  /** Steps down, because the acceptor of this node has promised a higher round to another node. */
  stepDown(step: Step): void {
    this.#coordinator.stepDown(step);
    this.#followed = null;
    this.#probe.guard(null);
    this.arm(step);
  }

  /**
   * Handles a refusal because of a higher round. An established leader immediately begins a still higher round instead of
   * waiting for an election timeout; the other nodes already follow it. A coordinator never continues in the round of
   * another owner.
   */
  onNack(promised: Round, step: Step): void {
    this.see(promised);
    const coordinator = this.#coordinator;
    if (coordinator.mode === 'idle' || promised <= lastStep(coordinator.round)) return;
    const isEstablished = coordinator.ledForMs(step) > step.pace.electionTimeoutMs;
    const isFirst = step.nowMs - this.#deposedAtMs > 2 * step.pace.electionTimeoutMs;
    this.#deposedAtMs = step.nowMs;
    if (this.#rules.beginsAfterNack(isEstablished && isFirst && this.#initiative.isOwn))
      return this.#begin(null, true, step);
    coordinator.stepDown(step);
    this.#failedElections += 1;
    this.arm(step);
  }

  /** Handles a heartbeat. Returns false if its round is over; the sender then gets a nack. */
  follow(from: number, { round, irreplaceable }: MessageOf<'heartbeat'>, step: Step): boolean {
    this.see(round);
    const { promised } = this.#acceptor;
    if (round < withStep(promised, 0)) {
      if (this.#coordinator.mode === 'asking') this.#coordinator.stepDown(step);
      step.send(from, { kind: 'nack', round, promised });
      this.arm(step);
      return false;
    }
    // a candidate gives up when it receives a leader's heartbeat
    if (round > this.#coordinator.round || this.#coordinator.mode === 'asking') this.#coordinator.stepDown(step);
    this.#followed = from;
    this.#heardAtMs = step.nowMs;
    this.#probe.guard(irreplaceable === true ? round : null);
    this.#failedElections = 0;
    this.arm(step);
    return true;
  }

  /** Becomes a candidate when the election timer fires, unless this node leads, is a candidate already, or has to probe first. */
  onTimeout(step: Step): void {
    if (this.#coordinator.mode === 'idle' && this.#probe.onTimeout(step)) this.begin(null, step);
    this.arm(step);
  }

  /** Handles the probe of another node. */
  onProbe(from: number, round: Round): void {
    this.#probe.onProbe(from, round);
  }

  /** Becomes a candidate once enough nodes have answered its probe. */
  onProbeAnswer(from: number, round: Round, step: Step): void {
    if (this.#probe.onAnswer(from, round, this.#highestRound)) this.begin(null, step);
  }

  /** True while this node has not learned the quorums of the rounds that it has seen. */
  get lacksQuorums(): boolean {
    return !this.#rounds.knows(this.#highestUnknown);
  }

  /**
   * Steps down when too few nodes answer, unless `holdsLease` or no node could replace it. Begins a new round when the quorums have
   * been changed, or when the open fast round is not worth keeping.
   */
  review(holdsLease: boolean, step: Step): void {
    const isCutOff = this.#coordinator.isCutOff(step);
    // with a lease it may still serve reads, and no other node can lead; the lease is not renewed, so it ends soon
    if (isCutOff && !holdsLease && !this.#coordinator.isIrreplaceable) this.#coordinator.stepDown(step);
    else if (this.#coordinator.needsNewRound(step)) this.begin(null, step);
  }

  /** Begins a round above all known ones. `wish`: its kind; null: the coordinator decides. */
  begin(wish: RoundKind | null, step: Step): void {
    this.#begin(wish, false, step);
  }

  /**
   * Starts the election timer. Its time is random, and longer after each failed election, so that two candidates do not
   * outbid each other forever.
   */
  arm(step: Step): void {
    if (!this.#initiative.isOwn) return;
    const { electionTimeoutMs } = step.pace;
    const backOff = Math.min(this.#failedElections, 4);
    step.effects.push({
      kind: 'timer',
      timer: 'election',
      minMs: electionTimeoutMs,
      maxMs: electionTimeoutMs * (2 + backOff),
    });
  }

  #begin(wish: RoundKind | null, followsNack: boolean, step: Step): void {
    this.#failedElections += 1;
    this.#followed = null;
    this.#probe.guard(null);
    const isNew = !this.#isRestarted && this.#highestRound === noRound;
    this.#coordinator.begin(this.#highestRound, { wish, followsNack, isNew }, step);
    this.see(this.#coordinator.round);
  }

  #hasOtherLeader(candidate: number, step: Step): boolean {
    if (this.#coordinator.leads) return !this.#coordinator.isCutOff(step);
    const isAlive = step.nowMs - this.#heardAtMs < step.pace.electionTimeoutMs;
    return this.#followed !== null && this.#followed !== candidate && isAlive;
  }
}

/** A broken node may send any round number, which must not use up the rounds of a setting. */
function hasNumbersLeft(round: Round): boolean {
  return roundNumber(round) % roundsPerSetting < roundsPerSetting / 2;
}
