import type { Op } from '#checker';
import type { OperationRules } from './client.ts';
import type { Rng } from './rng.ts';

/** An operation of a client. `key` is for operations on one of several objects. */
export type Operation = Readonly<{ f: string; key?: string; value?: unknown }>;

/** Checks a history and returns one sentence per problem. An empty result means that the history is valid. */
export type HistoryJudge = (history: readonly Op[]) => readonly string[] | Promise<readonly string[]>;

/** Custom operations, and how their history is judged. The clients are those of the definition's `workloads`. */
export type WorkloadDefinition = Readonly<{
  /** The next operation; `number` counts from 0. Everything random comes from `random`, so that a seed repeats the operations. */
  next: (number: number, random: Rng) => Operation;
  /** The rules of its operations, by name, as bundled workloads have them (default: those of the data model, or none). */
  operations?: Readonly<Record<string, OperationRules>>;
  /** Operations after all faults have been healed. Each is sent to every node, until it succeeds. */
  final?: readonly Operation[];
  /** A data model of `check --model`, or a function. */
  check: string | HistoryJudge;
  /**
   * Returns a copy of a valid history with a planted violation, or null if none can be planted. `check` must detect it, or
   * the run proves nothing. Optional for models.
   */
  plant?: (history: readonly Op[], random: Rng) => readonly Op[] | null;
}>;
