import type { Pick, Reports, Round, Rounds, Rules, Value, Vote } from '#cluster-node';
import type { NodeSet, QuorumSystem } from '#quorums';

/** An idea from the literature that runs in the model of one instance, but not on the nodes. docs/paxos/variants.md. */
export type Variant = Setting &
  Readonly<{
    name: string;
    idea: string;
    /** The rules that differ from the usual ones. */
    rules?: Partial<VariantRules>;
    /** The events that are special to this variant. An exploration that reaches none of them says nothing about it. */
    situations: Readonly<Record<string, (event: VariantEvent) => boolean>>;
    mutants: readonly VariantMutant[];
  }>;

/** A variant with one wrong rule, in a setting that shows it. */
export type VariantMutant = Setting & Readonly<{ name: string; wrongStep: string; rules: Partial<VariantRules> }>;

/** The default quorums, and the default strategy of each round. `any`: every strategy is tried. */
export type Setting = Readonly<{ system: QuorumSystem; plan: readonly (StrategyName | 'any')[] }>;

export const strategyNames = ['owner', 'vote', 'allocator', 'value', 'recovery'] as const;
export type StrategyName = (typeof strategyNames)[number];

/** How proposers pick a value, and who may use a round. */
export type VariantRules = Readonly<Record<StrategyName, Strategy> & { decide: Rules['decide'] }>;

/** A rule that says who may send a 2a in a round. */
export type Strategy = Readonly<{
  /** May the round carry several values? Then only a fast quorum chooses one. */
  isShared: boolean;
  /** Does an acceptor promise the round to one proposer only? */
  isGranted: boolean;
  /** What the proposer of `attempt` does in order to propose `value`, which its pick permits. null: nothing. */
  propose(attempt: Attempt, value: Value, proposers: Proposers): Move<Proposers> | null;
  /** May acceptors be asked to promise `round`? Default: always. */
  hasBegun?(round: Round, proposers: Proposers): boolean;
  /** Events outside the two phases. `own`: the rounds with this strategy. */
  otherMoves?(proposers: Proposers, own: readonly Round[]): readonly Move<Proposers>[];
  /** The state of an acceptor after a restart. Default: it has everything on disk. */
  restarted?(acceptor: Acceptor): Acceptor;
}>;

/** 0 is p1, whose own value is x. 1 is p2, whose own value is y. */
export type Proposer = 0 | 1;

/** The state of an acceptor, with all messages that it has sent. */
export type Acceptor = Readonly<{
  promised: Round;
  /** The proposer to which `promised` was granted. */
  grantee: Proposer | null;
  promises: readonly Phase1b[];
  votes: readonly Vote[];
}>;

/** `to`: null if every proposer may use the promise. */
export type Phase1b = Readonly<{ round: Round; to: Proposer | null; vote: Vote | null }>;

/** The state of both proposers and of the allocator, with all messages that they have sent. The lists are sorted. */
export type Proposers = Readonly<{
  /** The 2a messages. */
  sent: readonly Vote[];
  /** Who has sent a 2a in which round, where a strategy depends on it. */
  used: readonly Claim[];
  /** Who got which round from the allocator. */
  allocated: readonly Claim[];
  allocator: Readonly<{ epoch: number; count: number }>;
}>;

export type Claim = Readonly<{ round: Round; proposer: Proposer }>;

/** A proposer with enough reports to pick a value. `isContested`: an acceptor has granted the round to the other proposer. */
export type Attempt = Claim &
  Readonly<{
    reports: Reports;
    reporters: NodeSet;
    pick: Pick;
    isContested: boolean;
    rounds: Rounds;
    plan: readonly StrategyName[];
  }>;

export type Move<State> = Readonly<{ event: VariantEvent; next: State }>;

export type VariantEvent =
  | (Phase1b & Readonly<{ kind: 'promise' }>)
  | (Vote & Readonly<{ kind: 'vote' }>)
  | Readonly<{ kind: 'restart' }>
  /** `isSecond`: the round already carries another value. */
  | (Vote & Readonly<{ kind: 'propose'; attempt: Attempt; isSecond: boolean }>)
  | Readonly<{ kind: 'give-up'; attempt: Attempt }>
  | (Claim & Readonly<{ kind: 'allocate'; epoch: number }>)
  | Readonly<{ kind: 'allocator-restart'; epoch: number }>;
