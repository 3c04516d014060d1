import type { NodeSet, QuorumFamily } from '#quorums';
import type { Effect } from './effects.ts';
import type { ChosenEntry, VoteEntry } from './messages.ts';
import type { JournalRecord } from './records.ts';
import { lastStep, type Round } from './round.ts';
import type { Step } from './step.ts';
import type { Vote } from './value.ts';

/**
 * A fast round that a coordinator opened for every instance from `from` on. `reporters`: the nodes from whose votes acceptors recover a
 * collision themselves; absent: the coordinator recovers it.
 */
export type OpenRound = Readonly<{ round: Round; from: number; reporters?: NodeSet }>;

type VoteRecord = Extract<JournalRecord, { kind: 'vote' }>;

/** The content of a 1b: votes, and values known to be chosen. */
export type AcceptorReport = Readonly<{ votes: readonly VoteEntry[]; chosen: readonly ChosenEntry[] }>;

/**
 * The rules of an acceptor for promising, voting and reporting, and the order in which it writes and sends.
 * protocol.md 2.1, 2.2, 4.1, 4.3.
 */
export type AcceptorRules = Readonly<{
  /** May an acceptor whose highest promise is `promised` promise `round`? Phase 1b. */
  mayPromise(round: Round, promised: Round): boolean;
  /** May an acceptor vote in `round`, given its promise for the instance and its vote there? Phase 2b. */
  mayVote(round: Round, promised: Round, vote: Vote | null): boolean;
  /** The promise of an acceptor that had promised `promised` and has voted in `voted`. */
  promiseAfterVote(promised: Round, voted: Round): Round;
  /** The effects of a promise, in order: the record for the journal and the messages that report the promise. */
  promiseEffects(persist: Effect, tell: readonly Effect[]): readonly Effect[];
  /** Like `promiseEffects`, for a promise in a single instance. */
  instancePromiseEffects(persist: Effect, tell: readonly Effect[]): readonly Effect[];
  /** Requests the effects of a vote in order: its record, and `send` for its messages. `before`: the vote that it replaces. */
  castVote(record: VoteRecord, send: () => void, step: Step, before: Vote | null): void;
  /**
   * Is a vote in a fast round sent to `node`? `coordinator`: the owner of the round; `proposer`: the node that proposed the
   * value.
   */
  hearsVote(node: number, coordinator: number, proposer: number): boolean;
  /**
   * The nodes from whose votes an acceptor recovers a collision itself; null: it waits. `named`: the nodes named by ANY;
   * `heard`: the nodes whose votes it has received. protocol.md 4.4.
   */
  recoversFrom(named: NodeSet, heard: NodeSet, quorums: QuorumFamily): NodeSet | null;
  /** The vote as 1b reports it; `promised` is the highest promise of the acceptor before the 1a. */
  reportedVote(vote: Vote, promised: Round): Vote;
  /** The content of a 1b, given all votes of the acceptor and the values that it knows to be chosen. */
  report(votes: readonly VoteEntry[], chosen: readonly ChosenEntry[]): AcceptorReport;
  /**
   * Does an acceptor answer a repeated 1a of `round`? `highest`: its highest promise. Since its first report it may have
   * voted in higher rounds, and such votes are meaningless for `round`.
   */
  repeatsReport(round: Round, highest: Round): boolean;
  /** The maximum number of votes in one 1b message. A frame can hold this many maximum-size commands, plus as many decisions. */
  votesPerPart: number;
  /** The first instance that an acceptor considers for the next proposal, after a fast vote in `instance`. */
  nextFastPlace(instance: number): number;
  /**
   * The fast round in which an acceptor votes for proposals, given the last ANY that it received and its promise. `led`: the highest
   * round that it knows to have a leader; that leader expects no votes in lower rounds.
   */
  openRound(any: OpenRound | null, promised: Round, led: Round): OpenRound | null;
}>;

export const acceptorRules: AcceptorRules = {
  mayPromise: (round, promised) => round > promised,
  mayVote: (round, promised, vote) => round >= promised && (vote === null || vote.round < round),
  promiseAfterVote: (promised, voted) => (voted > promised ? voted : promised),
  promiseEffects: (persist, tell) => [persist, ...tell],
  instancePromiseEffects: (persist, tell) => [persist, ...tell],
  castVote: (record, send, step) => {
    step.persist(record);
    send();
  },
  hearsVote: (node, coordinator, proposer) => node === coordinator || node === proposer,
  recoversFrom: (named, heard) => ((named & ~heard) === 0 ? named : null),
  reportedVote: (vote) => vote,
  report: (votes, chosen) => ({ votes, chosen }),
  repeatsReport: (round, highest) => highest <= lastStep(round),
  votesPerPart: 16,
  nextFastPlace: (instance) => instance + 1,
  openRound: (any, promised, led) => (any !== null && any.round >= promised && any.round >= led ? any : null),
};
