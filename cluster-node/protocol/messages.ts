import type { NodeSet } from '#quorums';
import type { Round } from './round.ts';
import type { Value } from './value.ts';

/** An instance with its chosen value. */
export type ChosenEntry = readonly [instance: number, value: Value];

/** An instance with the acceptor's vote in it. */
export type VoteEntry = readonly [instance: number, round: Round, value: Value];

/**
 * A message between nodes. The sender is known from the connection. protocol.md 2.1 and section 4. `next` is the lowest
 * instance in which the sender has seen nothing; it lets an acceptor that missed a command catch up.
 */
export type Message =
  /** Promise `round` for every instance, and report the votes from instance `from` on. */
  | Readonly<{ kind: 'phase1a'; round: Round; from: number }>
  /** Part `part` (from 0) of `parts`. The report counts when all parts have arrived. */
  | Readonly<{
      kind: 'phase1b';
      round: Round;
      from: number;
      part: number;
      parts: number;
      votes: readonly VoteEntry[];
      chosen: readonly ChosenEntry[];
    }>
  /** Like `phase1a` for a single instance, to recover a collision. */
  | Readonly<{ kind: 'phase1a-instance'; round: Round; instance: number }>
  | Readonly<{
      kind: 'phase1b-instance';
      round: Round;
      instance: number;
      vote: Readonly<{ round: Round; value: Value }> | null;
    }>
  /** `round` was refused, because `promised` is higher. */
  | Readonly<{ kind: 'nack'; round: Round; promised: Round }>
  /** `homes`: the nodes that get the vote in addition to the coordinator. */
  | Readonly<{ kind: 'phase2a'; round: Round; instance: number; value: Value; homes?: NodeSet }>
  /**
   * 2a(round, ANY) for all instances from `from` on. `reporters`: the nodes from whose votes the acceptors recover a collision
   * themselves; absent: the coordinator recovers it.
   */
  | Readonly<{ kind: 'any'; round: Round; from: number; next: number; reporters?: NodeSet }>
  | Readonly<{ kind: 'phase2b'; round: Round; instance: number; value: Value }>
  /** A proposal to every acceptor, for the fast round that the sender believes to be open. */
  | Readonly<{ kind: 'propose'; value: Value; next: number }>
  /** A command for the leader. */
  | Readonly<{ kind: 'forward'; value: Value }>
  /** `vouched`: the sender counted these decisions itself, as the coordinator of their round. */
  | Readonly<{ kind: 'chosen'; entries: readonly ChosenEntry[]; next: number; vouched?: boolean }>
  /** Asks for the chosen values from instance `from` on. */
  | Readonly<{ kind: 'learn'; from: number }>
  /**
   * `settled`: every node has the chosen values up to this instance on disk. `irreplaceable`: too few nodes answer the leader to elect
   * another one.
   */
  | Readonly<{
      kind: 'heartbeat';
      round: Round;
      next: number;
      chosenThrough: number;
      settled?: number;
      irreplaceable?: true;
    }>
  /** Asks which nodes are up. It is answered like a heartbeat of `round`, but does not delay an election. */
  | Readonly<{ kind: 'probe'; round: Round }>
  /** `recorded`: the sender has the chosen values up to this instance on disk. */
  | Readonly<{ kind: 'heartbeat-ack'; round: Round; chosenThrough: number; recorded?: number }>
  /** A home node asks the leader for a read index: the last instance that it must apply before it may answer a read. */
  | Readonly<{ kind: 'read-request'; id: number }>
  | Readonly<{ kind: 'read-index'; id: number; instance: number }>
  /**
   * The leader asks whether `round` is still promised. An acceptor that has promised a higher round does not answer.
   */
  | Readonly<{ kind: 'confirm'; round: Round; sequence: number }>
  | Readonly<{ kind: 'confirmation'; round: Round; sequence: number }>
  /**
   * The leader asks for a lease, during which acceptors ignore every 1a of other nodes. `sentAtMs` is a time of the
   * leader's clock.
   */
  | Readonly<{ kind: 'lease-request'; round: Round; sentAtMs: number }>
  | Readonly<{ kind: 'lease-grant'; round: Round; sentAtMs: number }>;

/** The message of one kind. */
export type MessageOf<Kind extends Message['kind']> = Extract<Message, { kind: Kind }>;
