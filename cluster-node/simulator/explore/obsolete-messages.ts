import type { Message, ReplicaDescription } from '#cluster-node';
import type { ExploreScope } from './explore-scope.ts';
import type { ExploredNode } from './explored-node.ts';

/** The part of a node's state that decides which messages can still affect it, in a narrow scope. */
export type MessageFilter = Readonly<{
  /** Its promise for all instances, the highest of all its promises, and its effective promise in instance 1. */
  promised: number;
  highestPromised: number;
  effective: number;
  /** The round whose phase 1 it runs. 0: none. */
  asks: number;
  /** The round in which it recovers a collision. 0: none. */
  recovers: number;
  /** It knows the chosen value of instance 1 and cannot lose it in a crash. */
  knows: boolean;
}>;

/** The current filter of the node `explored`. */
export function messageFilterOf(
  { crashes }: ExploreScope,
  explored: ExploredNode,
  { acceptor, coordinator, learner }: ReplicaDescription,
): MessageFilter {
  const own = acceptor.instances.find(([instance]) => instance === 1)?.[1].promised ?? 0;
  return {
    promised: acceptor.promised,
    highestPromised: acceptor.highestPromised,
    effective: Math.max(own, acceptor.promised),
    asks: coordinator.mode === 'asking' ? coordinator.round : 0,
    recovers: coordinator.recovers[0]?.round ?? 0,
    knows: learner.chosen.length > 0 && (explored.hasPersistedChosen || explored.crashes >= crashes),
  };
}

/**
 * The messages that `message` is equivalent to for a node with this filter: usually itself, or none. Once a phase 1 is
 * over, a late report of a vote has the same effect as the vote.
 */
export function effectiveMessages(message: Message, messageFilter: MessageFilter): readonly Message[] {
  if (!isObsolete(message, messageFilter)) return [message];
  if (message.kind !== 'phase1b' || messageFilter.knows) return [];
  return message.votes
    .filter(([instance]) => instance === 1)
    .map(([instance, round, value]) => ({ kind: 'phase2b', round, instance, value }));
}

/**
 * True if `message` can have no effect on a node with this filter, now or later. The exploration then forgets that the
 * message was sent.
 *
 * - Promises are on disk and never decrease, so a refused message stays refused. The answer is a nack, which is lost in
 *   a narrow scope. An exception is a 1a of the promised round: it is answered again, with the votes cast since.
 * - A node that has ended a phase 1 or a recovery, even by a crash, never resumes it, and each round starts only once.
 *   `effectiveMessages` keeps the votes in such a report.
 * - Votes are counted until the chosen value is known.
 * - Otherwise a message can only reveal a round or a higher instance to a node. The first can prevent one of its own
 *   rounds, which another round order covers. The second makes it ask for votes in instance 2, where none are cast.
 * - An ANY that opens the round from instance 2 on, or sends acceptors there, only prevents votes in instance 1.
 */
function isObsolete(message: Message, messageFilter: MessageFilter): boolean {
  switch (message.kind) {
    case 'phase1a':
      return (
        message.round < messageFilter.promised ||
        (message.round <= messageFilter.highestPromised && message.round !== messageFilter.promised)
      );
    case 'phase1b':
      return message.round !== messageFilter.asks;
    case 'phase2a':
    case 'phase1a-instance':
      return message.instance > 1 || message.round < messageFilter.effective;
    case 'any':
      return message.round < messageFilter.effective || message.from > 1 || message.next > 1;
    case 'phase2b':
      return message.instance > 1 || messageFilter.knows;
    case 'phase1b-instance':
      return message.round !== messageFilter.recovers;
    case 'propose':
    case 'forward':
    case 'nack':
    case 'chosen':
    case 'learn':
    case 'heartbeat':
    case 'probe':
    case 'heartbeat-ack':
    case 'read-request':
    case 'read-index':
    case 'confirm':
    case 'confirmation':
    case 'lease-request':
    case 'lease-grant':
      return false; // the first may be of use in every fast round, and the others do not arrive in a narrow scope
  }
}
