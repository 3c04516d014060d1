import { checkInWorker, type HistoryVerdict, ModelError, type Op, pairOps, withAnomaly } from '#checker';
import type { HistoryLimits, Workload } from '#workloads';

/** The verdict on the clients' history, from a model checked in a thread or from a function of the definition. */
export async function judgeHistory(
  ops: readonly Op[],
  { check }: Pick<Workload, 'check'>,
  limits: HistoryLimits,
): Promise<HistoryVerdict> {
  if (typeof check === 'function') return check(ops, limits);
  // Clients answer null only if an object does not exist.
  const verdict = await checkInWorker(check.model === 'total-queue' ? withUndrainedInDoubt(ops) : ops, {
    nilReads: 'value',
    // A workload chooses its model, and may return more than that needs. The verdict says so.
    ignoreResults: true,
    ...check,
    ...limits,
  }).catch((error: unknown): HistoryVerdict => {
    // The run still gets its report, with the findings of the other checks.
    if (!(error instanceof ModelError)) throw error;
    const reasons = [`The answers of the clients cannot be checked: ${error.message}`];
    return { kind: 'unknown', code: 'refused', model: check.model ?? 'inferred', reasons };
  });
  if (verdict.kind !== 'invalid' || limits.explain !== true) return verdict;
  // The checker does not know which reads are final, so its name is replaced.
  // The positions in a verdict count the given lines, which may be those of only one of several workloads.
  return withAnomaly(pairOps(ops.map((op, index) => ({ ...op, index }))), verdict);
}

/** Why the model has refused the history of a verdict; null: it has not. */
export function refusalIn(verdict: HistoryVerdict): string | null {
  return verdict.kind === 'unknown' && verdict.code === 'refused' ? (verdict.reasons[0] ?? null) : null;
}

/**
 * If all drains have failed, the missing elements may still be in the queue. The checker follows Jepsen and calls them lost, unless a drain
 * has crashed. So the last drain counts as crashed.
 */
function withUndrainedInDoubt(ops: readonly Op[]): readonly Op[] {
  if (ops.some(({ f, type }) => f === 'drain' && type === 'ok')) return ops;
  const last = ops.findLast(({ f, type }) => f === 'drain' && type === 'fail');
  return ops.map((op) => (op === last ? { ...op, type: 'info' } : op));
}
