/**
 * A record in the journal of a node. All records in order restore every fact on which a message relied. `vote` is one
 * record for round and value, because a torn pair could name a value that was not proposed in that round. protocol.md
 * 2.2 and 4.1.
 */
export type JournalRecord =
  /**
   * A start of the process on this data directory, with the state restored from earlier records: the promise for all
   * instances (0: none), and the number of instances with a vote.
   */
  | Readonly<{ kind: 'start'; node: string; incarnation: number; promised: number; votes: number }>
  /** The coordinator is about to begin `round`, and will never begin it again. */
  | Readonly<{ kind: 'began'; round: number }>
  /** The acceptor's promise for all instances. */
  | Readonly<{ kind: 'promise'; round: number }>
  /** The acceptor's promise for one instance, to recover a collision. */
  | Readonly<{ kind: 'promise-instance'; instance: number; round: number }>
  | Readonly<{ kind: 'vote'; instance: number; round: number; value: string }>
  /** The learner knows that `value` is chosen. It speeds up a restart; no message waits for it. */
  | Readonly<{ kind: 'chosen'; instance: number; value: string }>
  | Snapshot;

/** Replaces all records of the instances up to `instance`, which no node will ask for. protocol.md 4.8. */
export type Snapshot = Readonly<{
  kind: 'snapshot';
  instance: number;
  /** The data and sessions of the state machine after `instance`. */
  state: string;
  /** The commands that changed the quorums or tried to, in the order of the log. */
  quorumCommands: readonly (readonly [instance: number, value: string])[];
  /** The number of these instances with a vote of this node. */
  votes: number;
}>;
