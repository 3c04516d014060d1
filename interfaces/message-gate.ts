/**
 * Which held messages arrive. Messages are numbered from 1, in the order in which they were sent. A connection keeps its order, so a
 * message takes the earlier ones of its connection along. Only datagrams are repeated.
 */
export type Passage = Readonly<{
  from: readonly string[];
  to: readonly string[];
  /** Only messages with a higher number (default: 0). */
  after?: number;
  /** Only messages up to this number (default: all). */
  upTo?: number;
  /** `twice`: each datagram arrives twice. `again`: datagrams that have arrived before arrive once more. Absent: none is repeated. */
  repeat?: 'twice' | 'again' | undefined;
}>;

/** How many messages have arrived, and how many of them were copies. */
export type Passed = Readonly<{ messages: number; copies: number }>;

/** `count`: the number of the newest message of all. `newest`: for each receiver, that of the newest one that waits for it. */
export type Waiting = Readonly<{ count: number; newest: Readonly<Record<string, number>>; hasConnections: boolean }>;

/** Holds the messages between nodes back, without reading them. Those of clients always pass. */
export interface MessageGate {
  /** Holds all messages from now on, except those within each of the groups `talking`. What waits within one arrives now. */
  hold(...talking: (readonly string[])[]): void;
  pass(passage: Passage): Passed;
  /** The held messages of these senders. */
  waiting(from: readonly string[]): Waiting;
  /** Resets the connections between a node and the other nodes, which loses their held messages. */
  disconnect(node: string): void;
  /** All held messages arrive, and no further one is held. */
  open(): void;
}
