import type { Answer } from '../client-protocol.ts';
import type { Value } from './value.ts';

/**
 * The outcome of a command. `rejected`: it is in the log and has no effect. `unavailable`: it was applied once, and its
 * result is no longer stored.
 */
export type CommandOutcome =
  | Readonly<{ kind: 'ok'; value: Answer }>
  | Readonly<{ kind: 'rejected'; reason: string; value: string | number | boolean | null }>
  | Readonly<{ kind: 'unavailable'; reason: string }>;

/** The replicated state machine: a deterministic function of the applied values, sessions included. */
export interface StateMachine {
  /** Applies `value`. A duplicate changes nothing and returns the first outcome. */
  apply(value: Value): Readonly<{ outcome: CommandOutcome; isDuplicate: boolean }>;
  /** The outcome of a command that was applied before, else null. */
  outcomeOf(value: Value): CommandOutcome | null;
  /** Loads a snapshot into a new state machine. */
  restore(state: string): void;
  /** The result of a read in the state of this replica; null for other commands. */
  readLocally(value: Value): CommandOutcome | null;
}
