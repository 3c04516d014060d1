import { checkInWorker, type HistoryVerdict, type Op } from '#checker';
import type { RunWorkload } from './workloads.ts';

export type HistoryLimits = Readonly<{ timeLimitMs: number; signal: AbortSignal; explain?: boolean }>;

/** The verdict on the clients' history, from a model checked in a thread or from a function of the definition. */
export function judgeHistory(
  ops: readonly Op[],
  { question }: Pick<RunWorkload, 'question'>,
  limits: HistoryLimits,
): Promise<HistoryVerdict> {
  // Clients answer null only if an object does not exist.
  return typeof question === 'function'
    ? question(ops, limits)
    : checkInWorker(ops, { nilReads: 'value', ...question, ...limits });
}
