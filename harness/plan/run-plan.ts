import type { FaultStep } from '#nemesis';
import type { ClockMode, FaultKind } from '#ports';
import type { PlannedDefinition } from '#systems';
import type { AppendOptions, RegisterOptions } from '#workloads';

/** The values of `--workload`. `harness/run/workloads.ts` has the workload for each name. */
export const workloadNames = [
  'register',
  'append',
  'rw-register',
  'counter',
  'bank',
  'set',
  'queue',
  'lock',
  'unique-ids',
  'monotonic',
] as const;

export type WorkloadName = (typeof workloadNames)[number];

/** With ten lists of up to 128 elements, clients compete for the same lists, and responses stay within a few hundred bytes. */
export const appendDefaults: AppendOptions = { keysInUse: 10, appendsPerKey: 128, microsMax: 4 };

/** The shortest warm-up of a run on real nodes. */
export const warmUpMs = 1000;

/**
 * Everything that a run will do, decided before it starts. Plain data, stored as `plan.json`, together with the fields that only the
 * tested system has.
 */
export type RunPlan = Readonly<{
  version: 1;
  scenario: string;
  environment: string;
  /** Absent: the built-in node. */
  system?: PlannedDefinition;
  seed: number;
  nodes: readonly string[];
  /** One of `workloadNames`, or a name that the definition of the system adds. */
  workload: string;
  /** Options of each workload, by its name. */
  register: RegisterOptions;
  append: AppendOptions;
  /** The size of the values of registers. Absent: they are numbers. */
  valueBytes?: number;
  /** The consistency model that transactions have to satisfy. Absent: strict-serializable. */
  consistency?: string;
  /** The share of operations that are sent more than once, 0 to 1. */
  resendFraction: number;
  /** Total of all clients. `max`: each client issues its next operation as soon as the last one has ended. */
  ratePerSecond: number | 'max';
  /** Number of operations that all clients may have open at the same time. */
  concurrency: number;
  /** Number of them that each client may have open. Absent: 1. */
  pipeline?: number;
  opTimeoutMs: number;
  timeLimitMs: number;
  /** Clients run for at least this long before the time limit and the schedule begin. Absent: both begin at once. */
  warmUpMs?: number;
  /** The value of --nemesis. */
  nemesis: string;
  nemesisIntervalMs: number;
  /** The clock mode of clock faults; null if there are none. */
  clock: ClockMode | null;
  faultKinds: readonly FaultKind[];
  schedule: readonly FaultStep[];
  /** The zones that faults can hit, by their names. Absent: none. */
  zones?: Readonly<Record<string, readonly string[]>>;
  /** Additional delay of each message between nodes. */
  linkDelayMs: number;
  /** The delay of each link, from the node of the row to the node of the column; replaces `linkDelayMs`. */
  linkDelaysMs?: readonly (readonly number[])[];
}>;
