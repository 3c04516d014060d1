import {
  anomaliesForbiddenBy,
  type Choice,
  type HistoryQuestion,
  type HistoryVerdict,
  type Op,
  type Planting,
  plantLostAppend,
  plantLostElement,
  plantLostMessage,
  plantLostWrite,
  plantSecondHolder,
  plantStaleListRead,
  plantStaleRead,
  plantSwappedAppends,
} from '#checker';
import { UsageError } from '#foundation';
import type { Generator, SystemProfile, WorkloadDefinition } from '#ports';
import {
  appendFinalReads,
  appendOps,
  each,
  keysOfTransaction,
  lockOps,
  queueFinalDrains,
  queueOps,
  registerFinalReads,
  registerOps,
  setFinalReads,
  setOps,
} from '#workloads';
import { type RunPlan, type WorkloadName, workloadNames } from '../plan/run-plan.ts';
import { combinedWorkload } from './combined-workload.ts';
import type { HistoryLimits } from './judge-history.ts';
import { keyedWorkloads } from './keyed-workloads.ts';
import { ownWorkload } from './own-workload.ts';

/** The operations of the clients, and how their history is checked. */
export type RunWorkload = Readonly<{
  /** Endless: the run limits the time. */
  ops: (plan: RunPlan) => Generator;
  /** The final reads of everything through each node, and their number. */
  finalReads: (keys: readonly string[], nodes: readonly string[]) => Generator;
  finalReadCount: (keys: readonly string[], nodes: readonly string[]) => number;
  /** Whether clients read while faults are in force. All of them write. */
  hasReads: boolean;
  /** The keys that an operation uses. */
  keysOf: (op: Pick<Op, 'process' | 'key' | 'value'>) => readonly string[];
  /** The checker's name in the summary, and the question that it answers. */
  checker: string;
  question: HistoryQuestion | ((ops: readonly Op[], limits: HistoryLimits) => Promise<HistoryVerdict>);
  /** Functions that plant a violation which the checker must find, by name. */
  plantings: Readonly<Record<string, (ops: readonly Op[], choose: Choice) => Planting>>;
}>;

const nothing: Generator = each([]);

/** All workloads of the built-in node, by their `--workload` name. */
const workloads: Readonly<Record<WorkloadName, RunWorkload>> = {
  register: {
    ops: ({ register }) => registerOps(register),
    finalReads: registerFinalReads,
    finalReadCount: ofEveryKey,
    hasReads: true,
    keysOf: ({ key }) => (key === undefined ? [] : [String(key)]),
    checker: 'linearizability',
    question: { model: 'register' },
    plantings: { 'stale read': plantStaleRead, 'lost write': plantLostWrite },
  },
  append: {
    ops: ({ append }) => appendOps(append),
    finalReads: appendFinalReads,
    finalReadCount: ofEveryKey,
    hasReads: true,
    keysOf: ({ value }) => keysOfTransaction(value),
    checker: 'transactions',
    question: { model: 'list-append', consistency: 'strict-serializable' },
    plantings: {
      'stale read of a list': plantStaleListRead,
      'lost append': plantLostAppend,
      'swap of two appends': plantSwappedAppends,
    },
  },
  ...keyedWorkloads,
};

/** Other systems have one set, queue and lock each, without a key. */
const workloadsOfOthers: Readonly<Record<string, RunWorkload>> = {
  ...workloads,
  set: {
    ops: setOps,
    finalReads: (_keys, nodes) => setFinalReads(nodes),
    finalReadCount: (_keys, nodes) => nodes.length,
    hasReads: false,
    keysOf: () => [],
    checker: 'set',
    question: { model: 'set-full' },
    plantings: { 'lost element': plantLostElement },
  },
  queue: {
    ops: queueOps,
    finalReads: (_keys, nodes) => queueFinalDrains(nodes),
    finalReadCount: (_keys, nodes) => nodes.length,
    hasReads: false,
    keysOf: () => [],
    checker: 'queue',
    question: { model: 'total-queue' },
    plantings: { 'lost element': plantLostMessage },
  },
  lock: {
    ops: lockOps,
    finalReads: () => nothing,
    finalReadCount: () => 0,
    hasReads: false,
    keysOf: () => [],
    checker: 'lock',
    question: { model: 'mutex' },
    plantings: { 'second holder': plantSecondHolder },
  },
};

