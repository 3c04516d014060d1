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
  /** True while this node believes that it leads (phase 1 is complete, and it is not deposed). */
  leads: boolean;
  leader: number | null;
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
