import type { NodeSet, QuorumFamily } from '#quorums';
import { broadcast, broadcastExcept } from './broadcast.ts';
import { ClassicStep } from './classic-step.ts';
import type { ReplicaConfiguration } from './configuration.ts';
import type { PickCase } from './decide.ts';
import { FastChoice, hasFastQuorums } from './fast-choice.ts';
import { FastStep } from './fast-step.ts';
import { Heartbeats } from './heartbeats.ts';
import type { Initiative } from './initiative.ts';
import type { Learner } from './learner.ts';
import type { ChosenEntry, Message, MessageOf } from './messages.ts';
import { OpenProposals } from './open-proposals.ts';
import { PhaseOne } from './phase-one.ts';
import { type PickBasis, Picking } from './picking.ts';
import { settledCommand } from './quorum-changes.ts';
import type { Recovery } from './recovery.ts';
import { noRound, type Round, type RoundKind, roundKind, roundOf, withStep } from './round.ts';
import type { Rounds } from './rounds.ts';
import type { Rules } from './rules.ts';
import type { Settled } from './settled.ts';
import type { Step } from './step.ts';
import { noOp, type Value } from './value.ts';

/**
 * `idle`: another node leads, or none. `asking`: phase 1 runs. `classic`: assigns commands to instances in step 0.
 * `draining`: assigns no more commands, so that step 0 ends before step 1 begins. `fast`: ANY of step 1 has been sent.
 */
export type CoordinatorMode = 'idle' | 'asking' | 'classic' | 'draining' | 'fast';

/**
 * A coordinator as plain data. `next`: the instance of the next command, once it leads; `recovers`: the collisions that it is
 * recovering.
 */
export type CoordinatorDescription = Readonly<{
  mode: CoordinatorMode;
  round: Round;
  next: number;
  recovers: ReturnType<FastStep['describe']>;
  reports: ReturnType<PhaseOne['describe']>;
  rest: unknown;
}>;

/**
 * How a round begins. `wish`: the kind of round that was requested; null: the coordinator decides. `followsNack`: a
 * nack refused the previous round. `isNew`: this node has no journal and knows of no round.
 */
type Beginning = Readonly<{ wish: RoundKind | null; followsNack: boolean; isNew: boolean }>;

/**
 * The coordinator of one node. Once a phase-1 quorum has promised step 0 of its round, it completes the instances that
 * earlier rounds left undecided, and leads. In step 0 it assigns commands to instances. When all of these are decided,
 * it may open step 1 with ANY, and it recovers colliding instances in a later step. The way back to classic is a new round
 * with a new phase 1. protocol.md 4.2 to 4.4, 4.9 and 4.11.
 */
export class Coordinator {
  readonly #configuration: ReplicaConfiguration;
  readonly #rounds: Rounds;
  readonly #rules: Rules;
  readonly #learner: Learner;
  readonly #initiative: Initiative;
  readonly #fastChoice: FastChoice;
  readonly #heartbeats: Heartbeats;
  readonly #proposals: OpenProposals;
  readonly #classicStep: ClassicStep;
  readonly #fastStep: FastStep;
  readonly #picking: Picking;
  #mode: CoordinatorMode = 'idle';
  #round: Round = noRound;
  #phaseOne: PhaseOne | null = null;
  #ledSinceMs = 0;
  #recoveredThrough = 0;
  #drainingSinceMs = 0;
  readonly decisions: Record<'fast' | 'classic', number> = { fast: 0, classic: 0 };

  constructor(
    configuration: ReplicaConfiguration,
    rules: Rules,
    rounds: Rounds,
    { learner, settled }: Readonly<{ learner: Learner; settled: Settled }>,
    initiative: Initiative,
  ) {
    this.#configuration = configuration;
    this.#rounds = rounds;
    this.#rules = rules;
    this.#learner = learner;
    this.#initiative = initiative;
    this.#proposals = new OpenProposals(this.#rounds.nodes, rules, learner);
    this.#classicStep = new ClassicStep(this.#proposals);
    this.#fastStep = new FastStep(configuration, rules, rounds, learner, this.#proposals);
    this.#picking = new Picking(configuration, rules, rounds, learner, this.#fastStep.rivals);
    this.#fastChoice = new FastChoice();
    this.#heartbeats = new Heartbeats(configuration, rules, learner, settled);
  }

