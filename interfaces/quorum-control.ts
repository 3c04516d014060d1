import type { QuorumSystem } from '#quorums';
import type { NodeAddress } from './system.ts';

/** The quorums of a running cluster, as one node knows them. */
export type KnownQuorums = Readonly<{
  system: QuorumSystem;
  /** The number of quorum changes so far. */
  number: number;
  /** False while the latest change is not complete. */
  isSettled: boolean;
  /** The number of the quorum setting used by the highest round that this node has joined. */
  numberInUse: number;
  leads: boolean;
  /** How many decisions the node has made as a leader since its start. */
  decisions: number;
}>;

/** The outcome of a request to change the quorums. `refused`: nothing was changed; `unknown`: they may still change. */
export type QuorumChange =
  | Readonly<{ kind: 'changed'; number: number }>
  | Readonly<{ kind: 'refused' | 'unknown'; reason: string }>;

/** A running node that can be asked to change the quorums of its cluster. */
export interface QuorumNode {
  readonly node: string;
  /** Null without an answer within `timeoutMs`. */
  known(timeoutMs: number): Promise<KnownQuorums | null>;
  change(quorums: QuorumSystem, timeoutMs: number): Promise<QuorumChange>;
}

/** Changes the quorums of a running system. */
export interface QuorumControl {
  /** `address` is called for each request, because ports may change with a restart. */
  nodeAt(node: string, address: () => NodeAddress): QuorumNode;
}
