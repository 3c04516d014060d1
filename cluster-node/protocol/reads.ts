import { assertNever } from '#foundation';
import type { Acceptor } from './acceptor.ts';
import { broadcast } from './broadcast.ts';
import type { ReplicaConfiguration } from './configuration.ts';
import type { Coordinator } from './coordinator.ts';
import type { Learner } from './learner.ts';
import { LeaseGrant, leaseMs } from './lease-grant.ts';
import type { ChosenEntry, Message, MessageOf } from './messages.ts';
import { PendingReads } from './pending-reads.ts';
import { type ReadBasis, ReadIndex } from './read-index.ts';
import type { DecisionSource } from './read-rules.ts';
import type { Rounds } from './rounds.ts';
import type { Rules } from './rules.ts';
import type { Step } from './step.ts';
import type { Value } from './value.ts';
import { Vouching } from './vouching.ts';

/** A message about reads that are not in the log. */
export type ReadMessage = Extract<
  Message,
  { kind: 'read-request' | 'read-index' | 'confirm' | 'confirmation' | 'lease-request' | 'lease-grant' }
>;

/** The roles that reads depend on. */
export type ReadingRoles = Readonly<{ acceptor: Acceptor; learner: Learner; coordinator: Coordinator }>;

/**
 * Reads by index and by lease, for all roles of a node: the home node asks and waits, the leader answers with a read index, and the
 * acceptor confirms and grants leases. protocol.md 4.7.
 */
export class Reads {
  readonly #configuration: ReplicaConfiguration;
  readonly #rules: Rules;
  readonly #roles: ReadingRoles;
  readonly #pending = new PendingReads();
  readonly #vouching = new Vouching();
  readonly #readIndex: ReadIndex;
  readonly #leaseGrant = new LeaseGrant();

  constructor(configuration: ReplicaConfiguration, rules: Rules, rounds: Rounds, roles: ReadingRoles) {
    this.#configuration = configuration;
    this.#rules = rules;
    this.#roles = roles;
    this.#readIndex = new ReadIndex(rules, rounds);
  }

  /**
   * True when reads do not go through the log, so that a decision is executed only when a leader is certain to know it.
   */
  get areVouched(): boolean {
    const { reads } = this.#configuration;
    return reads === 'index' || reads === 'lease';
  }

  /** The basis for a read that arrives now; null while this node does not lead. */
  get basis(): ReadBasis | null {
    const { coordinator, learner } = this.#roles;
    if (!coordinator.leads) return null;
    const instance = this.#rules.readsThrough(coordinator.recoveredThrough, learner.highestChosen);
    return { round: coordinator.round, instance };
  }

  /** The number of reads that this node, as the leader, served with a lease. */
  get leaseReads(): number {
    return this.#readIndex.leaseReads;
  }

  /** True while this node leads and holds a lease. */
  holdsLease(step: Step): boolean {
    const leaseNowMs = this.#leaseClockMs(step);
    return leaseNowMs !== null && this.#readIndex.hasLease(this.#roles.coordinator.round, leaseNowMs);
  }

  /** True while a lease makes this acceptor ignore a 1a of `candidate`. */
  forbids(candidate: number, step: Step): boolean {
    return this.#configuration.reads === 'lease' && this.#leaseGrant.forbids(candidate, this.#rules.leaseNowMs(step));
  }

  /** Sets the number of this incarnation, from the journal. */
  beginIncarnation(incarnation: number): void {
    this.#pending.beginIncarnation(incarnation);
  }

  /** Honours the leases that this node may have granted before a restart. */
  honourForgottenLeases(step: Step): void {
    this.#leaseGrant.keepSilentUntil(this.#rules.leaseNowMs(step) + this.#rules.silenceAfterRestartMs(leaseMs));
  }

