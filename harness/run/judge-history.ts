import { checkInWorker, type HistoryVerdict, type Op } from '#checker';
import type { HistoryLimits, Workload } from '#workloads';

/** The verdict on the clients' history, from a model checked in a thread or from a function of the definition. */
export function judgeHistory(
  ops: readonly Op[],
  { check }: Pick<Workload, 'check'>,
  limits: HistoryLimits,
): Promise<HistoryVerdict> {
  // Clients answer null only if an object does not exist.
  return typeof check === 'function'
    ? check(ops, limits)
    : checkInWorker(ops, { nilReads: 'value', ...check, ...limits });
}
