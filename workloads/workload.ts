import type { Choice, HistoryQuestion, HistoryVerdict, Op, Operation, Planting } from '#checker';
import type { AppendOptions, Generator, OperationRules } from '#interfaces';
import type { Intent } from './generator/intent.ts';
import type { KeptState, ShownWrite } from './kept-state.ts';
import type { RegisterOptions } from './register.ts';

/** The operations of clients, and how their history is checked. A new one gets a file in this folder and a line in `bundled-workloads.ts`. */
export type Workload = Readonly<{
  /** The value of `--workload`, and the key of its client in a definition. */
  name: string;
  /** One line for `ballotproof list`. */
  description: string;
  /** The operations that a client has to implement, by name. */
  operations: Readonly<Record<string, OperationRules>>;
  /** The writes that store no new data, such as the commit of an offset. They do not show that the cluster takes writes (default: none). */
  upkeep?: readonly string[];
  /** The written values in the answer to a final read, without offsets and the like (default: the whole answer). */
  contentsOf?: (answer: unknown) => unknown;
  /** The operations that `--omit` may name. The check can still convict without them (default: none). */
  optional?: readonly string[];
  /** Endless: the run limits the time. Its keys need a prefix that no other workload has, because workloads can share a cluster. */
  generator(options: WorkloadOptions): Generator;
  /** Whether the generator reads, so that reads have to succeed during faults. Every generator writes. */
  hasReads: boolean;
  /** Whether each acknowledged write stays visible, so that the check notices the loss of any. Hunts prefer it (default: false). */
  checksEveryWrite?: boolean;
  /** Whether any selection of the generator's operations is a correct use of the system, so that `shrink` may list some (default: false). */
  hasIndependentOps?: boolean;
  /** The operations after the last heal, for the keys that were used. Each goes to every node, until it succeeds (default: none). */
  finalReads?(keys: readonly string[]): readonly Intent[];
  /** How state from before a fault is kept. Every bundled workload with final reads has it, unless its generator leaves old keys alone anyway (default: none is kept). */
  kept?: KeptState;
  /** If it has state but no `kept`: what the reads among these successful operations had to show, in the order of the reads (default: it has no state). */
  shownWrites?(operations: readonly Operation[]): readonly ShownWrite[];
  /** Whether a successful final read is the last one for its key and node (default: it is). */
  isLastRead?: (event: Op) => boolean;
  /** Whether the answer to a final read says that its client is still waiting, as for the end of a cache (default: none does). */
  asksForTime?: (event: Op) => boolean;
  /** Operations after the final reads that depend on the history. Before it is asked for one, its `update` gets every line (default: none). */
  ending?: Generator;
  /** A data model of `check --model`, or a function. */
  check: HistoryQuestion | ((ops: readonly Op[], limits: HistoryLimits) => Promise<HistoryVerdict>);
  /** If `check` is a function: the model that can already convict the beginning of a history (default: none). */
  earlyCheck?: HistoryQuestion;
  /** The name of the check in the summary (default: the name of the workload). */
  checker?: string;
  /** Functions that plant a violation which the check must find, by name. */
  plantings: Readonly<Record<string, (ops: readonly Op[], choose: Choice) => Planting>>;
  /** What replaces these if the system promises only at-least-once delivery (default: nothing). */
  atLeastOnce?: Pick<Workload, 'check' | 'earlyCheck' | 'plantings'>;
  /** What replaces these in a run whose nodes may measure times wrongly. Absent: its check compares no times. */
  withClockError?(error: ClockError): Pick<Workload, 'check' | 'plantings'>;
  /** The plantings that only consistency models with real-time order forbid. Present if `--consistency` applies. */
  realTimePlantings?: readonly string[];
  /** An operation that writes `value`. `systems check` cuts its connection (default: that is not tried). */
  writeOf?(value: number): Intent;
  /** Whether a client holds something from one operation to the next, such as a lock (default: false). */
  holdsLocks?: boolean;
  /** Whether a definition has added it, so that nothing is known about the reasons why its operations fail (default: false). */
  isCustom?: boolean;
  /** Whether only the command of `eventually` can check its answers (default: false). */
  needsFinalCheck?: boolean;
  /** Whether all its operations are reads. The faults that wait for a write then wait for one of those (default: false). */
  onlyReads?: boolean;
  /** Whether the judge counts the appends that other transactions have read (default: false). */
  countsAppends?: boolean;
}>;

/** The part of a plan that generators use. */
export type WorkloadOptions = Readonly<{
  /** Those that serve clients. */
  nodes: readonly string[];
  /** The number of all nodes (default: only those). */
  clusterSize?: number;
  register: RegisterOptions;
  append: AppendOptions;
  /** After so many operations, a counter is replaced by a new one (default: 1000). */
  opsPerCounter?: number;
  /** The kinds of operation to leave out (default: none). */
  omitted?: readonly string[];
  /** What the system does not offer to `ranges` and `leases`: kinds of operation, and `old-revisions` (default: nothing). */
  lacked?: readonly string[];
  /** Whether the run keeps state from before its faults (default: false). */
  keepsState?: boolean;
  /** Whether it has many faults, with few operations between them (default: false). */
  isDense?: boolean;
  /** Whether registers, lists, sets and queues also get the value 0 (default: false). */
  usesZero?: boolean;
  /** Whether the clients of logs commit offsets (default: true). */
  hasCommits?: boolean;
}>;

/** A correct node may misjudge a time by `offsetMs`, and its clock may run up to `rateMax` times as fast as that of the controller. */
export type ClockError = Readonly<{ offsetMs: number; rateMax: number }>;

export type HistoryLimits = Readonly<{ timeLimitMs: number; signal: AbortSignal; explain?: boolean }>;
