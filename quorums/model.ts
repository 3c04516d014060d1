/**
 * How a node gets a round. `owned`: each round belongs to one node from the start, as in Paxos. `elected`: a round belongs to whoever wins
 * its vote, as in Raft and ZooKeeper, so any two phase-1 quorums have to share a node too.
 */
export type Rounds = 'owned' | 'elected';

/**
 * What an operator can set. `sizes`: the quorums of each phase, freely. `weights`: the members with their weights and groups, of which a
 * quorum is always more than half. `members`: only the members, of which a quorum is always a majority.
 */
export type Settable = 'sizes' | 'weights' | 'members';

/**
 * How a new leader picks among the values that it hears of from a fast round. `threshold`: a value with at least L + F − N votes, by its
 * own quorums and with L as the answers that it has, or else any value. Without a fast quorum it has no threshold, and takes any of the
 * votes. `most-votes`: the value with the most votes, by its own weights.
 */
export type Picks = 'threshold' | 'most-votes';

/** What the software does with its quorums. Safety, the rules that apply, the controls and the steps of a change follow from it. */
export type QuorumModel = Readonly<{
  /** Absent: not stated. The calculation is then that for owned rounds, and answers warn wherever elections would need more. */
  rounds?: Rounds;
  /** Absent: not stated, so any quorums are passed on to the nodes. */
  settable?: Settable;
  /** Absent: not stated. If the safety of a change depends on it, answers name the condition. */
  picks?: Picks;
  /**
   * Whether a node gets the writes that it has missed by itself, and before it can lead, as in Raft and ZooKeeper. Absent: not stated, so
   * the steps of a change copy every key.
   */
  catchesUp?: boolean;
}>;
