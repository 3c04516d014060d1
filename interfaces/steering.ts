import type { QuorumSystem } from '#quorums';

/** A held message between two nodes. Its other fields depend on its kind. */
export type HeldMessage = Readonly<{
  from: string;
  to: string;
  message: Readonly<{ kind: string } & Record<string, unknown>>;
}>;

/**
 * Plays a schedule of messages to a cluster that was started `steered`. Its nodes do not begin or recover rounds by themselves,
 * and each message between two nodes is held until it is released. Messages of a node to itself are not held.
 */
export interface Steering {
  /** Holds the messages between nodes. */
  readonly gate: HeldMessages;
  /** Makes `node` begin a classic or a fast round. @throws OperatingError when it does not answer */
  beginRound(node: string, kind: 'classic' | 'fast'): Promise<void>;
  /** Makes `node` recover an undecided instance of the fast round that it leads. Does nothing if it leads none. */
  recover(node: string, instance: number): Promise<void>;
  /** Asks `node` to change the quorums, and waits a limited time for the change to be decided in the log. */
  changeQuorums(node: string, quorums: QuorumSystem): Promise<void>;
  /** Lets the timeouts of `node` begin rounds again. Its messages are still held. */
  leaveToTimeouts(node: string): Promise<void>;
  /** Ends the steering: drops the held messages, lets all others pass, and lets timeouts begin rounds. */
  letGo(): Promise<void>;
}

/** One item in the stream between two nodes: a message or a keep-alive frame. */
export type PeerPart =
  | Readonly<{ kind: 'message'; message: HeldMessage['message'] }>
  | Readonly<{ kind: 'frame'; bytes: Buffer }>;

/** The held messages. */
export interface HeldMessages {
  /** Messages of the same link are in the order in which they were sent. */
  readonly held: readonly HeldMessage[];
  /** Delivers the held messages for which `isMeant` is true, in order. Returns their number. */
  release(isMeant: (held: HeldMessage) => boolean): number;
  /** Delivers copies of these messages and keeps the originals, so that they can arrive twice. Returns their number. */
  repeat(isMeant: (held: HeldMessage) => boolean): number;
  /** Delivers the held messages, and lets all others pass. Nodes still begin and recover rounds only on request. */
  passAll(): void;
  /** Drops the held messages, and lets all others pass. */
  open(): void;
}

/** The functions that a system must provide to support playing a message schedule. */
export interface SteeringSupport {
  /** Splits the bytes that one node sends to another. `push` returns null for bytes that no node would send. */
  newStream(): Readonly<{ push(chunk: Buffer): readonly PeerPart[] | null }>;
  /** The bytes of one message. */
  encode(message: HeldMessage['message']): Buffer;
  /** Steers running nodes. `adminPort`: null while a node does not run. */
  steer(nodes: readonly string[], held: HeldMessages, adminPort: (node: string) => number | null): Steering;
}
