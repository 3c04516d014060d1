/** Number of messages that a node exchanges with other nodes for one decision. Messages to itself do not count. */
export type PredictedMessages = Readonly<{ sent: number; received: number }>;

/** Messages of each role for one decision: the leader, the home node of the client, and each other node. */
export type MessagesByRole = Readonly<Record<'leader' | 'home' | 'other', PredictedMessages>>;

/**
 * The messages of one decision when nothing is lost and nothing collides, and the client's home node does not lead.
 *
 * Classic: the home node forwards, the leader sends 2a to all, all send 2b to the leader, and the leader announces the decision to
 * all. Fast: the home node proposes to all, all send 2b to the leader and to the home node, and the leader announces the decision
 * to all. protocol.md 2.1 and 4.3.
 */
export function predictedMessages(kind: 'classic' | 'fast', nodes: number): MessagesByRole {
  const others = nodes - 1;
  return kind === 'classic'
    ? {
        leader: { sent: 2 * others, received: 1 + others },
        home: { sent: 2, received: 2 },
        other: { sent: 1, received: 2 },
      }
    : {
        leader: { sent: 1 + others, received: 1 + others },
        home: { sent: others + 1, received: others + 1 },
        other: { sent: 2, received: 2 },
      };
}

/** The total over all nodes. Every sent message is received, so both numbers are equal. */
export function predictedTotal({ leader, home, other }: MessagesByRole, nodes: number): PredictedMessages {
  const sum = (of: (one: PredictedMessages) => number): number => of(leader) + of(home) + (nodes - 2) * of(other);
  return { sent: sum(({ sent }) => sent), received: sum(({ received }) => received) };
}
