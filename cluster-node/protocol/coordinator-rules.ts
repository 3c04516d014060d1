import type { NodeSet, QuorumFamily } from '#quorums';
import { broadcast } from './broadcast.ts';
import type { CoordinatorMode } from './coordinator.ts';
import { decide, type Pick, type Reports } from './decide.ts';
import type { MessageOf } from './messages.ts';
import { nextNumber, type Round, roundStep, withStep } from './round.ts';
import type { Rounds } from './rounds.ts';
import type { Step } from './step.ts';
import type { Vote } from './value.ts';

type Phase2a = MessageOf<'phase2a'>;

/**
 * How a coordinator begins a round, which reports it accepts, which value it picks, and when it opens a fast step.
 * protocol.md 2.1, 2.3, 4.2 to 4.4, 4.9.
 */
export type CoordinatorRules = Readonly<{
  /** Given a round from the journal, the round that a restarted coordinator's next round has to exceed. */
  rememberedRound(recorded: Round): Round;
  /** The first instance that phase 1 covers. */
  asksFrom(chosenThrough: number, highestChosen: number): number;
  /** Does a 1b of round `reported` count for the round `begun`? */
  countsReport(reported: Round, begun: Round): boolean;
  /** Does a 1b of round `reported` for one instance count for its recovery in `begun`? */
  countsInstanceReport(reported: Round, begun: Round): boolean;
  /** The acceptor that a report from `sender` is credited to. `counted`: the acceptors that have already reported. */
  reporter(sender: number, counted: NodeSet, nodes: number): number;
  /** Does a report count while `missing` of its parts have not arrived? */
  isComplete(missing: number): boolean;
  /**
   * The value that the 2a of `round` may carry, or `wait` while too few have reported. Nothing is chosen below `from`.
   * protocol.md 2.3.
   */
  decide(reports: Reports, round: Round, from: Round, rounds: Rounds): Pick | 'wait';
  /**
   * The nodes whose votes a coordinator waits for before it treats a collision as certain. `answering`: the nodes that
   * answer its heartbeats; `voting`: the nodes that have just voted, if commands are waiting for each other. Once these form
   * a fast quorum, it waits for no others, which may have crashed since their last answer. protocol.md 4.4.
   */
  awaited(answering: NodeSet, voting: NodeSet, quorums: QuorumFamily): NodeSet;
  /**
   * Does a vote in a round of this coordinator count as a report for the recovery of its instance? Its sender must never vote below
   * the round of the recovery again. protocol.md 4.4.
   */
  isReport(vote: Vote): boolean;
  /** The round in which a collision of the fast round `round` is recovered. */
  recoveryRound(round: Round): Round;
  /**
   * Does a coordinator begin a higher round immediately after a nack? `isEstablished`: it had led for a while, and no other
   * nack preceded this one.
   */
  beginsAfterNack(isEstablished: boolean): boolean;
  /** Is a leader protected from elections that cannot succeed, while only `answering` answer it? protocol.md 4.9. */
  isIrreplaceable(answering: NodeSet, quorums: QuorumFamily): boolean;
  /** The n of the next round, above those of `seen` and with the quorums of `setting`. */
  nextNumber(seen: readonly Round[], setting: number): number;
  /**
   * The last instance in which a command can make older quorums obsolete. The node knows all values up to `chosenThrough`, and some
   * later ones up to `highestChosen`.
   */
  settledThrough(chosenThrough: number, highestChosen: number): number;
  /**
   * The quorum families that phase 1 needs a quorum from, given those from the latest settled setting up to the setting of
   * the round. protocol.md 4.12.
   */
  phase1Families(settings: readonly QuorumFamily[]): readonly QuorumFamily[];
  /**
   * Does node `self` lead in its next round without waiting for promises? `isNew`: it has no journal and knows of no round.
   */
  leadsUnasked(self: number, isNew: boolean): boolean;
  /** Do the promises of `reporters` suffice to lead? `followsNack`: a nack refused the previous round. */
  mayLead(reporters: NodeSet, quorums: QuorumFamily, followsNack: boolean): boolean;
  /**
   * The last instance that a new leader completes in step 0 before it may open a fast step. `lastUsed`: the last one
   * that phase 1 found in use.
   */
  finishesThrough(lastUsed: number, usesFastRounds: boolean): number;
  /**
   * The first instance that ANY opens. `next`: the first one without a 2a in step 0; `asked`: the first one that phase
   * 1 covered.
   */
  anyFrom(next: number, asked: number): number;
  /**
   * The instance that ANY suggests for the next vote. `highestSeen`: the highest one in use; `from`: the first one that
   * ANY opens.
   */
  anyNext(highestSeen: number, from: number): number;
  /** May a coordinator assign a command to an instance of step 0? */
  mayAssign(mode: CoordinatorMode): boolean;
  /** Sends a 2a to all `nodes` acceptors. */
  askForVotes(phase2a: Phase2a, nodes: number, step: Step): void;
}>;

export const coordinatorRules: CoordinatorRules = {
  rememberedRound: (recorded) => recorded,
  asksFrom: (chosenThrough) => chosenThrough + 1,
  countsReport: (reported, begun) => reported === begun,
  countsInstanceReport: (reported, begun) => reported === begun,
  reporter: (sender) => sender,
  isComplete: (missing) => missing === 0,
  decide,
  awaited: (answering, voting, quorums) => (quorums.isFast(voting) ? voting : answering),
  isReport: ({ round }) => roundStep(round) === 1,
  recoveryRound: (round) => withStep(round, 2),
  beginsAfterNack: (isEstablished) => isEstablished,
  isIrreplaceable: (answering, quorums) => !quorums.isPhase1(answering),
  nextNumber,
  settledThrough: (chosenThrough) => chosenThrough,
  phase1Families: (settings) => settings,
  leadsUnasked: () => false,
  mayLead: (reporters, quorums) => quorums.isPhase1(reporters),
  finishesThrough: (lastUsed) => lastUsed,
  anyFrom: (next) => next,
  anyNext: (highestSeen) => highestSeen + 1,
  mayAssign: (mode) => mode === 'classic',
  askForVotes: (phase2a, nodes, step) => broadcast(nodes, phase2a, step),
};
