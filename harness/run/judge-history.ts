import { anomalySentence, checkInWorker, type HistoryVerdict, type Op, pairOps } from '#checker';
import type { HistoryLimits, Workload } from '#workloads';

/** The verdict on the clients' history, from a model checked in a thread or from a function of the definition. */
export async function judgeHistory(
  ops: readonly Op[],
  { check }: Pick<Workload, 'check'>,
  limits: HistoryLimits,
): Promise<HistoryVerdict> {
  if (typeof check === 'function') return check(ops, limits);
  // Clients answer null only if an object does not exist.
  const verdict = await checkInWorker(ops, { nilReads: 'value', ...check, ...limits });
  if (verdict.kind !== 'invalid' || limits.explain !== true) return verdict;
  // The checker does not know which reads are final, so its name is replaced.
  // The positions in a verdict count the given lines, which may be those of only one of several workloads.
  const anomaly = anomalySentence(pairOps(ops.map((op, index) => ({ ...op, index }))), verdict);
  return anomaly === null ? verdict : { ...verdict, anomaly };
}
