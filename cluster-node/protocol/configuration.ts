import type { QuorumFamily } from '#quorums';

/**
 * How reads are served. `log`: as commands. `index`: from the state of the home node, once it has applied everything
 * that the leader knew; acceptors confirm after the read arrived that the leader still leads. `lease`: the same, but a
 * lease replaces the confirmation. `local`: from the state of the home node as it is (not linearizable: a negative
 * control).
 */
export type ReadMode = 'log' | 'index' | 'lease' | 'local';

/**
 * The trigger for a new round. `timeouts`: no heartbeat from a leader for an election timeout. `request`: an event `begin-round`
 * only. Such a node also starts no recovery and repeats no message by itself, so that a test controls every message.
 */
export type RoundsBy = 'timeouts' | 'request';

/**
 * The settings that all nodes of a cluster share, and the index of this node. Nodes are identified by their index in
 * `names`.
 */
export type ReplicaConfiguration = Readonly<{
  self: number;
  names: readonly string[];
  /** The initial quorums; they can be changed while the cluster runs. */
  quorums: QuorumFamily;
  /** Whether the quorums may be changed to ones that are not known to be safe; absent: no. */
  unsafeQuorums?: boolean;
  /** The reaction of a coordinator to two values that may both have been chosen. */
  onBrokenPick: 'stop' | 'choose';
  reads: ReadMode;
  roundsBy: RoundsBy;
}>;
