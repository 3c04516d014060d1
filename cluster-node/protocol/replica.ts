import { assertNever } from '#foundation';
import type { ReplicaConfiguration } from './configuration.ts';
import type { Effects, ReplicaEvent } from './effects.ts';
import { HeartbeatAnswers } from './heartbeat-answers.ts';
import { MessageHandler } from './message-handler.ts';
import { electionTimeoutMinMs, type Pace, paceOf } from './pace.ts';
import type { ReadBasis } from './read-index.ts';
import type { JournalRecord } from './records.ts';
import { type ReplicaDescription, type ReplicaStatus, statusOf } from './replica-status.ts';
import { restoreRecord } from './restore-record.ts';
import { makeRoles, type Roles } from './roles.ts';
import type { Round } from './round.ts';
import { Rounds } from './rounds.ts';
import type { Rules } from './rules.ts';
import type { StateMachine } from './state-machine.ts';
import { Step } from './step.ts';
import { Timers } from './timers.ts';

/**
 * One node of the replicated state machine, in all roles: a deterministic function of its events and of their times,
 * without any IO.
 */
export class Replica {
  readonly #self: number;
  readonly #rules: Rules;
  readonly #rounds: Rounds;
  readonly #roles: Roles;
  readonly #messages: MessageHandler;
  readonly #timers: Timers;
  /** The nodes that sent something recently, for `Rules.quorums`. */
  readonly #heard: HeartbeatAnswers;
  readonly #alarms: string[] = [];
  #isRestarted = false;
  #votesInSnapshot = 0;
  #pace: Pace = paceOf(electionTimeoutMinMs);
  /** The time of the latest step. */
  #nowMs = 0;

  constructor(configuration: ReplicaConfiguration, rules: Rules, stateMachine: StateMachine) {
    const { self } = configuration;
    this.#self = self;
    this.#rules = rules;
    this.#heard = new HeartbeatAnswers(self, configuration.names.length);
    this.#rounds = new Rounds(configuration.quorums, rules, (quorums) =>
      rules.quorums(quorums, () => this.#heard.latest({ nowMs: this.#nowMs, pace: this.#pace })),
    );
    this.#roles = makeRoles(configuration, rules, this.#rounds, stateMachine, this.#alarms);
    this.#messages = new MessageHandler(self, this.#roles, this.#rounds);
    this.#timers = new Timers(this.#roles);
  }

  /** Restores the state from one record of the journal. Takes all records in order, before the first `step`. */
  restore(record: JournalRecord): void {
    this.#isRestarted = true;
    this.#roles.leadership.onRestart();
    if (record.kind === 'snapshot') this.#votesInSnapshot = record.votes;
    restoreRecord(record, this.#roles, this.#rules);
  }

  /** The acceptor's promise for all instances and its number of votes, for the journal record of a start. */
  get memory(): Readonly<{ promised: Round; votes: number }> {
    const { promised, votes } = this.#roles.acceptor;
    return { promised, votes: votes + this.#votesInSnapshot };
  }

  /** No node will ask for the instances up to this one, so a snapshot may replace them. */
  get forgottenThrough(): number {
    return this.#roles.learner.forgottenThrough;
  }

  /** The basis for a read outside the log that arrives now; null while this node does not lead. */
  get readBasis(): ReadBasis | null {
    return this.#roles.reads.basis;
  }

  get status(): ReplicaStatus {
    return statusOf(this.#roles, this.#rounds, this.#alarms);
  }

  /**
   * The complete state, for comparison: replicas with equal descriptions behave identically from then on, provided that
   * rounds are by request, reads go through the log and no time passes.
   */
  describe(): ReplicaDescription {
    const { acceptor, catchUp, coordinator, leadership, learner, pending } = this.#roles;
    return {
      learner: learner.describe(),
      acceptor: acceptor.describe(),
      coordinator: coordinator.describe(),
      office: leadership.describe(),
      rest: [catchUp.describe(), pending.all(), this.#rounds.latest, this.#rounds.settled],
    };
  }

  /**
   * Handles `event` and returns the effects that it requests. `nowMs`: monotonic milliseconds; `wallMs`: the wall
   * clock, on which no correct rule depends.
   */
  step(event: ReplicaEvent, nowMs: number, wallMs: number = nowMs): Effects {
    const step = new Step(this.#pace, this.#rules.clockMs(nowMs, wallMs), wallMs);
    this.#nowMs = step.nowMs;
    const { learner, settled } = this.#roles;
    const notedThrough = learner.chosenThrough;
    this.#handle(event, step);
    for (const effect of step.effects) {
      const { kind } = effect;
      if (kind === 'alarm') this.#alarms.push(effect.message);
      // earlier notes are written with this record at the latest, and everything sent from now on waits for it
      else if (kind === 'persist') settled.onRecorded(this.#self, notedThrough);
    }
    return step.effects;
  }

  #handle(event: ReplicaEvent, step: Step): void {
    const { commands, coordinator, execution, initiative, leadership, reads } = this.#roles;
    switch (event.kind) {
      case 'start':
        if (this.#isRestarted) reads.honourForgottenLeases(step);
        execution.executeReady(step);
        if (!initiative.isOwn) return;
        this.#timers.start(step);
        return leadership.start(step);
      case 'message':
        this.#heard.record(event.from, step);
        return this.#messages.onMessage(event.from, event.message, step);
      case 'command':
        return commands.onCommand(event.value, step);
      case 'timer':
        return this.#timers.onTimer(event.timer, step);
      case 'begin-round':
        return leadership.begin(event.roundKind, step);
      case 'recover':
        return coordinator.recover(event.instance, step);
      case 'rounds-by-timeouts':
        if (!initiative.take()) return;
        coordinator.dropWish();
        return this.#timers.start(step);
      case 'pace':
        this.#pace = paceOf(event.electionTimeoutMs, this.#rules.electionShare);
        return;
      default:
        return assertNever(event);
    }
  }
}
