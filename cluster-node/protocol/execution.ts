import type { Acceptor } from './acceptor.ts';
import type { Learner } from './learner.ts';
import type { PendingCommands } from './pending-commands.ts';
import type { QuorumChanges } from './quorum-changes.ts';
import type { Reads } from './reads.ts';
import type { Snapshot } from './records.ts';
import type { Rules } from './rules.ts';
import type { CommandOutcome, StateMachine } from './state-machine.ts';
import type { Step } from './step.ts';
import { noOp, type Value } from './value.ts';

/** The roles that decide which commands may be executed, and the roles that are informed afterwards. */
type ExecutingRoles = Readonly<{ acceptor: Acceptor; learner: Learner; reads: Reads }>;

/**
 * Executes chosen commands strictly in the order of instances, and answers the clients of this node: a command after
 * its execution, a read once the instance that it needs is executed. protocol.md 4.5 to 4.7.
 */
export class Execution {
  readonly #rules: Rules;
  readonly #stateMachine: StateMachine;
  readonly #changes: QuorumChanges;
  readonly #pending: PendingCommands;
  readonly #acceptor: Acceptor;
  readonly #learner: Learner;
  readonly #reads: Reads;
  #executedAtWallMs = Number.NEGATIVE_INFINITY;

  /** `pending`: the commands of this node's clients that are not executed yet. */
  constructor(
    rules: Rules,
    stateMachine: StateMachine,
    changes: QuorumChanges,
    pending: PendingCommands,
    { acceptor, learner, reads }: ExecutingRoles,
  ) {
    this.#rules = rules;
    this.#stateMachine = stateMachine;
    this.#changes = changes;
    this.#pending = pending;
    this.#acceptor = acceptor;
    this.#learner = learner;
    this.#reads = reads;
  }

  /** Continues after a snapshot, as if its instances had been executed and forgotten. */
  restore(snapshot: Snapshot): void {
    this.#stateMachine.restore(snapshot.state);
    this.#changes.restore(snapshot);
    this.#learner.beginAfter(snapshot.instance);
    this.#acceptor.forgetThrough(snapshot.instance);
  }

  /** True when `value` is known to be chosen, so that proposing it again is useless. */
  isSettled(value: Value): boolean {
    return this.#learner.isWaiting(value) || this.outcomeOf(value) !== null;
  }

  /** The outcome of a command that was executed before, else null. */
  outcomeOf(value: Value): CommandOutcome | null {
    return this.#changes.outcomeOf(value) ?? this.#stateMachine.outcomeOf(value);
  }

  /** Executes all commands that are ready. */
  executeReady(step: Step): void {
    this.#changes.advance(step);
    for (let next = this.#takeNext(); next !== null; next = this.#takeNext()) {
      const { instance, value } = next;
      const isExecuted = value !== noOp && this.#rules.executes(step.wallMs, this.#executedAtWallMs);
      const { outcome, isDuplicate } = isExecuted
        ? (this.#changes.resultOf(instance, value) ?? this.#stateMachine.apply(value))
        : { outcome: null, isDuplicate: false };
      if (isExecuted) this.#executedAtWallMs = step.wallMs;
      this.#acceptor.onApplied(value);
      step.trace({ kind: 'applied', instance, value, duplicate: isDuplicate });
      if (outcome !== null && this.#pending.remove(value)) step.answer(value, outcome);
    }
    this.#answerReads(step);
  }

  #answerReads(step: Step): void {
    for (const value of this.#reads.takeReady(this.#learner.applied)) {
      const outcome = this.#stateMachine.readLocally(value);
      if (outcome !== null) step.answer(value, outcome);
    }
  }

  #takeNext(): Readonly<{ instance: number; value: Value }> | null {
    return this.#reads.mayExecuteNext() ? this.#learner.takeNext() : null;
  }
}
