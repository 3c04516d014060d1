import {
  type HistoryQuestion,
  plantForgottenRead,
  plantLostAdd,
  plantLostElement,
  plantOldToken,
  plantRepeatedAdd,
  plantRepeatedAnswer,
  plantSkippedMessage,
  plantStaleRegisterRead,
  plantWrongTotal,
} from '#checker';
import {
  appendFinalReads,
  bankAccounts,
  bankFinalReads,
  bankOps,
  counterOps,
  each,
  fencedLockOps,
  keyedQueueFinalDequeues,
  keyedQueueOps,
  keyedSetOps,
  keysOfTransaction,
  openingBalance,
  registerFinalReads,
  registerTransactionOps,
  sessionOps,
  uniqueIdOps,
} from '#workloads';
import type { WorkloadName } from '../plan/run-plan.ts';
import type { RunWorkload } from './workloads.ts';

const keysOf: RunWorkload['keysOf'] = ({ key }) => (key === undefined ? [] : [String(key)]);
const finalReadCount: RunWorkload['finalReadCount'] = (keys, nodes) => keys.length * nodes.length;
const withFinalReads = { keysOf, finalReads: registerFinalReads, finalReadCount, hasReads: true } as const;
const withoutFinalReads = { keysOf, finalReads: () => each([]), finalReadCount: () => 0, hasReads: false } as const;

/** Workloads over several objects with keys. The built-in node has all of them. Other systems may have some. */
export const keyedWorkloads: Readonly<Record<Exclude<WorkloadName, 'register' | 'append'>, RunWorkload>> = {
  'rw-register': {
    ops: ({ append }) => registerTransactionOps(append),
    finalReads: appendFinalReads,
    finalReadCount,
    hasReads: true,
    keysOf: ({ value }) => keysOfTransaction(value),
    checker: 'transactions',
    question: { model: 'rw-register', consistency: 'strict-serializable' },
    plantings: { 'stale read of a register': plantStaleRegisterRead },
  },
  counter: {
    ...withFinalReads,
    ops: counterOps,
    checker: 'counter',
    question: { model: 'counter' },
    plantings: { 'lost increment': plantLostAdd, 'repeated increment': plantRepeatedAdd },
  },
  bank: {
    ...withFinalReads,
    ops: bankOps,
    finalReads: bankFinalReads,
    checker: 'bank',
    question: bankQuestion(),
    plantings: { 'wrong total': plantWrongTotal },
  },
  set: {
    ...withFinalReads,
    ops: keyedSetOps,
    checker: 'set',
    question: { model: 'set-linearizable' },
    plantings: { 'lost element': plantLostElement },
  },
  queue: {
    ...withFinalReads,
    ops: keyedQueueOps,
    finalReads: keyedQueueFinalDequeues,
    hasReads: false,
    checker: 'queue',
    question: { model: 'fifo-queue' },
    plantings: { 'lost element': plantSkippedMessage, 'repeated element': plantRepeatedAnswer },
  },
  lock: {
    ...withoutFinalReads,
    ops: fencedLockOps,
    checker: 'lock',
    question: { model: 'fenced-lock' },
    plantings: { 'repeated token': plantRepeatedAnswer, 'write with an old token': plantOldToken },
  },
  'unique-ids': {
    ...withoutFinalReads,
    ops: uniqueIdOps,
    checker: 'unique-ids',
    question: { model: 'unique-ids' },
    plantings: { 'repeated identifier': plantRepeatedAnswer },
  },
  monotonic: {
    ...withFinalReads,
    ops: ({ nodes }) => sessionOps(nodes),
    checker: 'sessions',
    question: { model: 'sessions' },
    plantings: { 'forgotten read': plantForgottenRead },
  },
};

function bankQuestion(): HistoryQuestion {
  return { model: 'bank', initial: Object.fromEntries(bankAccounts.map((account) => [account, openingBalance])) };
}
