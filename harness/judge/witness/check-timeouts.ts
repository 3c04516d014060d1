import type { Op } from '#checker';
import type { RunPlan } from '#harness/plan';

/** Timers may fire a little early, and the history has the time at which an operation was recorded. */
const toleratedFraction = 0.9;

/** Checks that the clients waited for their responses. */
export function checkTimeouts(ops: readonly Op[], { opTimeoutMs }: Pick<RunPlan, 'opTimeoutMs'>): readonly string[] {
  const begunNs = new Map<Op['process'], number>();
  const early = ops.filter(({ process, type, error, timeNs }) => {
    if (type === 'invoke') begunNs.set(process, timeNs);
    const lastedMs = (timeNs - (begunNs.get(process) ?? 0)) / 1e6;
    return type === 'info' && error === 'timeout' && lastedMs < opTimeoutMs * toleratedFraction;
  });
  const [first] = early;
  return first === undefined
    ? []
    : [
        `${early.length} operations were abandoned before their ${opTimeoutMs} ms timeout, starting with operation ${first.index}`,
      ];
}
