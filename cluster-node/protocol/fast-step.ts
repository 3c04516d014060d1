import { fullNodeSet, type NodeSet } from '#quorums';
import { broadcast } from './broadcast.ts';
import { Collisions } from './collisions.ts';
import type { ReplicaConfiguration } from './configuration.ts';
import type { Learner } from './learner.ts';
import type { Message, MessageOf } from './messages.ts';
import type { OpenProposals } from './open-proposals.ts';
import type { Recovery } from './recovery.ts';
import { recoveryReporters } from './recovery-reporters.ts';
import { Rivals, rivalsReach } from './rivals.ts';
import { noRound, type Round, roundOwner, withStep } from './round.ts';
import type { Rounds } from './rounds.ts';
import type { Rules } from './rules.ts';
import type { Step } from './step.ts';
import type { Value } from './value.ts';
import { WaitingHomes } from './waiting-homes.ts';

/**
 * The fast step of a coordinator's round. Sends ANY, which opens instances for votes on proposals, and detects the
 * instances that collide. A recovery with enough reports is returned, so that the coordinator picks a value.
 * protocol.md 4.3 and 4.4.
 */
export class FastStep {
  readonly rivals: Rivals;
  readonly homes: WaitingHomes = new WaitingHomes();
  readonly #rules: Rules;
  readonly #rounds: Rounds;
  readonly #learner: Learner;
  readonly #proposals: OpenProposals;
  readonly #collisions: Collisions;
  #round: Round = noRound;
  #from = 0;
  #reporters: Pick<MessageOf<'any'>, 'reporters'> = {};

  /** `proposals`: the pending 2a messages. An instance that has one needs no recovery. */
  constructor(
    configuration: ReplicaConfiguration,
    rules: Rules,
    rounds: Rounds,
    learner: Learner,
    proposals: OpenProposals,
  ) {
    this.#rules = rules;
    this.#rounds = rounds;
    this.#learner = learner;
    this.#proposals = proposals;
    this.rivals = new Rivals(rounds, learner, proposals);
    this.#collisions = new Collisions(configuration, rules, rounds, learner, this.rivals);
  }

  /** The first open instance. */
  get from(): number {
    return this.#from;
  }

  /** The number of detected collisions, over all rounds. */
  get collisions(): Readonly<Record<'certain' | 'suspected', number>> {
    return this.#collisions.counts;
  }

  /** Opens every instance from `from` on, in step 1 of `round`. `answering`: the nodes that answer heartbeats. */
  open(round: Round, from: number, answering: NodeSet, step: Step): void {
    this.#round = withStep(round, 1);
    this.#from = from;
    this.#reporters = this.#rounds.areRecoveredByAcceptors(round)
      ? { reporters: recoveryReporters(answering, this.#rounds.familyOf(round), roundOwner(round)) }
      : {};
    this.repeat(step);
  }

  /** Repeats ANY, for acceptors that were restarted. */
  repeat(step: Step): void {
    const from = this.#from;
    const next = this.#rules.anyNext(this.#learner.highestSeen, from);
    const any: Message = { kind: 'any', round: this.#round, from, next, ...this.#reporters };
    broadcast(this.#rounds.nodes, any, step);
  }

  /** The nodes whose votes in `instance` are worth waiting for. `answering`: the nodes that answer heartbeats. */
  awaited(instance: number, answering: NodeSet): NodeSet {
    const areSeveralOpen = this.#learner.highestSeen > this.#learner.chosenThrough + 1;
    const voting = areSeveralOpen ? this.rivals.votersAround(instance) : 0;
    return this.#rules.awaited(answering, voting, this.#rounds.familyOf(this.#round));
  }

  /** Handles a vote that the learner has counted and that completed no quorum. */
  onVote(from: number, vote: MessageOf<'phase2b'>, awaited: NodeSet, step: Step): Recovery | null {
    const { instance, round } = vote;
    if (!this.#rounds.isShared(round) || withStep(round, 1) !== this.#round || this.#learner.isChosen(instance))
      return null;
    return this.#collisions.onVote(from, vote, { isPicked: this.#proposals.isIn(instance), awaited }, step);
  }

  /**
   * While some nodes are not awaited, starts the recovery of instances near a vote if the others cannot decide them. Otherwise one
   * acceptor that skips an instance would block the log until a timeout. Returns the recoveries that have enough reports.
   */
  recoverAround(voted: number, awaited: NodeSet, step: Step): readonly Recovery[] {
    this.#collisions.askAround(voted, step);
    if (awaited === fullNodeSet(this.#rounds.nodes) || this.#rounds.areRecoveredByAcceptors(this.#round)) return [];
    const ready: Recovery[] = [];
    for (let instance = Math.max(this.#from, voted - rivalsReach); instance <= voted + rivalsReach; instance += 1) {
      if (this.#learner.isChosen(instance) || this.#proposals.isIn(instance)) continue;
      const recovery = this.#collisions.recoverIfStranded(instance, this.#round, awaited, step);
      if (recovery !== null) ready.push(recovery);
    }
    return ready;
  }

  /** Handles the report of an acceptor on one instance. */
  onReport(from: number, message: MessageOf<'phase1b-instance'>): Recovery | null {
    return this.#collisions.onReport(from, message);
  }

  /**
   * Starts the recovery of instances that have been undecided for too long. It is a generator so that the coordinator
   * picks a value for each before the next one starts.
   */
  *suspect(answering: NodeSet, step: Step): Generator<Recovery> {
    const first = Math.max(this.#from, this.#learner.chosenThrough + 1);
    for (let instance = first; instance <= this.#learner.highestSeen; instance += 1) {
      if (this.#learner.isChosen(instance) || this.#proposals.isIn(instance)) continue;
      const recovery = this.#collisions.suspect(instance, this.#round, this.awaited(instance, answering), step);
      if (recovery !== null) yield recovery;
    }
  }

  /** Starts the recovery of `instance` on request, if it is open, undecided and not being recovered. */
  recover(instance: number, step: Step): Recovery | null {
    if (instance < this.#from || this.#learner.isChosen(instance) || this.#proposals.isIn(instance)) return null;
    return this.#collisions.recover(instance, this.#round, step);
  }

  /** Repeats the requests for missing reports. */
  resend(step: Step): void {
    this.#collisions.resend(step);
  }

  /** Stops the recovery of an instance that chose `value`. */
  settle(instance: number, value: Value, step: Step): void {
    this.#collisions.forget(instance);
    this.#collisions.askAround(instance, step);
    this.homes.onChosen(instance, value);
  }

  /** The running recoveries, for comparison. */
  describe(): ReturnType<Collisions['describe']> {
    return this.#collisions.describe();
  }

  /** Forgets everything when the round is over. */
  clear(): void {
    this.#collisions.clear();
    this.homes.clear();
  }
}
