import type { QuorumSystem } from '#quorums';
import type { ReplicaStatus } from './protocol/replica-status.ts';

/** The JSON answer to `GET /status` on the administration port. Counters begin at 0 with each start of the node. */
export type NodeStatus = Omit<ReplicaStatus, 'round' | 'leader' | 'changedQuorums'> &
  Readonly<{
    version: number;
    node: string;
    /** 1 for the first start on a data directory, one more for each later start. */
    incarnation: number;
    pid: number;
    protocol: string;
    /** The quorums that this node knows to be the current ones. */
    quorums: QuorumSystem;
    /** The number of quorum changes; 0: the node still has its initial quorums. */
    quorumsNumber: number;
    /** False while a change is not complete, so that a new leader needs the old quorums too. */
    areQuorumsSettled: boolean;
    wallMs: number;
    monotonicNs: number;
    /** The highest round that this node's acceptor takes part in; `number` 0 means none. `quorums`: the number of its quorums. */
    round: Readonly<{
      number: number;
      n: number;
      owner: string | null;
      step: number;
      kind: 'classic' | 'fast';
      quorums: number;
    }>;
    /** The leader as far as this node knows, or null. */
    leader: string | null;
    /**
     * The traffic of this node with its peers. Each message of a batch counts. Bytes are those of complete frames, with
     * hellos and pings but without the answers to pings.
     */
    traffic: Readonly<{ sentMessages: number; sentBytes: number; receivedMessages: number; receivedBytes: number }>;
    /** Processor time of this process in milliseconds, in user and in system mode. */
    cpuMs: number;
    syncP99Ms: number;
    electionTimeoutMs: number;
  }>;

/** The answer to `GET /digest`: a SHA-256 over the state machine (data and sessions) after `applied` instances. */
export type StateDigest = Readonly<{ node: string; applied: number; digest: string }>;
