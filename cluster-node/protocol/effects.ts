import type { Message } from './messages.ts';
import type { JournalRecord } from './records.ts';
import type { RoundKind } from './round.ts';
import type { CommandOutcome } from './state-machine.ts';
import type { TraceEvent } from './trace-event.ts';
import type { Value } from './value.ts';

export type TimerName = 'election' | 'tick';

/** An event for a replica. Nodes are identified by their index in the configuration. */
export type ReplicaEvent =
  | Readonly<{ kind: 'start' }>
  | Readonly<{ kind: 'message'; from: number; message: Message }>
  /** A client of this node requests a command. Repeating a request is harmless. */
  | Readonly<{ kind: 'command'; value: Value }>
  | Readonly<{ kind: 'timer'; timer: TimerName }>
  /**
   * A request to begin a round above all known ones. `classic`: it stays in step 0 until it ends. `fast`: its fast step
   * opens as soon as the steps before allow it, whether or not a fast quorum answers.
   */
  | Readonly<{ kind: 'begin-round'; roundKind: RoundKind }>
  /** A request to recover `instance` of the open fast round, as if it had been undecided for too long. */
  | Readonly<{ kind: 'recover'; instance: number }>
  /** Changes a node from rounds by request to rounds by timeouts. */
  | Readonly<{ kind: 'rounds-by-timeouts' }>
  /** Sets the minimum election timeout, which follows from the measured duration of syncs. */
  | Readonly<{ kind: 'pace'; electionTimeoutMs: number }>;

/**
 * An action that a replica requests; the runtime performs them in order. Everything after a `persist` waits until that
 * record is on disk. Everything before the first `persist` of a batch may be sent immediately. A `note` is written with the
 * next sync, and nothing waits for it. A timer replaces the running one of the same name, and fires after a random time
 * within its range.
 */
export type Effect =
  | Readonly<{ kind: 'persist'; record: JournalRecord }>
  | Readonly<{ kind: 'note'; record: JournalRecord }>
  | Readonly<{ kind: 'send'; to: number; message: Message }>
  | Readonly<{ kind: 'answer'; value: Value; outcome: CommandOutcome }>
  | Readonly<{ kind: 'timer'; timer: TimerName; minMs: number; maxMs: number }>
  | Readonly<{ kind: 'trace'; event: TraceEvent }>
  /** Something happened that is impossible with safe quorums. `stops`: the node has to stop. */
  | Readonly<{ kind: 'alarm'; message: string; stops: boolean }>;

/** The effects of one step, in order. */
export type Effects = Effect[];
