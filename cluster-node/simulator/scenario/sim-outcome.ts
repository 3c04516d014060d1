import type { OracleName } from '../cluster/oracles/violation.ts';

/** The possible sources of a violation: an oracle, a checker of client histories, a node that stopped, or a stall. */
export type SimJudge = OracleName | 'linearizability' | 'transactions' | 'halt' | 'stall';

/** The checks whose violations prove a protocol bug. A node may stop, and a cluster may stall, for other reasons. */
export const convictingJudges: ReadonlySet<SimJudge> = new Set<SimJudge>([
  'agreement',
  'picking',
  'durability',
  'regression',
  'divergence',
  'early-answer',
  'report',
  'repetition',
  'reads',
  'snapshot',
  'irreplaceable',
  'linearizability',
  'transactions',
  'progress-without-quorum',
]);

/** A violation. Runs that fail in the same way have the same fingerprint, with any names, numbers and times. */
export type SimViolation = Readonly<{
  judge: SimJudge;
  fingerprint: string;
  message: string;
  atEvent: number;
  atMs: number;
}>;

/** The outcome of a simulated run, which its scenario determines completely. */
export type SimOutcome = Readonly<{
  violation: SimViolation | null;
  /** Delivered messages, timers, finished syncs and steps of clients. */
  events: number;
  /** Virtual time at the end. */
  endedAtMs: number;
  /** The hash of all events in order. Runs with equal hashes are equal. */
  hash: string;
  /** The node that `@leader` named, by the index of the fault. */
  leaders: readonly Readonly<{ fault: number; leader: string }>[];
  operations: Readonly<{ ok: number; fail: number; info: number }>;
  /** How often each named situation occurred. */
  coverage: Readonly<Record<string, number>>;
}>;
