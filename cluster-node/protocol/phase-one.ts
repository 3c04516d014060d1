import type { NodeSet } from '#quorums';
import { broadcastExcept } from './broadcast.ts';
import type { Reports } from './decide.ts';
import type { ChosenEntry, MessageOf } from './messages.ts';
import type { Round } from './round.ts';
import type { Rounds } from './rounds.ts';
import type { Rules } from './rules.ts';
import type { Step } from './step.ts';
import type { Vote } from './value.ts';

/** The report of one acceptor. It counts once all parts have arrived. */
type Report = { readonly missing: Set<number>; readonly votes: Map<number, Vote> };

/**
 * Phase 1 of one round for all instances from `from` on. It collects promises by distinct acceptor and for exactly this
 * round, and returns the reported votes of each instance. An acceptor has never voted in an instance that its complete
 * report does not list.
 */
export class PhaseOne {
  readonly round: Round;
  readonly from: number;
  /** Whether this round began because a nack refused the previous one. */
  readonly followsNack: boolean;
  readonly #nodes: number;
  readonly #rules: Rules;
  readonly #reports = new Map<number, Report>();
  #askedAtMs = 0;
  #hasAskedItself = false;

  /** `nodes`: the number of nodes in the cluster. */
  constructor(round: Round, from: number, nodes: number, rules: Rules, followsNack = false) {
    this.round = round;
    this.from = from;
    this.followsNack = followsNack;
    this.#nodes = nodes;
    this.#rules = rules;
  }

  /** The acceptors that have promised and reported all of their votes. */
  get reporters(): NodeSet {
    let set: NodeSet = 0;
    for (const [acceptor, report] of this.#reports) {
      if (this.#rules.isComplete(report.missing.size)) set |= 1 << acceptor;
    }
    return set;
  }

  /** The highest instance with a reported vote. */
  get highestVoted(): number {
    let highest = 0;
    for (const report of this.#complete().values()) {
      for (const instance of report.votes.keys()) highest = Math.max(highest, instance);
    }
    return highest;
  }

  /** All reports, in the order of their arrival. */
  describe(): readonly Readonly<{
    acceptor: number;
    missing: readonly number[];
    votes: readonly (readonly [number, Vote])[];
  }>[] {
    return [...this.#reports].map(([acceptor, { missing, votes }]) => ({
      acceptor,
      missing: [...missing],
      votes: [...votes],
    }));
  }

  /** True when the acceptors that have promised suffice to lead: they hold a phase-1 quorum of each setting that may count. */
  suffices(rounds: Rounds): boolean {
    return this.#mayLead(this.reporters, rounds);
  }

  /**
   * Sends a 1a to all acceptors that have not reported. This node's acceptor, `self`, is asked last, once the others have
   * promised; null: it is asked together with the others.
   */
  ask(self: number | null, rounds: Rounds, step: Step): void {
    this.#askedAtMs = step.nowMs;
    // Otherwise a node that has missed some heartbeats could depose a working leader, often with no node able to replace it.
    const waits = self !== null && !this.#mayLead(this.reporters | (1 << self), rounds);
    this.#hasAskedItself = !waits;
    broadcastExcept(this.reporters | (waits ? 1 << self : 0), this.#nodes, this.#phase1a, step);
  }

  /** Asks this node's acceptor once only its promise is missing. */
  askItself(self: number, rounds: Rounds, step: Step): void {
    if (this.#hasAskedItself || !this.#mayLead(this.reporters | (1 << self), rounds)) return;
    this.#hasAskedItself = true;
    step.send(self, this.#phase1a);
  }

  /** Repeats the 1a when it is overdue. */
  askAgain(self: number | null, rounds: Rounds, step: Step): void {
    if (step.nowMs - this.#askedAtMs >= step.pace.resendMs) this.ask(self, rounds, step);
  }

  add(sender: number, message: MessageOf<'phase1b'>): readonly ChosenEntry[] {
    if (!this.#rules.countsReport(message.round, this.round) || message.from !== this.from) return [];
    const acceptor = this.#rules.reporter(sender, this.reporters, this.#nodes);
    const report = this.#reports.get(acceptor) ?? {
      missing: new Set(Array.from({ length: message.parts }, (_, part) => part)),
      votes: new Map<number, Vote>(),
    };
    this.#reports.set(acceptor, report);
    if (!report.missing.delete(message.part)) return [];
    for (const [instance, round, value] of message.votes) report.votes.set(instance, { round, value });
    return message.chosen;
  }

  reportsOf(instance: number): Reports {
    return new Map(
      [...this.#complete()].map(([acceptor, report]): [number, Vote | null] => [
        acceptor,
        report.votes.get(instance) ?? null,
      ]),
    );
  }

  get #phase1a(): MessageOf<'phase1a'> {
    const { round, from } = this;
    return { kind: 'phase1a', round, from };
  }

  #mayLead(reporters: NodeSet, rounds: Rounds): boolean {
    return this.#rules
      .phase1Families(rounds.phase1Families(this.round))
      .every((quorums) => this.#rules.mayLead(reporters, quorums, this.followsNack));
  }

  #complete(): Map<number, Report> {
    return new Map([...this.#reports].filter(([, report]) => this.#rules.isComplete(report.missing.size)));
  }
}
