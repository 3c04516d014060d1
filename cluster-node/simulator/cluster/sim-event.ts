import type {
  CommandOutcome,
  Effect,
  JournalRecord,
  KeyValueStore,
  Message,
  Replica,
  ReplicaEvent,
  TraceEvent,
  Value,
} from '#cluster-node';
import type { CrashedAppend } from './sim-disk.ts';
import type { MessageLoss } from './sim-network.ts';

/**
 * All events of a simulated cluster, reported when they happen. Oracles, coverage, diagrams, the hash of the run and
 * its clients observe these events. Nodes are indices; times are milliseconds of virtual time.
 */
export type SimEvent =
  /** A process begins. `tornBytes`: the size of an unfinished append that was cut off its journal. */
  | Readonly<{ kind: 'started'; node: number; tornBytes: number }>
  /** A process has restored its journal, which begins with a snapshot of the instances up to `instance`. It follows `started`. */
  | Readonly<{ kind: 'restored'; node: number; instance: number; replica: Replica; store: KeyValueStore }>
  /** A journal was replaced by `records`, which begin with a snapshot of the instances up to `instance`. */
  | Readonly<{ kind: 'snapshot'; node: number; instance: number; records: readonly JournalRecord[] }>
  /** A replica has handled one input. */
  | Readonly<{ kind: 'stepped'; node: number; input: ReplicaEvent; effects: readonly Effect[] }>
  /** A timer fires in a process that is not paused. */
  | Readonly<{ kind: 'timer'; node: number; timer: string }>
  /** A sync has succeeded. `checksum`: the checksum of the journal frame. */
  | Readonly<{ kind: 'durable'; node: number; records: readonly JournalRecord[]; checksum: number }>
  | Readonly<{ kind: 'failed-sync'; node: number; checksum: number }>
  /** A message leaves its node. */
  | Readonly<{ kind: 'sent'; from: number; to: number; message: Message }>
  /** A message reaches its node. `isTakenIn`: false when no process is ready there; `hash`: the hash of the whole message. */
  | Readonly<{
      kind: 'delivered';
      from: number;
      to: number;
      message: Message;
      sentAtMs: number;
      isTakenIn: boolean;
      hash: number;
    }>
  /** A message does not reach its node. */
  | Readonly<{ kind: 'missed'; from: number; to: number; message: Message; sentAtMs: number; why: MessageLoss }>
  /** A client submits a command to a node. */
  | Readonly<{ kind: 'asked'; node: number; value: Value }>
  | Readonly<{ kind: 'answered'; node: number; value: Value; outcome: CommandOutcome }>
  /** A state machine has executed a command. */
  | Readonly<{ kind: 'executed'; node: number; outcome: CommandOutcome }>
  /** A node traces one of its decisions. */
  | Readonly<{ kind: 'trace'; node: number; trace: TraceEvent }>
  | Readonly<{ kind: 'alarm'; node: number; message: string }>
  /** A process stops itself; a crash follows. */
  | Readonly<{ kind: 'halted'; node: number; reason: string; isAfterFailedSync?: boolean }>
  /** A node does not start, because its journal is damaged. */
  | Readonly<{ kind: 'damaged'; node: number; reason: string }>
  /** A process ends, and with it its connections. */
  | Readonly<{ kind: 'crashed'; node: number; append: CrashedAppend }>
  /** A fault begins or ends at some nodes. `ends`: the `words` of its beginning, or true for all faults. */
  | Readonly<{ kind: 'fault'; nodes: readonly number[]; words: string; ends?: string | true }>
  /** An oracle or a checker reports a violation. */
  | Readonly<{ kind: 'violation'; judge: string; message: string }>;

/** The events inside a process. They follow from the others, so the hash of a run leaves them out. */
export type InternalEvent = Extract<SimEvent, { kind: 'stepped' | 'sent' | 'executed' | 'trace' }>;

/** The current position in a run. */
export interface SimMoment {
  /** Virtual time. */
  readonly nowMs: number;
  /** The number of events that the hash of the run has counted so far. */
  readonly events: number;
}

/** Observes all events of a simulated cluster. Observing changes nothing. */
export interface SimObserver {
  /** If true, the observer does not receive internal events, which are the most frequent ones. */
  readonly ignoresInternals?: boolean;
  observe(event: SimEvent, moment: SimMoment): void;
}
