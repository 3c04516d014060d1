import { fullNodeSet, type NodeSet } from '#quorums';
import { broadcast } from './broadcast.ts';
import { leaseMs } from './lease-grant.ts';
import type { MessageOf } from './messages.ts';
import type { Round } from './round.ts';
import type { Rounds } from './rounds.ts';
import type { Rules } from './rules.ts';
import type { Step } from './step.ts';

type ReadRequest = Readonly<{ home: number; id: number }>;

/** `askedBefore`: the number of confirmations that the leader had requested before this request arrived. */
type WaitingRequest = ReadRequest & Readonly<{ askedBefore: number }>;

/** The confirmation that the leader is waiting for. */
type Confirmation = {
  readonly sequence: number;
  readonly instance: number;
  readonly askedAtMs: number;
  confirmers: NodeSet;
};

/**
 * The data for reads while a node leads: its round, and an instance that is at least as high as every decision that a client may
 * have seen.
 */
export type ReadBasis = Readonly<{ round: Round; instance: number }>;

/**
 * The leader's side of reads that are not in the log. It sends a home node the read index (the last instance to apply), once it is
 * certain that no higher round had a leader when the read arrived. protocol.md 4.7 (b) and (c).
 *
 * There are two ways to be certain. By confirmation: after the read arrived, acceptors that meet every phase-1 quorum
 * report that they have promised no round above this one. By lease: such acceptors ignore every 1a of other nodes until
 * a time that has not passed yet, and they granted this while they had promised no higher round.
 *
 * Proof. A node executes an instance, and so shows it to clients, only when it is vouched for (`Vouching`) in some
 * round a: by the coordinator that counted the decision in its own round a, or by the answer to a read index in round
 * a, which the node requested when it knew the decision already. In the second case the instance was not chosen above a:
 * a phase-1 quorum would have promised a higher round, and one of its members would have refused the confirmation or the
 * lease. Let a later read be served in round r. If r = a, the leader knows the instance. If r > a, phase 1 of r met the
 * quorum that chose it, so it is at or below the instances that this leader recovered, which `ReadBasis.instance`
 * covers. If r < a, a phase-1 quorum had promised a, and one of its members refuses the confirmation or the lease in r.
 *
 * Of the two ways in protocol.md 4.7, this is the first: nothing is answered before a leader has announced it. The
 * second, to ask more acceptors for their highest voted instance, would make a lease useless.
 */
export class ReadIndex {
  readonly #rounds: Rounds;
  readonly #rules: Rules;
  readonly #grantedAtMs = new Map<number, number>();
  #waiting: WaitingRequest[] = [];
  #confirmation: Confirmation | null = null;
  #round: Round | null = null;
  #sequence = 0;
  #leaseReads = 0;

  constructor(rules: Rules, rounds: Rounds) {
    this.#rules = rules;
    this.#rounds = rounds;
  }

  /** The number of reads that were served with a lease. */
  get leaseReads(): number {
    return this.#leaseReads;
  }

  /** `leaseNowMs`: the time by which leases are measured; null: leases are not used. */
  onRequest(request: ReadRequest, basis: ReadBasis, leaseNowMs: number | null, step: Step): void {
    this.#enter(basis.round);
    if (leaseNowMs !== null && this.hasLease(basis.round, leaseNowMs)) {
      this.#leaseReads += 1;
      return this.#tell([request], basis.instance, step);
    }
    this.#waiting.push({ ...request, askedBefore: this.#sequence });
    if (this.#confirmation === null) this.#ask(basis, step);
  }

  onConfirmation(from: number, message: MessageOf<'confirmation'>, basis: ReadBasis, step: Step): void {
    const confirmation = this.#confirmation;
    if (confirmation === null || message.round !== this.#round || message.sequence !== confirmation.sequence) return;
    if (basis.round !== this.#round) return this.#enter(basis.round);
    confirmation.confirmers |= 1 << from;
    if (!this.#meetsEveryPhase1(basis.round, confirmation.confirmers)) return;
    this.#confirmation = null;
    const isConfirmed = ({ askedBefore }: WaitingRequest): boolean =>
      this.#rules.confirmsRead(confirmation.sequence, askedBefore);
    const confirmed = this.#waiting.filter(isConfirmed);
    this.#waiting = this.#waiting.filter((request) => !isConfirmed(request));
    this.#tell(confirmed, confirmation.instance, step);
    if (this.#waiting.length > 0) this.#ask(basis, step);
  }

  /** Records a lease from one acceptor. It starts when the leader asked for it. */
  onGrant(from: number, message: MessageOf<'lease-grant'>, round: Round, leaseNowMs: number): void {
    this.#enter(round);
    if (message.round !== round) return;
    const fromMs = this.#rules.leaseFromMs(message.sentAtMs, leaseNowMs);
    this.#grantedAtMs.set(from, Math.max(fromMs, this.#grantedAtMs.get(from) ?? Number.NEGATIVE_INFINITY));
  }

  /** True while acceptors that meet every phase-1 quorum have granted a lease for `round`. */
  hasLease(round: Round, leaseNowMs: number): boolean {
    if (round !== this.#round) return false;
    const trustMs = this.#rules.leaseTrustMs(leaseMs);
    let granters: NodeSet = 0;
    for (const [node, atMs] of this.#grantedAtMs) if (leaseNowMs < atMs + trustMs) granters |= 1 << node;
    return this.#meetsEveryPhase1(round, granters);
  }

  /** Asks again when confirmations are overdue. */
  tick(basis: ReadBasis, step: Step): void {
    this.#enter(basis.round);
    const confirmation = this.#confirmation;
    if (confirmation === null || step.nowMs - confirmation.askedAtMs < step.pace.resendMs) return;
    this.#ask(basis, step);
  }

  /** Enters `round`. Requests, confirmations and leases of the previous round become void; home nodes ask again. */
  #enter(round: Round): void {
    if (round === this.#round) return;
    this.#round = round;
    this.#waiting = [];
    this.#confirmation = null;
    this.#grantedAtMs.clear();
  }

  #ask(basis: ReadBasis, step: Step): void {
    this.#sequence += 1;
    const { round, instance } = basis;
    this.#confirmation = {
      sequence: this.#sequence,
      instance,
      askedAtMs: step.nowMs,
      confirmers: 0,
    };
    broadcast(this.#rounds.nodes, { kind: 'confirm', round, sequence: this.#sequence }, step);
  }

  #tell(requests: readonly ReadRequest[], instance: number, step: Step): void {
    for (const { home, id } of requests) step.send(home, { kind: 'read-index', id, instance });
  }

  /**
   * True when `set` meets every phase-1 quorum of the setting of `round`. With quorum sizes: at least N − L + 1 members. The first
   * round of the next setting needs such a quorum, too.
   */
  #meetsEveryPhase1(round: Round, set: NodeSet): boolean {
    return !this.#rounds.familyOf(round).isPhase1(fullNodeSet(this.#rounds.nodes) & ~set);
  }
}