/** Enough reads to use most of the time for final reads. */
const finalReadsMax = 12_000;

/** Planted violations that only models with real-time order forbid. */
const violatesRealTime: readonly string[] = ['stale read of a list', 'lost append', 'stale read of a register'];

/** The part of a plan that determines the workload. */
export type PlannedWorkload = Pick<RunPlan, 'workload' | 'consistency'> &
  Partial<Pick<RunPlan, 'concurrency'> & Pick<SystemProfile, 'hasKeyedObjects'>>;

/** The workload of a plan, as its system offers it. */
export async function workloadOfRun(
  plan: RunPlan,
  { hasKeyedObjects, customWorkloads }: SystemProfile,
): Promise<RunWorkload> {
  return workloadOf({ ...plan, hasKeyedObjects }, await customWorkloads?.());
}

/**
 * The workload of a run. Its transactions are checked against the consistency model of the plan. Comma-separated names give one combined
 * workload. `own`: the workloads that the definition of the system adds.
 */
export function workloadOf(plan: PlannedWorkload, own: Readonly<Record<string, WorkloadDefinition>> = {}): RunWorkload {
  const { workload: name, consistency, hasKeyedObjects = true, concurrency = 1 } = plan;
  if (name.includes(',')) {
    const parts = name.split(',').map((part) => [part, workloadOf({ ...plan, workload: part }, own)] as const);
    return combinedWorkload(new Map(parts), concurrency);
  }
  const known = workloadNames.find((candidate) => candidate === name);
  const defined = own[name];
  if (defined !== undefined) return ownWorkload(name, defined, plantingsOf(defined));
  const workload = known === undefined ? undefined : (hasKeyedObjects ? workloads : workloadsOfOthers)[known];
  if (workload === undefined) throw new UsageError(`the workload ${name} is not defined.`);
  return withinTime(consistency === undefined ? workload : heldTo(consistency, workload));
}

/** The transactions of `workload`, checked against another consistency model. */
function heldTo(consistency: string, workload: RunWorkload): RunWorkload {
  const hasRealTime = anomaliesForbiddenBy([consistency]).has('G-single-realtime');
  const plantings = Object.entries(workload.plantings).filter(
    ([violation]) => hasRealTime || !violatesRealTime.includes(violation),
  );
  return {
    ...workload,
    question: typeof workload.question === 'function' ? workload.question : { ...workload.question, consistency },
    plantings: Object.fromEntries(plantings),
  };
}

/**
 * After a run of several hours there are too many keys to read at the end. Some are then skipped, evenly spaced, but never
 * the last one.
 */
function withinTime(workload: RunWorkload): RunWorkload {
  const someOf = (keys: readonly string[], nodes: readonly string[]): readonly string[] => {
    const step = Math.ceil((keys.length * nodes.length) / finalReadsMax);
    return step <= 1 ? keys : keys.filter((_, place) => (keys.length - 1 - place) % step === 0);
  };
  return {
    ...workload,
    finalReads: (keys, nodes) => workload.finalReads(someOf(keys, nodes), nodes),
    finalReadCount: (keys, nodes) => workload.finalReadCount(someOf(keys, nodes), nodes),
  };
}

/** Violations of a model can be planted if a built-in workload uses the same model. */
function plantingsOf({ check }: WorkloadDefinition): RunWorkload['plantings'] {
  const sameModel = [...Object.values(workloadsOfOthers), ...Object.values(workloads)].find(
    ({ question }) => typeof question !== 'function' && question.model === check,
  );
  return sameModel?.plantings ?? { violation: () => ({ kind: 'no-place', reason: 'the definition has no "plant"' }) };
}

function ofEveryKey(keys: readonly string[], nodes: readonly string[]): number {
  return keys.length * nodes.length;
}
