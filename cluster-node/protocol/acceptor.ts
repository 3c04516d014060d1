import type { NodeSet } from '#quorums';
import { AcceptorMemory, type InstanceState } from './acceptor-memory.ts';
import type { OpenRound } from './acceptor-rules.ts';
import type { Effect } from './effects.ts';
import { FastPlaces } from './fast-places.ts';
import type { ChosenEntry, Message, MessageOf, VoteEntry } from './messages.ts';
import { phase1bParts } from './phase1b-parts.ts';
import { noRound, type Round, roundOwner } from './round.ts';
import type { Rules } from './rules.ts';
import type { Step } from './step.ts';
import { noOp, type Value, type Vote } from './value.ts';

/**
 * An acceptor as plain data. `open`: the fast round in which it votes for proposals, with the instance of each value.
 */
export type AcceptorDescription = Readonly<{
  promised: Round;
  highestPromised: Round;
  instances: readonly (readonly [number, InstanceState])[];
  open: Readonly<{ round: Round; from: number; places: unknown }> | null;
  cursor: number;
  /** A round above `promised` that is known to have a leader. */
  led: Round;
}>;

/** The acceptor of one node. Safety depends only on the memory of this role. protocol.md 2.1 and 4.1. */
export class Acceptor {
  readonly #rules: Rules;
  readonly #nodes: number;
  readonly #memory: AcceptorMemory;
  readonly #places = new FastPlaces();
  /** Every node has the chosen values up to this instance on disk, so messages about these instances are ignored. */
  #forgottenThrough = 0;
  /** The highest round that is known to have a leader. This acceptor may not have promised it. */
  #led: Round = noRound;

  /** `nodes`: the number of nodes in the cluster. */
  constructor(rules: Rules, nodes: number) {
    this.#rules = rules;
    this.#nodes = nodes;
    this.#memory = new AcceptorMemory(rules);
  }

  /** The promise for all instances. */
  get promised(): Round {
    return this.#memory.promised;
  }

  /** The highest promise for any instance. */
  get highestPromised(): Round {
    return this.#memory.highestPromised;
  }

  /** The number of instances in which it has voted. */
  get votes(): number {
    return this.#memory.votes;
  }

  get highestVoted(): number {
    return this.#memory.highestVoted;
  }

  /** The instance of the next vote in a fast round; a hint for other acceptors. */
  get cursor(): number {
    return this.#places.next;
  }

  /** The fast round in which this acceptor votes for proposals, or null. */
  get openRound(): Round | null {
    return this.#openNow()?.round ?? null;
  }