  /** Handles a message. Returns true if more commands may be ready for execution. */
  onMessage(from: number, message: ReadMessage, step: Step): boolean {
    switch (message.kind) {
      case 'read-request':
        this.#onRequest(from, message.id, step);
        return false;
      case 'read-index': {
        const known = this.#pending.onIndex(message.id, message.instance);
        if (known === null) return false;
        this.#vouching.vouchThrough(this.#rules.vouchesThrough(message.instance, known));
        return true;
      }
      case 'confirm':
        if (this.#mayConfirm(message)) step.send(from, { ...message, kind: 'confirmation' });
        return false;
      case 'confirmation': {
        const { basis } = this;
        if (basis !== null) this.#readIndex.onConfirmation(from, message, basis, step);
        return false;
      }
      case 'lease-request':
        if (!this.#mayConfirm(message) || !this.#rules.mayGrant(this.forbids(from, step))) return false;
        this.#leaseGrant.grant(from, this.#rules.leaseNowMs(step));
        step.send(from, { ...message, kind: 'lease-grant' });
        return false;
      case 'lease-grant':
        this.#readIndex.onGrant(from, message, this.#roles.coordinator.round, this.#rules.leaseNowMs(step));
        return false;
      default:
        return assertNever(message);
    }
  }

  /**
   * Asks `leader` for the read index that `value` needs. If `value` is null, the index only determines which commands may be
   * executed.
   */
  ask(value: Value | null, leader: number | null, step: Step): void {
    const id = this.#pending.add(value, this.#roles.learner.chosenThrough, step);
    if (id !== null) return this.#askForIndex(id, leader, step);
    if (value === null) return;
    step.answer(value, { kind: 'unavailable', reason: 'too many reads are pending' });
  }

  /** Vouches for decisions that are known from `source`. Returns true if they may be executed. */
  vouch(entries: readonly ChosenEntry[], source: DecisionSource): boolean {
    if (!this.areVouched || !this.#rules.isVouched(source)) return false;
    for (const [instance] of entries) this.#vouching.vouch(instance);
    return true;
  }

  /** True when the next instance may be executed. */
  mayExecuteNext(): boolean {
    if (!this.areVouched) return true;
    const { applied } = this.#roles.learner;
    this.#vouching.executed(applied);
    return this.#vouching.isVouched(applied + 1);
  }

  /** Removes and returns the reads that may be answered once everything up to `applied` is executed. */
  takeReady(applied: number): readonly Value[] {
    return this.#pending.isEmpty ? [] : this.#pending.takeReady(applied);
  }

  /** Repeats unanswered requests, and renews the lease of a leader. */
  tick(leader: number | null, isHeartbeatDue: boolean, step: Step): void {
    if (!this.areVouched) return;
    const { basis } = this;
    if (basis !== null) {
      this.#readIndex.tick(basis, step);
      if (isHeartbeatDue && this.#mayRenewLease(step)) this.#askForLease(basis, step);
    }
    for (const id of this.#pending.takeDue(step)) this.#askForIndex(id, leader, step);
    // a decision from another source may have to be vouched for before this node can execute it
    const { applied, chosenThrough } = this.#roles.learner;
    if (isHeartbeatDue && applied < chosenThrough && !this.#pending.isAsking) this.ask(null, leader, step);
  }

  #onRequest(home: number, id: number, step: Step): void {
    const { basis } = this;
    if (basis === null) return;
    // such a leader may keep its round for a long time, and homes repeat their requests, which would pile up
    const { coordinator } = this.#roles;
    if (coordinator.isIrreplaceable && coordinator.isCutOff(step) && !this.holdsLease(step)) return;
    this.#readIndex.onRequest({ home, id }, basis, this.#leaseClockMs(step), step);
  }

  /** The time by which leases are measured, or null without leases. */
  #leaseClockMs(step: Step): number | null {
    return this.#configuration.reads === 'lease' ? this.#rules.leaseNowMs(step) : null;
  }

  #mayConfirm({ round }: MessageOf<'confirm' | 'lease-request'>): boolean {
    return this.#rules.mayConfirm(round, this.#roles.acceptor.highestPromised);
  }

  #askForIndex(id: number, leader: number | null, step: Step): void {
    if (leader !== null) step.send(leader, { kind: 'read-request', id });
  }

  /**
   * True when a leader should renew its lease. A lease prevents other nodes from leading, so a leader without enough
   * answers lets it expire.
   */
  #mayRenewLease(step: Step): boolean {
    return this.#configuration.reads === 'lease' && !this.#roles.coordinator.isCutOff(step);
  }

  #askForLease({ round }: ReadBasis, step: Step): void {
    const message: Message = { kind: 'lease-request', round, sentAtMs: this.#rules.leaseNowMs(step) };
    broadcast(this.#configuration.names.length, message, step);
  }
}
