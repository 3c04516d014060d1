import type { RunWorkload } from '#harness/judge';
import type { Generator, PlannedOp } from '#interfaces';
import { keysWritten } from '#workloads';
import type { Reliance } from './reliance.ts';

const drawsMax = 8;

/**
 * The operations of `source`, without those that a test of reliance has no use for, because each costs time. Its bursts draw again until
 * they have a write that cannot miss. While it waits, the clients send nothing else.
 */
export function sparingOps(
  reliance: Pick<Reliance, 'state'>,
  workload: Pick<RunWorkload, 'partOf'>,
  source: Generator,
): Generator {
  const isUseless = (op: PlannedOp): boolean => {
    const part = workload.partOf(op.process);
    return part.hasIndependentOps === true && (keysWritten(part, op).length === 0 || op.rules?.refusedBy === 'value');
  };
  const generator: Generator = {
    next(context) {
      const isBurst = context.isBurst === true;
      if (reliance.state === 'waiting' && !isBurst) return { kind: 'pending', untilNs: null, generator };
      let next = source.next(context);
      for (let draws = 1; isBurst && reliance.state !== 'idle' && draws < drawsMax; draws += 1)
        if (next.kind === 'op' && isUseless(next.op)) next = next.generator.next(context);
      return next.kind === 'done' ? next : { ...next, generator: sparingOps(reliance, workload, next.generator) };
    },
    update: (event, context) => sparingOps(reliance, workload, source.update(event, context)),
  };
  return generator;
}
