import {
  checkInWorker,
  type HistoryQuestion,
  type HistoryVerdict,
  isModelFile,
  ModelError,
  type Op,
  otherAnomalies,
  pairOps,
  withAnomaly,
} from '#checker';
import { itemsOf } from '#foundation';
import { CheckMistake, type HistoryLimits, type Workload } from '#workloads';

/** The verdict on the clients' history, from a model checked in a thread or from a function of the definition. */
export async function judgeHistory(
  ops: readonly Op[],
  { check }: Pick<Workload, 'check'>,
  limits: HistoryLimits,
): Promise<HistoryVerdict> {
  if (typeof check === 'function') return check(ops, limits);
  const verdict = await checkInWorker(withOwnKeys(check.model === 'total-queue' ? withUndrainedInDoubt(ops) : ops), {
    ...questionAbout(ops, check),
    ...limits,
  }).catch((error: unknown): HistoryVerdict => {
    if (error instanceof ModelError && isModelFile(check.model))
      throw new CheckMistake(error.message.replace(/\.?$/, '.'));
    // The run still gets its report, with the findings of the other checks.
    if (!(error instanceof ModelError)) throw error;
    const reasons = [`The responses of the clients cannot be checked: ${error.message}`];
    return { kind: 'unknown', code: 'refused', model: check.model ?? 'inferred', reasons };
  });
  if (verdict.kind !== 'invalid' || limits.explain !== true) return verdict;
  // The checker does not know which reads are final, so its name is replaced.
  // The positions in a verdict count the given lines, which may be those of only one of several workloads.
  const operations = pairOps(ops.map((op, index) => (op.index === index ? op : { ...op, index })));
  const named = withAnomaly(operations, verdict);
  const others = otherAnomalies(operations, named);
  return others.length === 0 ? named : { ...named, otherAnomalies: others };
}

/** The check of a workload, with what holds for the histories of all runs. */
export function questionAbout(ops: readonly Op[], check: HistoryQuestion): HistoryQuestion {
  return {
    // Clients answer null only if an object does not exist.
    nilReads: 'value',
    initial: null,
    // Workloads expect a transaction to see its own writes.
    deferredWrites: false,
    // A workload chooses its model, and may return more than that needs. The verdict says so.
    ignoreResults: true,
    ...check,
    // A store that never answers null may start its registers at another value.
    ...(check.unwrittenReads === 'garbage-read' && !ops.some(readsNull) && { unwrittenReads: 'initial-state' }),
  };
}

function readsNull({ type, value }: Op): boolean {
  return type === 'ok' && itemsOf(value).some((micro) => itemsOf(micro)[2] === null);
}

/** A custom workload may have keys, and one object without a key. In a file, the checker would take that for a key that is missing. */
function withOwnKeys(ops: readonly Op[]): readonly Op[] {
  const lacksKey = ({ key, process }: Op): boolean => key === undefined && process !== 'nemesis';
  const isMixed = ops.some(lacksKey) && ops.some(({ key, process }) => key !== undefined && process !== 'nemesis');
  return isMixed ? ops.map((op) => (lacksKey(op) ? { ...op, key: '(no key)' } : op)) : ops;
}

/**
 * Unless a drain has succeeded, the missing elements may still be in the queue. The checker follows Jepsen and calls them lost, unless a drain
 * has crashed. So such a history gets a drain that never ends.
 */
function withUndrainedInDoubt(ops: readonly Op[]): readonly Op[] {
  const last = ops.findLast(({ process }) => process !== 'nemesis');
  if (last === undefined || ops.some(({ f, type }) => f === 'drain' && type === 'ok')) return ops;
  const process = ops.reduce((max, op) => (op.process === 'nemesis' ? max : Math.max(max, op.process)), 0) + 1;
  const { index, timeNs } = ops.at(-1) ?? last;
  return [...ops, { index: index + 1, timeNs, process, type: 'invoke', f: 'drain', value: null }];
}
