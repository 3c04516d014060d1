import type { Message, RoundKind } from '#cluster-node';

export type Arrival = Readonly<{ from: number; message: Message }>;

/** An event at one node of an explored cluster. */
export type LocalEvent =
  | InputEvent
  /** The node loses everything that is not on disk, and restarts. */
  | Readonly<{ kind: 'crash' }>
  /**
   * The node crashes while it handles `event` and its resulting messages to itself: after `batches` complete batches of
   * the runtime. Of the next batch, `frames` frames are on disk, and only messages that need not wait for the disk were
   * sent.
   */
  | Readonly<{ kind: 'crash-within'; event: InputEvent; batches: number; frames: number }>;

/** An event that a running node handles. */
export type InputEvent =
  /** Messages that arrive one after the other. */
  | Readonly<{ kind: 'deliver'; arrivals: readonly Arrival[] }>
  /** `number`: the number of the new round. null: the next number that the node has not seen. */
  | Readonly<{ kind: 'begin-round'; roundKind: RoundKind; number: number | null }>
  /** Right after the messages in `heard`, the node is requested to recover this instance of its open fast round. */
  | Readonly<{ kind: 'recover'; instance: number; heard: readonly Arrival[] }>
  /** Right after the messages in `heard`, the node receives its client command. */
  | Readonly<{ kind: 'command'; heard: readonly Arrival[] }>;