  /** The complete state, for comparison: acceptors with equal descriptions behave identically from then on. */
  describe(): AcceptorDescription {
    const open = this.#openNow();
    return {
      promised: this.promised,
      highestPromised: this.highestPromised,
      instances: this.#memory.entries(),
      open: open === null ? null : { ...open, places: this.#places.describe() },
      cursor: this.cursor,
      led: this.#led > this.promised ? this.#led : noRound,
    };
  }

  /** Records that `round` has a leader. */
  onLed(round: Round): void {
    if (round > this.#led) this.#led = round;
  }

  voteIn(instance: number): Vote | null {
    return this.#memory.voteIn(instance);
  }

  /** Restores a promise from the journal. */
  restorePromise(round: Round): void {
    this.#memory.promise(round);
  }

  restoreInstancePromise(instance: number, round: Round): void {
    this.#memory.promiseInstance(instance, round);
  }

  restoreVote(instance: number, vote: Vote): void {
    this.#memory.vote(instance, vote);
  }

  /** Phase 1b for all instances from `message.from` on; a repeated 1a gets the same report again. */
  onPhase1a(
    from: number,
    message: MessageOf<'phase1a'>,
    chosen: (from: number) => readonly ChosenEntry[],
    step: Step,
  ): void {
    const { round } = message;
    const before = this.highestPromised;
    const isNew = this.#rules.mayPromise(round, before);
    if (isNew) this.#memory.promise(round);
    else if (round !== this.promised || !this.#rules.repeatsReport(round, before))
      return step.send(from, { kind: 'nack', round, promised: before });
    const report = this.#rules.report(this.#votesFrom(message.from, before), chosen(message.from));
    const tell = phase1bParts(message, report, this.#rules).map(
      (part): Effect => ({ kind: 'send', to: from, message: part }),
    );
    const persist: Effect = { kind: 'persist', record: { kind: 'promise', round } };
    step.effects.push(...(isNew ? this.#rules.promiseEffects(persist, tell) : tell));
  }

  /** Phase 1b for one instance. The promise for the other instances does not change. */
  onPhase1aInstance(from: number, message: MessageOf<'phase1a-instance'>, step: Step): void {
    const { round, instance } = message;
    if (instance <= this.#forgottenThrough) return;
    const vote = this.voteIn(instance);
    const promised = this.#memory.promisedIn(instance);
    const report: Effect = { kind: 'send', to: from, message: { kind: 'phase1b-instance', round, instance, vote } };
    if (this.#rules.mayPromise(round, promised)) {
      this.#memory.promiseInstance(instance, round);
      const persist: Effect = { kind: 'persist', record: { kind: 'promise-instance', instance, round } };
      step.effects.push(...this.#rules.instancePromiseEffects(persist, [report]));
    } else if (round < promised) {
      step.send(from, { kind: 'nack', round, promised });
    } else if (vote?.round === round) {
      step.send(from, { kind: 'phase2b', instance, ...vote });
    } else {
      step.effects.push(report);
    }
  }

  /** Phase 2b for a value that the coordinator picked. */
  onPhase2a(from: number, message: MessageOf<'phase2a'>, step: Step): void {
    const { round, instance, value, homes = 0 } = message;
    if (instance <= this.#forgottenThrough) return;
    const vote = this.voteIn(instance);
    const promised = this.#memory.promisedIn(instance);
    if (this.#rules.mayVote(round, promised, vote)) {
      this.#keepPlace(value, instance);
      const recipients = [from];
      for (let node = 0; node < this.#nodes && homes !== 0; node += 1)
        if (node !== from && (homes & (1 << node)) !== 0) recipients.push(node);
      this.#castVote(instance, { round, value }, recipients, step);
    } else if (vote?.round === round) {
      step.send(from, { kind: 'phase2b', instance, ...vote });
    } else {
      step.send(from, { kind: 'nack', round, promised });
    }
  }

  /** Drops the votes up to `instance`, which no node will ask for. protocol.md 4.8. */
  forgetThrough(instance: number): void {
    if (instance <= this.#forgottenThrough) return;
    this.#memory.forgetThrough(instance);
    this.#places.forgetThrough(instance);
    this.#forgottenThrough = instance;
  }

  /** 2a(round, ANY): from now on a proposal counts like a 2a of the coordinator. */
  onAny(from: number, message: MessageOf<'any'>, step: Step): void {
    const { round, next, reporters } = message;
    if (round < this.promised) return step.send(from, { kind: 'nack', round, promised: this.promised });
    this.#places.open({ round, from: message.from, ...(reporters !== undefined && { reporters }) });
    this.#places.moveTo(next);
  }

  /**
   * Votes for a proposed value in the open fast round, in the lowest instance that is free here and not below `next`,
   * the proposer's hint. A value with a vote in this round gets no second one: the vote is sent again.
   */
  onPropose(
    proposer: number,
    { value, next }: MessageOf<'propose'>,
    isChosen: (instance: number) => boolean,
    step: Step,
  ): void {
    const open = this.#openNow();
    if (open === null) return;
    const { round } = open;
    const recipients = this.#listeners(round, proposer);
    const before = this.#places.instanceOf(value);
    if (before !== undefined) {
      const vote = this.voteIn(before);
      if (vote?.round !== round) return;
      for (const to of recipients) step.send(to, { kind: 'phase2b', instance: before, ...vote });
      return;
    }
    let instance = Math.max(open.from, this.cursor, next);
    while (
      isChosen(instance) ||
      !this.#rules.mayVote(round, this.#memory.promisedIn(instance), this.voteIn(instance))
    ) {
      instance += 1;
    }
    this.#places.continueFrom(this.#rules.nextFastPlace(instance));
    this.#places.add(value, instance);
    this.#castVote(instance, { round, value }, recipients, step);
  }

  /** The nodes whose votes it uses to recover a collision of the fast round `round`; null: it does not recover them. */
  reportersFor(round: Round): NodeSet | null {
    const open = this.#openNow();
    return open?.round === round ? (open.reporters ?? null) : null;
  }

  /** Whether it may vote in `round` without a 2a, to recover a collision in `instance`. */
  mayRecover(instance: number, round: Round): boolean {
    if (instance <= this.#forgottenThrough) return false;
    return this.#rules.mayVote(round, this.#memory.promisedIn(instance), this.voteIn(instance));
  }

  /** Votes without a 2a, to recover a collision in `instance`. */
  recover(instance: number, vote: Vote, step: Step): void {
    this.#keepPlace(vote.value, instance);
    this.#castVote(instance, vote, this.#listeners(vote.round, roundOwner(vote.round)), step);
  }

  /** Moves the next fast vote forward, so that one missed command does not make all later ones collide. */
  realign(next: number): void {
    this.#places.moveTo(next);
  }

  /** `instance` is decided: a value that lost it may get a fast vote in another instance. */
  onChosen(instance: number, value: Value): void {
    this.#places.onChosen(instance, value);
  }

  onApplied(value: Value): void {
    this.#places.onApplied(value);
  }

  /** The recipients of a vote in the fast round `round`, its coordinator first. */
  #listeners(round: Round, proposer: number): readonly number[] {
    const coordinator = roundOwner(round);
    const listeners = [coordinator];
    for (let node = 0; node < this.#nodes; node += 1)
      if (node !== coordinator && this.#rules.hearsVote(node, coordinator, proposer)) listeners.push(node);
    return listeners;
  }

  /** A late proposal of a value that a recovery picked must not get a vote in another instance. */
  #keepPlace(value: Value, instance: number): void {
    if (value !== noOp && this.#places.any !== null && this.#places.instanceOf(value) === undefined)
      this.#places.add(value, instance);
  }

  #castVote(instance: number, vote: Vote, recipients: readonly number[], step: Step): void {
    const before = this.voteIn(instance);
    this.#memory.vote(instance, vote);
    const { round, value } = vote;
    const message: Message = { kind: 'phase2b', round, instance, value };
    const send = (): void => {
      for (const to of recipients) step.send(to, message);
    };
    this.#rules.castVote({ kind: 'vote', instance, round, value }, send, step, before);
  }

  /** The votes to report from instance `from` on; `promised`: the highest promise before the 1a. */
  #votesFrom(from: number, promised: Round): readonly VoteEntry[] {
    const votes: VoteEntry[] = [];
    for (let instance = from; instance <= this.highestVoted; instance += 1) {
      const vote = this.voteIn(instance);
      if (vote === null) continue;
      const { round, value } = this.#rules.reportedVote(vote, promised);
      votes.push([instance, round, value]);
    }
    return votes;
  }

  /** The fast round in which it votes for proposals, unless it has promised a higher one since. */
  #openNow(): OpenRound | null {
    return this.#rules.openRound(this.#places.any, this.promised, this.#led);
  }
}
