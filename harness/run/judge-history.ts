import { anomalySentence, checkInWorker, type HistoryVerdict, type Op, pairOps } from '#checker';
import type { HistoryLimits, Workload } from '#workloads';

/** `anomaly`: the sentence that names the violation. Present only with `explain`, and only if the model has names. */
export type ClientsVerdict = HistoryVerdict & Readonly<{ anomaly?: string }>;

/** The verdict on the clients' history, from a model checked in a thread or from a function of the definition. */
export async function judgeHistory(
  ops: readonly Op[],
  { check }: Pick<Workload, 'check'>,
  limits: HistoryLimits,
): Promise<ClientsVerdict> {
  if (typeof check === 'function') return check(ops, limits);
  // Clients answer null only if an object does not exist.
  const verdict = await checkInWorker(ops, { nilReads: 'value', ...check, ...limits });
  if (verdict.kind !== 'invalid' || limits.explain !== true) return verdict;
  // The positions in a verdict count the given lines, which may be those of only one of several workloads.
  const anomaly = anomalySentence(pairOps(ops.map((op, index) => ({ ...op, index }))), verdict);
  return anomaly === null ? verdict : { ...verdict, anomaly };
}
