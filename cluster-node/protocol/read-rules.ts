import type { ReadMode } from './configuration.ts';
import { lastStep, type Round } from './round.ts';
import type { Step } from './step.ts';

/**
 * The source from which this node learned a decision. It determines whether the instance may be executed while reads are by
 * index or lease; see `Vouching`.
 */
export type DecisionSource =
  /** From the coordinator that counted the votes in its own round. */
  | 'coordinator'
  /** This node counted the votes, without leading the round. */
  | 'home node'
  /** From another node that knows the value. */
  | 'other node';

/** The rules for reads that are not in the log. protocol.md 4.7. */
export type ReadRules = Readonly<{
  /** Does a node ask the leader before it answers a read from its own state? */
  asksLeader(reads: ReadMode): boolean;
  /** May an acceptor with the highest promise `promised` confirm that it has promised no round above `round`? */
  mayConfirm(round: Round, promised: Round): boolean;
  /**
   * Does confirmation number `confirmation` count for a read that arrived after `askedBefore` confirmations had been
   * requested?
   */
  confirmsRead(confirmation: number, askedBefore: number): boolean;
  /**
   * The instance up to which a home node has to apply before a read. `recovered`: the last instance that phase 1 found
   * in use; `highestChosen`: the highest one that the leader knows to be chosen.
   */
  readsThrough(recovered: number, highestChosen: number): number;
  /**
   * The instance up to which decisions may be executed after a leader has named `instance`. `known`: the node knew all
   * decisions up to this instance when it asked. An instance that was undecided then may be decided in a later round,
   * unknown to the leader that answered.
   */
  vouchesThrough(instance: number, known: number): number;
  /** May an instance be executed when its decision is known from `source`? */
  isVouched(source: DecisionSource): boolean;
  /**
   * The part of a lease of `leaseMs` on which its holder may rely, from the time of the request. protocol.md 4.7 (c).
   */
  leaseTrustMs(leaseMs: number): number;
  /**
   * May an acceptor grant a lease? `isTaken`: a lease that it granted to another node, perhaps before a restart, is still
   * valid. A new grant would break that lease.
   */
  mayGrant(isTaken: boolean): boolean;
  /** The start of a lease for its holder, given the times of the request and of the acceptor's answer. */
  leaseFromMs(askedAtMs: number, answeredAtMs: number): number;
  /** The time by which leases are measured, in milliseconds. */
  leaseNowMs(clocks: Pick<Step, 'nowMs' | 'wallMs'>): number;
  /**
   * How long a restarted acceptor ignores every 1a, because it may have granted a lease of `leaseMs`; in milliseconds.
   */
  silenceAfterRestartMs(leaseMs: number): number;
}>;

/** The assumed maximum error of a clock's rate, as a fraction. */
const clockRateErrorMax = 0.2;

export const readRules: ReadRules = {
  asksLeader: (reads) => reads === 'index' || reads === 'lease',
  mayConfirm: (round, promised) => promised <= lastStep(round),
  confirmsRead: (confirmation, askedBefore) => confirmation > askedBefore,
  readsThrough: (recovered, highestChosen) => Math.max(recovered, highestChosen),
  vouchesThrough: (instance, known) => Math.min(instance, known),
  isVouched: (source) => source === 'coordinator',
  leaseTrustMs: (leaseMs) => (leaseMs * (1 - clockRateErrorMax)) / (1 + clockRateErrorMax),
  mayGrant: (isTaken) => !isTaken,
  leaseFromMs: (askedAtMs) => askedAtMs,
  leaseNowMs: ({ nowMs }) => nowMs,
  silenceAfterRestartMs: (leaseMs) => leaseMs,
};
