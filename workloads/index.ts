export {
  type AppendOptions,
  appendFinalReads,
  appendOps,
  keysOfTransaction,
  registerTransactionOps,
} from './append.ts';
export { bankAccounts, bankFinalReads, bankOps, openingBalance } from './bank.ts';
export { counterOps } from './counter.ts';
export { fencedLockOps } from './fenced-lock.ts';
export { each, type Intent, opFor } from './generator/each.ts';
export { limit } from './generator/limit.ts';
export { mix } from './generator/mix.ts';
export { onNodes } from './generator/on-nodes.ts';
export { phases } from './generator/phases.ts';
export { reserve } from './generator/reserve.ts';
export { stagger } from './generator/stagger.ts';
export { until } from './generator/until.ts';
export { untilOk } from './generator/until-ok.ts';
export { lockOps } from './lock.ts';
export { keyedQueueFinalDequeues, keyedQueueOps, queueFinalDrains, queueOps } from './queue.ts';
export { type RegisterOptions, registerFinalReads, registerOps } from './register.ts';
export { type PlannedAttempt, planAttempts, type ResendOptions } from './resend.ts';
export { sessionOps } from './session.ts';
export { keyedSetOps, setFinalReads, setOps } from './set.ts';
export { uniqueIdOps } from './unique-ids.ts';
