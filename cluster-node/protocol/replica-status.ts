import type { QuorumSystem } from '#quorums';
import type { AcceptorDescription } from './acceptor.ts';
import type { CoordinatorDescription } from './coordinator.ts';
import type { Leadership } from './leadership.ts';
import type { LearnerDescription } from './learner.ts';
import type { Roles } from './roles.ts';
import type { Round } from './round.ts';
import type { Rounds } from './rounds.ts';

/** The status of a replica for operators. Counters begin at 0 with each start of the node. */
export type ReplicaStatus = Readonly<{
  round: Round;
  leads: boolean;
  leader: number | null;
  isFast: boolean;
  nextInstance: number;
  chosenThrough: number;
  applied: number;
  decisions: Readonly<{ fast: number; classic: number }>;
  collisions: Readonly<{ certain: number; suspected: number }>;
  recoveries: number;
  picks: Readonly<{ K1: number; K2a: number; K2b: number; K2c: number; broken: number }>;
  alarms: readonly string[];
  /** The number of reads that this node, as the leader, served with a lease. */
  leaseReads: number;
  /**
   * The quorums since they were last changed, with the number of changes; null: those of the configuration. `isSettled`: the change
   * is complete, so that the old ones are not needed any more.
   */
  changedQuorums: Readonly<{ number: number; system: QuorumSystem; isSettled: boolean }> | null;
}>;

/** A replica as plain data. `office`: the leader that it follows, and the highest round that it knows of. */
export type ReplicaDescription = Readonly<{
  learner: LearnerDescription;
  acceptor: AcceptorDescription;
  coordinator: CoordinatorDescription;
  office: ReturnType<Leadership['describe']>;
  /** The state of catching up, and the pending commands of its clients. */
  rest: unknown;
}>;

/** The status of the replica with these roles and alarms. */
export function statusOf(
  { acceptor, changes, coordinator, leadership, learner, reads }: Roles,
  rounds: Rounds,
  alarms: readonly string[],
): ReplicaStatus {
  const open = acceptor.openRound;
  const { collisions } = coordinator;
  return {
    round: open !== null && open > acceptor.promised ? open : acceptor.promised,
    leads: coordinator.leads,
    leader: leadership.leader,
    isFast: open !== null,
    nextInstance: learner.highestSeen + 1,
    chosenThrough: learner.chosenThrough,
    applied: learner.applied,
    decisions: coordinator.decisions,
    collisions,
    recoveries: collisions.certain + collisions.suspected,
    picks: coordinator.picks,
    alarms,
    leaseReads: reads.leaseReads,
    changedQuorums:
      changes.current === null
        ? null
        : { number: rounds.latest, system: changes.current, isSettled: rounds.settled === rounds.latest },
  };
}
