import type { NodeSet } from '#quorums';
import type { InstanceMap } from './instance-map.ts';
import type { Round } from './round.ts';
import type { Rounds } from './rounds.ts';
import type { CommandOutcome } from './state-machine.ts';
import type { Value, Vote } from './value.ts';

/** The content of a vote: instance, round and value. */
export type Ballot = Readonly<{ instance: number; round: Round; value: Value }>;

/**
 * The rules of a learner for counting votes, trusting the reports of other nodes, and executing commands. protocol.md 2.1
 * *learn*, 4.5 and 4.6.
 */
export type LearnerRules = Readonly<{
  /** The key of a vote: votes of an instance with equal keys are counted together. */
  tallyKey(round: Round, value: Value): string;
  /** The acceptor that a vote from `sender` is credited to. `counted`: the acceptors whose votes are already counted. */
  voter(sender: number, counted: NodeSet, nodes: number): number;
  /**
   * The ballot to count for a vote that an acceptor reports to a new leader; null: none. The acceptor has the vote on disk,
   * so the report is equivalent to its 2b.
   */
  reportedBallot(vote: Ballot): Ballot | null;
  /** Is a value chosen when `voters` voted for it in `round`? */
  isChosen(round: Round, voters: NodeSet, rounds: Rounds): boolean;
  /** The chosen value, when another node reports `announced` and the acceptor of this node voted `vote`. */
  announcedValue(announced: Value, vote: Vote | null): Value;
  /** Selects which of the `others` other nodes to ask for missing decisions in this turn. Every second turn asks the leader. */
  nodeToAsk(turn: number, others: number): number;
  /** The instance to execute after `applied`. */
  nextToApply(applied: number, chosen: Pick<InstanceMap<Value>, 'entries'>): number;
  /**
   * Is a command executed at `wallMs`, when the previous one was executed at `lastWallMs`? Both are times of this
   * node's wall clock.
   */
  executes(wallMs: number, lastWallMs: number): boolean;
  /**
   * The outcome that a home node sends to its client when `value` is chosen but not yet executed; null: the client waits.
   */
  outcomeWhenChosen(value: Value): CommandOutcome | null;
  /** The key under which an executed command of a client is looked up. `acknowledged` may differ between attempts. */
  sessionKey(sequence: number, acknowledged: number): number;
  /** The outcome of the command `sequence` of a client, if it was executed before; null: it has to be executed. */
  outcomeBefore(session: Session, sequence: number): CommandOutcome | null;
}>;

/**
 * The executed commands of one client: their outcomes by sequence number. Outcomes below `acknowledged` are dropped,
 * because the client no longer needs them.
 */
export type Session = Readonly<{ acknowledged: number; outcomes: ReadonlyMap<number, CommandOutcome> }>;

export const learnerRules: LearnerRules = {
  tallyKey: (round, value) => `${round} ${value}`,
  voter: (sender) => sender,
  reportedBallot: (vote) => vote,
  isChosen: (round, voters, rounds) => rounds.isQuorumOf(round, voters),
  announcedValue: (announced) => announced,
  nodeToAsk: (turn, others) => Math.floor(turn / 2) % others,
  nextToApply: (applied) => applied + 1,
  executes: () => true,
  outcomeWhenChosen: () => null,
  sessionKey: (sequence) => sequence,
  outcomeBefore: ({ acknowledged, outcomes }, sequence) =>
    sequence < acknowledged
      ? { kind: 'unavailable', reason: 'executed before, and acknowledged' }
      : (outcomes.get(sequence) ?? null),
};
