import type { ProtocolOptions, ReadMode } from '#cluster-node';
import type { QuorumSystem } from '#quorums';

export type ProtocolName = 'classic' | 'flexible' | 'fast' | 'fast-flexible';

/** The part of a run's plan that only the built-in node has. Stored among the other fields of `plan.json`. */
export type PaxosPlan = Readonly<{
  protocol: ProtocolName;
  quorums: QuorumSystem;
  /** The quorums of `--change-to`; absent: none are named. */
  changeTo?: QuorumSystem;
  /** Whether unsafe quorums are allowed, for a negative control. */
  unsafeQuorums: boolean;
  onBrokenPick: 'stop' | 'choose';
  reads: ReadMode;
  /** Variants of the protocol, the same at all nodes. */
  variants: ProtocolOptions;
  /** The deliberately broken protocol that every node runs, for a negative control; null: the correct protocol. */
  mutant: string | null;
  /** Whether real nodes take snapshots instead of recording their inputs; absent: they do not. */
  takesSnapshots?: boolean;
  /** A scenario that the simulator plays on the nodes, message by message, before the workload; null: none. */
  messages: object | null;
}>;
