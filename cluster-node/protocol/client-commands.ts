import type { Acceptor } from './acceptor.ts';
import { broadcast } from './broadcast.ts';
import type { ReplicaConfiguration } from './configuration.ts';
import type { Coordinator } from './coordinator.ts';
import type { Execution } from './execution.ts';
import type { Leadership } from './leadership.ts';
import type { Message } from './messages.ts';
import type { PendingCommands } from './pending-commands.ts';
import type { Reads } from './reads.ts';
import type { Rules } from './rules.ts';
import type { StateMachine } from './state-machine.ts';
import type { Step } from './step.ts';
import type { Value } from './value.ts';

/** The roles that a command passes through. */
type CommandRoles = Readonly<{
  acceptor: Acceptor;
  coordinator: Coordinator;
  execution: Execution;
  leadership: Leadership;
  reads: Reads;
}>;

/**
 * The commands of this node's clients. A command with a known outcome is answered immediately. Any other is proposed
 * repeatedly until it is executed: to all acceptors while a fast round is open, else to the leader. protocol.md 4.3, 4.6
 * and 4.7.
 */
export class ClientCommands {
  readonly #configuration: ReplicaConfiguration;
  readonly #rules: Rules;
  readonly #stateMachine: StateMachine;
  readonly #pending: PendingCommands;
  readonly #roles: CommandRoles;

  /** `pending`: the commands of this node's clients that are not executed yet. */
  constructor(
    configuration: ReplicaConfiguration,
    rules: Rules,
    stateMachine: StateMachine,
    pending: PendingCommands,
    roles: CommandRoles,
  ) {
    this.#configuration = configuration;
    this.#rules = rules;
    this.#stateMachine = stateMachine;
    this.#pending = pending;
    this.#roles = roles;
  }

  /** Handles the command `value` of a client. */
  onCommand(value: Value, step: Step): void {
    const { leadership, reads } = this.#roles;
    const read = this.#configuration.reads === 'log' ? null : this.#stateMachine.readLocally(value);
    if (read !== null && this.#rules.asksLeader(this.#configuration.reads))
      return reads.ask(value, leadership.leader, step);
    const known = read ?? this.#roles.execution.outcomeOf(value);
    if (known !== null) {
      step.answer(value, known);
    } else if (this.#pending.has(value)) {
      return;
    } else if (this.#pending.add(value, step)) {
      this.#propose(value, step);
    } else {
      step.answer(value, { kind: 'unavailable', reason: 'too many commands are pending' });
    }
  }

  /** Proposes all pending commands again, because a new leader knows none of them. */
  proposeAll(step: Step): void {
    for (const value of this.#pending.all()) this.#propose(value, step);
  }

  /**
   * Proposes overdue commands again. Answers a command instead if another attempt of it was executed; attempts may differ
   * in `acknowledged`.
   */
  tick(step: Step): void {
    for (const value of this.#pending.takeDue(step)) {
      const known = this.#roles.execution.outcomeOf(value);
      if (known === null) this.#propose(value, step);
      else if (this.#pending.remove(value)) step.answer(value, known);
    }
  }

  #propose(value: Value, step: Step): void {
    const { acceptor, coordinator, leadership } = this.#roles;
    if (acceptor.openRound !== null) {
      const message: Message = { kind: 'propose', value, next: acceptor.cursor };
      broadcast(this.#configuration.names.length, message, step);
    } else if (coordinator.mode !== 'idle') {
      coordinator.onForward(value, step);
    } else if (leadership.followed !== null) {
      step.send(leadership.followed, { kind: 'forward', value });
    }
  }
}
