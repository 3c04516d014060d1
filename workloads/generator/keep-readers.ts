import type { Generator } from '#interfaces';
import { accessOf } from '../operation-rules.ts';

/**
 * Gives a write to another process, if it would take the last idle one of a node. Otherwise all clients of a leader that is cut off soon
 * wait for writes, and none reads its stale data. Any process has to be able to perform any op of `source`.
 */
export function keepReaders(homeOf: (process: number) => string, source: Generator): Generator {
  return {
    next(context) {
      const next = source.next(context);
      if (next.kind === 'done') return next;
      const generator = keepReaders(homeOf, next.generator);
      if (next.kind === 'pending' || !accessOf(next.op).writes || next.op.node !== undefined)
        return { ...next, generator };
      const idle = Map.groupBy(context.free, homeOf);
      const spare = [...idle.values()].flatMap((processes) => (processes.length > 1 ? processes : []));
      if (spare.length === 0 || spare.includes(next.op.process)) return { ...next, generator };
      return { kind: 'op', op: { ...next.op, process: context.rng.pick(spare) }, generator };
    },
    update: (event, context) => keepReaders(homeOf, source.update(event, context)),
  };
}