  get mode(): CoordinatorMode {
    return this.#mode;
  }

  /** Step 0 of the latest round that this coordinator began. */
  get round(): Round {
    return this.#round;
  }

  get leads(): boolean {
    return this.#mode !== 'idle' && this.#mode !== 'asking';
  }

  /** Whether too few nodes answer this leader to elect another one. */
  get isIrreplaceable(): boolean {
    return this.#heartbeats.isIrreplaceable;
  }

  /** The highest instance that phase 1 of this round found in use. Everything chosen earlier is at or below it. */
  get recoveredThrough(): number {
    return this.#recoveredThrough;
  }

  /** The number of detected collisions. Each of them was recovered or is being recovered. */
  get collisions(): Readonly<Record<'certain' | 'suspected', number>> {
    return this.#fastStep.collisions;
  }

  /** The number of occurrences of each case of PICK. */
  get picks(): Readonly<Record<PickCase, number>> {
    return this.#picking.counts;
  }

  /** The complete state while rounds are by request, for comparison: coordinators with equal descriptions behave identically. */
  describe(): CoordinatorDescription {
    const mode = this.#mode;
    const round = this.#round;
    if (mode === 'idle') return { mode, round, next: 0, recovers: [], reports: [], rest: null };
    const { from, followsNack } = this.#phaseOne ?? { from: 0, followsNack: false };
    const begun = [from, followsNack, this.#fastChoice.wished, mode === 'fast' ? this.#fastStep.from : 0];
    return {
      mode,
      round,
      next: mode === 'asking' ? 0 : this.#classicStep.next,
      recovers: this.#fastStep.describe(),
      reports: mode === 'asking' ? (this.#phaseOne?.describe() ?? []) : [],
      rest: [begun, this.#classicStep.waiting, this.#proposals.describe()],
    };
  }

  /** Milliseconds since it began to lead; 0 while it does not lead. */
  ledForMs(step: Step): number {
    return this.leads ? step.nowMs - this.#ledSinceMs : 0;
  }

  /** Restores from the journal a round that this node began. */
  restoreBegan(round: Round): void {
    if (round > this.#round) this.#round = round;
  }

  /**
   * Begins a round above `highestSeen`, with the latest quorums. Its phase 1 finds the instances that previous rounds left undecided.
   * Does nothing while this node has not learned the quorums of the rounds that it has seen. protocol.md 2.1 *Phase1a*.
   */
  begin(highestSeen: Round, { wish, followsNack, isNew }: Beginning, step: Step): void {
    const n = this.#rules.nextNumber([highestSeen, this.#round], this.#rounds.latest);
    const round = roundOf(n, this.#configuration.self, 0);
    if (!this.#rounds.knows(round)) return this.stepDown(step);
    this.#forget();
    this.#fastChoice.wish(wish);
    this.#round = round;
    this.#mode = 'asking';
    const from = this.#rules.asksFrom(this.#learner.chosenThrough, this.#learner.highestChosen);
    this.#phaseOne = new PhaseOne(this.#round, from, this.#rounds.nodes, this.#rules, followsNack);
    step.persist({ kind: 'began', round: this.#round });
    this.#traceRound(this.#round, 'began', step);
    this.#phaseOne.ask(this.#lastAsked, this.#rounds, step);
    if (this.#rules.leadsUnasked(this.#configuration.self, isNew)) this.#lead(this.#phaseOne, step);
  }

  /** Drops the request for a certain kind of round. */
  dropWish(): void {
    this.#fastChoice.wish(null);
  }

  /** Stops leading, because another node has a higher round or too few nodes answer. */
  stepDown(step: Step): void {
    if (this.#mode === 'idle') return;
    this.#traceRound(this.#round, 'deposed', step);
    this.#forget();
    this.#mode = 'idle';
  }

  /** Collects a report. Returns the decisions in it, which the learner has to know before `proceed` is called. */
  onPhase1b(from: number, message: MessageOf<'phase1b'>): readonly ChosenEntry[] {
    return this.#mode === 'asking' && this.#phaseOne !== null ? this.#phaseOne.add(from, message) : [];
  }

  /** Starts to lead if a phase-1 quorum has reported. Steps 4 and 5 of protocol.md 4.2. */
  proceed(step: Step): void {
    const phaseOne = this.#phaseOne;
    if (this.#mode !== 'asking' || phaseOne === null) return;
    if (phaseOne.suffices(this.#rounds)) this.#lead(phaseOne, step);
    else phaseOne.askItself(this.#configuration.self, this.#rounds, step);
  }

  #lead(phaseOne: PhaseOne, step: Step): void {
    const last = Math.max(phaseOne.highestVoted, this.#learner.highestChosen, phaseOne.from - 1);
    this.#mode = 'classic';
    this.#ledSinceMs = step.nowMs;
    this.#recoveredThrough = last;
    this.#classicStep.open(this.#round, last + 1);
    this.#learner.see(last);
    this.#heartbeats.restart(step);
    this.#traceRound(this.#round, 'led', step);
    const first = Math.min(phaseOne.from, this.#learner.chosenThrough + 1);
    const finished = this.#rules.finishesThrough(last, hasFastQuorums(this.#family));
    const round = this.#round;
    const from = this.#rounds.firstAsked(round);
    for (let instance = first; instance <= finished; instance += 1) {
      if (this.#learner.isChosen(instance)) continue;
      this.#pick(instance, { round, from, reports: phaseOne.reportsOf(instance) }, step);
    }
    this.#heartbeat(step);
    const setting = this.#rounds.settingOf(round);
    if (setting > this.#rounds.settled && this.#mode === 'classic')
      this.#classicStep.assign(settledCommand(setting), step);
    this.#considerFast(step);
    if (this.#mode === 'classic') this.#classicStep.assignWaiting(step);
  }

  /**
   * Finds an instance for a command. In a fast round it sends the command to all acceptors, which vote for it in their
   * first free instance.
   */
  onForward(value: Value, step: Step): void {
    if (this.#proposals.holds(value) || this.#learner.isWaiting(value)) return;
    if (this.#rules.mayAssign(this.#mode)) this.#classicStep.assign(value, step);
    else if (this.#mode === 'fast') this.#propose(value, step);
    else if (this.#mode !== 'idle') this.#classicStep.keepWaiting(value);
  }

  /** Handles a command that node `home` proposed to all acceptors. */
  onProposal(home: number, value: Value): void {
    if (this.#mode === 'fast' && this.#initiative.isOwn && home !== this.#configuration.self)
      this.#fastStep.homes.onProposal(home, value);
  }

  /** Handles a vote that the learner has counted and that completed no quorum. */
  onVote(from: number, vote: MessageOf<'phase2b'>, step: Step): void {
    if (this.#mode !== 'fast' || !this.#initiative.isOwn) return;
    this.#heartbeats.onVote(from, step);
    const awaited = this.#fastStep.awaited(vote.instance, this.#heartbeats.answering(step));
    this.#complete(this.#fastStep.onVote(from, vote, awaited, step), step);
    if (this.#mode !== 'fast') return; // after an alarm
    for (const recovery of this.#fastStep.recoverAround(vote.instance, awaited, step)) this.#complete(recovery, step);
  }

  /** Recovers `instance` of its open fast round on request. This is safe at any time, with or without a collision. */
  recover(instance: number, step: Step): void {
    if (this.#mode === 'fast') this.#complete(this.#fastStep.recover(instance, step), step);
  }

  onPhase1bInstance(from: number, message: MessageOf<'phase1b-instance'>, step: Step): void {
    if (this.#mode === 'fast') this.#complete(this.#fastStep.onReport(from, message), step);
  }

  /**
   * Announces a decision that this node counted to all other nodes. Returns false if this node does not lead the round of the
   * decision.
   */
  announce(instance: number, value: Value, round: Round, step: Step): boolean {
    if (!this.leads || withStep(round, 0) !== this.#round) return false;
    const kind = this.#rounds.kindOf(round);
    this.decisions[kind] += 1;
    if (this.#mode === 'fast' && instance >= this.#fastStep.from) this.#fastChoice.record(kind === 'fast');
    const next = this.#learner.highestSeen + 1;
    const message: Message = { kind: 'chosen', entries: [[instance, value]], next, vouched: true };
    broadcastExcept(1 << this.#configuration.self, this.#rounds.nodes, message, step);
    return true;
  }

  /**
   * Stops the work on a decided instance, and proposes its losing values again. `isExecuted`: whether a command has been executed.
   */
  onChosen(
    instance: number,
    value: Value,
    lost: readonly Value[],
    isExecuted: (value: Value) => boolean,
    step: Step,
  ): void {
    if (this.#mode === 'idle') return;
    this.#proposals.settle(instance);
    this.#fastStep.settle(instance, value, step);
    this.#classicStep.onChosen(instance, value);
    if (this.#mode === 'fast') {
      for (const loser of lost) {
        if (loser === noOp || this.#learner.isWaiting(loser)) continue;
        // An acceptor that votes once more for a command that is in hand would leave a hole, which delays all later commands.
        if (!isExecuted(loser) && !this.#isBeingRecovered(loser)) this.#propose(loser, step);
      }
    }
    if (this.#mode === 'draining' && this.#proposals.isEmpty) this.#open(step);
  }

  onHeartbeatAck(from: number, round: Round, step: Step): void {
    if (round === this.#round) this.#heartbeats.onAnswer(from, step);
  }

  /**
   * Sends heartbeats, repeats unanswered messages, recovers suspected collisions, and chooses between fast and classic.
   */
  tick(isHeartbeatDue: boolean, step: Step): void {
    if (this.#mode === 'asking') {
      this.#phaseOne?.askAgain(this.#lastAsked, this.#rounds, step);
      return;
    }
    if (this.#mode === 'idle') return;
    if (isHeartbeatDue) this.#heartbeat(step);
    this.#proposals.resend(step);
    this.#fastStep.resend(step);
    if (this.#mode === 'fast')
      for (const recovery of this.#fastStep.suspect(this.#heartbeats.answering(step), step))
        this.#complete(recovery, step);
    this.#considerFast(step);
  }

  /** True once an election timeout has passed without answers from enough nodes for a decision. */
  isCutOff(step: Step): boolean {
    return this.leads && this.#heartbeats.isCutOff(this.#family, this.#mode === 'fast', step);
  }

  /**
   * True when a new round should replace this one, because the quorums have been changed or the open fast round is not worth keeping.
   * Its first promises end this round, so the nodes that it needs must be known to be up. protocol.md 4.11 and 4.12.
   */
  needsNewRound(step: Step): boolean {
    if (!this.leads) return false;
    const givesUp =
      this.#mode === 'fast' && this.#fastChoice.shouldGiveUp(this.#heartbeats.answering(step), this.#family);
    const isEnough = (nodes: NodeSet): boolean =>
      this.#allowsNewQuorums(nodes) || (givesUp && this.#family.isPhase1(nodes));
    if (!this.#heartbeats.confirms(isEnough, this.#round, step)) return false;
    if (!this.#allowsNewQuorums(this.#heartbeats.answering(step))) this.#fastChoice.pause(step.nowMs);
    return true;
  }

  /** True when the quorums have been changed, and `nodes` suffice for a round with the new ones. */
  #allowsNewQuorums(nodes: NodeSet): boolean {
    const { latest } = this.#rounds;
    if (latest === this.#rounds.settingOf(this.#round)) return false;
    const next = roundOf(this.#rules.nextNumber([this.#round], latest), this.#configuration.self, 0);
    // without a classic quorum of the new setting nothing could be chosen, not even a change back
    if (!this.#rounds.familyOf(next).isClassic(nodes)) return false;
    return this.#rounds.phase1Families(next).every((quorums) => quorums.isPhase1(nodes));
  }

  /** This node's acceptor, which is asked for a promise last. Null for rounds by request, which a test controls. */
  get #lastAsked(): number | null {
    return this.#initiative.isOwn ? this.#configuration.self : null;
  }

  /** The quorums of the latest round that this coordinator began. */
  get #family(): QuorumFamily {
    return this.#rounds.familyOf(this.#round);
  }

  #forget(): void {
    this.#phaseOne = null;
    this.#proposals.clear();
    this.#fastStep.clear();
    this.#classicStep.clear();
  }

  /** Picks a value for one instance and sends its 2a. Steps down if the node has to stop instead. */
  #pick(instance: number, basis: PickBasis, step: Step): void {
    const value = this.#picking.pick(instance, basis, step);
    if (value === null) return this.stepDown(step);
    // The nodes whose commands wait for a recovery get its votes too.
    const homes = this.#fastStep.homes.waitingFor(instance);
    this.#proposals.send(instance, basis.round, value, step, homes);
  }

  /** Whether a recovery of this coordinator or of the acceptors may choose `value`. */
  #isBeingRecovered(value: Value): boolean {
    if (this.#proposals.holds(value)) return true;
    return this.#rounds.areRecoveredByAcceptors(this.#round) && this.#learner.hasVotesFor(value);
  }

  #propose(value: Value, step: Step): void {
    broadcast(this.#rounds.nodes, { kind: 'propose', value, next: this.#learner.highestSeen + 1 }, step);
  }

  #considerFast(step: Step): void {
    if (this.#mode === 'draining' && step.nowMs - this.#drainingSinceMs > 2 * step.pace.electionTimeoutMs) {
      this.#mode = 'classic';
      this.#fastChoice.pause(step.nowMs);
      this.#classicStep.assignWaiting(step);
    }
    if (this.#mode !== 'classic') return;
    if (!this.#fastChoice.mayOpen(this.#heartbeats.answering(step), this.#family, step.nowMs)) return;
    this.#mode = 'draining';
    this.#drainingSinceMs = step.nowMs;
    if (this.#proposals.isEmpty) this.#open(step);
  }

  /** Opens step 1 with ANY, for all instances after those of step 0, which are decided. */
  #open(step: Step): void {
    this.#mode = 'fast';
    const { next } = this.#classicStep;
    const from = this.#rules.anyFrom(next, this.#phaseOne?.from ?? next);
    this.#traceRound(withStep(this.#round, 1), 'opened-fast', step);
    this.#fastStep.open(this.#round, from, this.#heartbeats.answering(step), step);
    for (const value of this.#classicStep.takeWaiting()) this.onForward(value, step);
  }

  #heartbeat(step: Step): void {
    const isFast = this.#mode === 'fast';
    this.#heartbeats.beat(this.#round, this.#family, isFast, step);
    if (isFast) this.#fastStep.repeat(step);
  }

  /** Picks a value for a recovery that has enough reports, if there is one. */
  #complete(recovery: Recovery | null, step: Step): void {
    if (recovery !== null) this.#pick(recovery.instance, recovery, step);
  }

  #traceRound(round: Round, what: 'began' | 'led' | 'deposed' | 'opened-fast', step: Step): void {
    step.trace({ kind: 'round', round, roundKind: roundKind(round), what });
  }
}
