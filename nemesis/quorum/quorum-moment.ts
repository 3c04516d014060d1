/** The leader at the moment of a fault, and the order in which nodes are chosen where the quorums allow several. */
export type QuorumMoment = NodeTraits &
  Readonly<{
    leader: string;
    order: readonly string[];
    /** The winner of the first election of the fault. The stages up to that election do not depend on it. Absent: not known yet. */
    successor?: string;
  }>;

/** How the nodes differ from the built-in node. */
export type NodeTraits = Readonly<{
  /** They report only whether they lead, and their timeouts are unknown (default: false). */
  hidesRounds?: boolean;
  /** They keep nothing on disk, so they are paused instead of killed (default: false). */
  losesData?: boolean;
  /** They report no leader, so the node that gets a request counts as its proposer (default: false). */
  isLeaderless?: boolean;
  /** Their disks can lose power in a scene (default: false). */
  failsPower?: boolean;
  /** Their messages cannot be held, so there are no scenes (default: false). */
  lacksGate?: boolean;
}>;
