import type { NodeSet, QuorumFamily } from '#quorums';
import { broadcastExcept } from './broadcast.ts';
import type { ReplicaConfiguration } from './configuration.ts';
import { HeartbeatAnswers } from './heartbeat-answers.ts';
import type { Learner } from './learner.ts';
import type { Round } from './round.ts';
import type { Rules } from './rules.ts';
import type { Settled } from './settled.ts';
import { settlesCollisions } from './settles-collisions.ts';
import type { Step } from './step.ts';

/** The heartbeats of a leader. Their answers show whether it can still get anything decided. protocol.md 4.9. */
export class Heartbeats {
  readonly #self: number;
  readonly #nodes: number;
  readonly #rules: Rules;
  readonly #learner: Learner;
  readonly #settled: Settled;
  readonly #answers: HeartbeatAnswers;
  /** The latest fast votes, which also show that a node is up. */
  readonly #votes: HeartbeatAnswers;
  /** The time of the heartbeat that is to confirm which nodes answer; null: no confirmation is pending. */
  #checkedAtMs: number | null = null;
  #isIrreplaceable = false;

  constructor(
    { self, names }: Pick<ReplicaConfiguration, 'self' | 'names'>,
    rules: Rules,
    learner: Learner,
    settled: Settled,
  ) {
    this.#rules = rules;
    this.#self = self;
    this.#nodes = names.length;
    this.#learner = learner;
    this.#settled = settled;
    this.#answers = new HeartbeatAnswers(self, names.length);
    this.#votes = new HeartbeatAnswers(self, names.length);
  }

  /** This node begins to lead; all nodes count as answering at first. */
  restart(step: Step): void {
    this.#answers.restart(step);
    this.#isIrreplaceable = false;
    this.#checkedAtMs = null;
  }

  /** True from the time when the answering nodes can decide but contain no phase-1 quorum, until they contain one again. */
  get isIrreplaceable(): boolean {
    return this.#isIrreplaceable;
  }

  /**
   * Sends the regular heartbeat of `round`. An irreplaceable leader that is cut off sends a probe instead: it keeps its round in case
   * the nodes come back, but does not keep its followers from electing another leader.
   */
  beat(round: Round, quorums: QuorumFamily, isFast: boolean, step: Step): void {
    const answering = this.answering(step);
    this.#isIrreplaceable =
      this.#rules.isIrreplaceable(answering, quorums) &&
      (this.#isIrreplaceable || this.#mayDecide(answering, quorums, isFast));
    if (this.#isIrreplaceable && this.isCutOff(quorums, isFast, step))
      broadcastExcept(1 << this.#self, this.#nodes, { kind: 'probe', round }, step);
    else this.#send(round, step);
  }

  onAnswer(from: number, step: Step): void {
    this.#answers.record(from, step);
  }

  onVote(from: number, step: Step): void {
    this.#votes.record(from, step);
  }

  /** The nodes that answered recently, this one included. */
  answering(step: Step): NodeSet {
    return this.#answers.latest(step);
  }

  /**
   * True once nodes that satisfy `isEnough` are known to be up: they voted within the last tick, or answered after an extra heartbeat of
   * `round` was sent. Call it on every tick. A node counts as answering for some time after its crash, so that is not enough.
   */
  confirms(isEnough: (nodes: NodeSet) => boolean, round: Round, step: Step): boolean {
    const answering = this.answering(step);
    if (!isEnough(answering)) {
      this.#checkedAtMs = null;
      return false;
    }
    if (isEnough(answering & this.#votes.after(step.nowMs - step.pace.tickMs))) return true;
    if (this.#checkedAtMs === null) {
      this.#checkedAtMs = step.nowMs;
      this.#send(round, step);
    }
    return isEnough(answering & this.#answers.after(this.#checkedAtMs));
  }

  /**
   * True once an election timeout has passed without enough answers for these quorums. `isFast`: a fast round is open. The leader
   * then needs a fast quorum, a phase-1 quorum to change to a classic round, or enough nodes to recover every instance. Without any
   * of these it must stop its heartbeats, which keep followers from joining a candidate that reaches more nodes.
   */
  isCutOff(quorums: QuorumFamily, isFast: boolean, step: Step): boolean {
    return this.#answers.areTooFew((answering) => this.#mayDecide(answering, quorums, isFast), step);
  }

  #mayDecide(answering: NodeSet, quorums: QuorumFamily, isFast: boolean): boolean {
    if (!quorums.isClassic(answering)) return false;
    return !isFast || quorums.isFast(answering) || quorums.isPhase1(answering) || settlesCollisions(answering, quorums);
  }

  #send(round: Round, step: Step): void {
    const { highestSeen, chosenThrough } = this.#learner;
    const heartbeat = {
      kind: 'heartbeat',
      round,
      next: highestSeen + 1,
      chosenThrough,
      ...this.#settled.ofAll,
    } as const;
    const message = this.#isIrreplaceable ? ({ ...heartbeat, irreplaceable: true } as const) : heartbeat;
    broadcastExcept(1 << this.#self, this.#nodes, message, step);
  }
}
