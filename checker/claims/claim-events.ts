import type { QuorumFamily } from '#quorums';
import type { ClaimList } from './claim-list.ts';

/**
 * The claims of all nodes in one run, as plain data decoded from the system's files. Rounds are ordered positive integers;
 * values are compared as strings.
 */
export type ClaimedRun = Readonly<{
  /** All acceptors, including dead ones. A node's index here is its bit in the sets passed to `family`. */
  nodes: readonly string[];
  family: Phase2Family;
  /** The quorums of a round, if they were changed during the run. Default: `family`, for all rounds. */
  familyOf?: (round: number) => Phase2Family;
  journals: readonly JournalClaims[];
  traces: readonly TraceClaims[];
  /** The display name of a round, since the numbers may be an encoding: `round 7 of n3`. Default: the number. */
  roundText?: (round: number, kind?: RoundKind) => string;
  /** The display name of an instance, such as a key. Default: the number. */
  instanceText?: (instance: number) => string;
  /** Whether each round gives its instance a new value, as in CASPaxos. Only the values of one round then have to agree (default: false). */
  areRegisters?: boolean;
  /** Whether the claims are lines of logs. Messages then speak of logs, and `record` is a line (default: false). */
  isLogged?: boolean;
  /** The nodes whose vote for a choice of `learner` may be missing from a complete journal, although they cast it. Default: none. */
  mayBeLost?: (learner: string, instance: number) => readonly string[];
}>;

/** The phase-2 quorums of a round. */
export type Phase2Family = Pick<QuorumFamily, 'isClassic' | 'isFast'>;

/**
 * A node's journal, in the order of the file. `missing` has no records; `damaged` has those before the damage (a torn tail
 * that recovery would cut does not count as damage: its records were never relied on).
 */
export type JournalClaims = Readonly<{
  node: string;
  state: FileState;
  records: ClaimList<JournalClaim>;
  /** Further votes that the node has cast, at an unknown place among its records. */
  implied?: readonly VoteClaim[];
  /** For each restart of the node, the number of `records` before it (default: none). */
  restarts?: readonly number[];
}>;

/** A node's trace, in the order of the file. Its tail may be lost in a crash without being `damaged`. */
export type TraceClaims = Readonly<{ node: string; state: FileState; events: ClaimList<TraceClaim> }>;

export type FileState = 'complete' | 'damaged' | 'missing';

/** `record` is the record's number in its journal, for display. */
export type JournalClaim = Readonly<{ record: number }> &
  /** The process started. It recovered this promise, and votes for `votes` instances, from the journal. */
  (
    | Readonly<{ kind: 'start'; node?: string; promised: number; votes: number }>
    | Readonly<{ kind: 'promise'; round: number }>
    | Readonly<{ kind: 'promise-instance'; instance: number; round: number }>
    | VoteClaim
    | Readonly<{ kind: 'chosen'; instance: number; value: string }>
  );

export type VoteClaim = Readonly<{
  kind: 'vote';
  instance: number;
  round: number;
  roundKind: RoundKind;
  value: string;
}>;

export type TraceClaim = DecidedClaim | AppliedClaim;

/** The node, as a learner, counted one vote for `value` in `round` from each of `voters`. */
export type DecidedClaim = Readonly<{
  kind: 'decided';
  instance: number;
  round: number;
  roundKind: RoundKind;
  value: string;
  voters: readonly string[];
}>;

/** The node executed `value` as the command of `instance`. */
export type AppliedClaim = Readonly<{ kind: 'applied'; instance: number; value: string }>;

export type RoundKind = 'classic' | 'fast';
