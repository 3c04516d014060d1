import type { NodeSet } from '#quorums';
import type { Reports } from './decide.ts';
import type { Round } from './round.ts';
import type { Vote } from './value.ts';

/**
 * The coordinated recovery of one instance whose fast round i collided. A vote in the round before that of the recovery counts as a
 * report, because its sender will never vote in that round or below again. Acceptors that will not vote are asked for a report.
 * Fast Paxos section 2.2.2, protocol.md 2.1 and 4.4.
 */
export class Recovery {
  readonly instance: number;
  readonly round: Round;
  /** The fast round that collided. Phase 1 found nothing in the instance below it. */
  readonly from: Round;
  readonly #reports = new Map<number, Vote | null>();
  askedAtMs: number;
  /** The acceptors that have not been asked for a report since `askedAtMs`. */
  unasked: NodeSet = 0;
  /** The awaited nodes, whose reports may lead to a better pick (`Rivals`). Null: all are awaited, or they took too long. */
  awaited: NodeSet | null = null;

  constructor(instance: number, round: Round, from: Round, nowMs: number) {
    this.instance = instance;
    this.round = round;
    this.from = from;
    this.askedAtMs = nowMs;
  }

  get reporters(): NodeSet {
    let set: NodeSet = 0;
    for (const acceptor of this.#reports.keys()) set |= 1 << acceptor;
    return set;
  }

  get reports(): Reports {
    return this.#reports;
  }

  add(acceptor: number, vote: Vote | null): void {
    this.#reports.set(acceptor, vote);
  }
}
