import type { QuorumSystem } from '#quorums';

/** The JSON answer to `GET /status` on the administration port. Counters begin at 0 with each start of the node. */
export type NodeStatus = Readonly<{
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
  /** True while this node believes that it leads (phase 1 is complete, and it is not deposed). */
  leads: boolean;
  /** The leader as far as this node knows, or null. */
  leader: string | null;
  /** True while a fast round is open for the next instance, as far as this node knows. */
  isFast: boolean;
  /** The instance after the highest one that this node knows to be in use. */
  nextInstance: number;
  /** Every instance up to this one is known to be chosen. 0: none. */
  chosenThrough: number;
  /** Every instance up to this one is applied to the state machine. 0: none. */
  applied: number;
  /** Decisions that this node found by counting votes as the coordinator of their round. */
  decisions: Readonly<{ fast: number; classic: number }>;
  collisions: Readonly<{ certain: number; suspected: number }>;
  /** Coordinated recoveries that the coordinator of this node began. */
  recoveries: number;
  picks: Readonly<{ K1: number; K2a: number; K2b: number; K2c: number; broken: number }>;
  /** Complete sentences. A node with an alarm stops soon after it. */
  alarms: readonly string[];
  /** Reads that this node, as the leader, served with a lease. */
  leaseReads: number;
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
