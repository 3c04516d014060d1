import type { Generator } from '#interfaces';

/**
 * The ops of `source` that start before the end. `endNs` may be a function if the end can still move; it is called
 * until the end is reached.
 */
export function until(endNs: number | (() => number), source: Generator): Generator {
  const end = typeof endNs === 'number' ? () => endNs : endNs;
  return {
    next(context) {
      const nowEndNs = end();
      if (context.nowNs >= nowEndNs) return { kind: 'done' };
      const next = source.next(context);
      if (next.kind === 'done') return next;
      if (next.kind === 'op') {
        if (next.op.atNs < nowEndNs) return { ...next, generator: until(endNs, next.generator) };
        // The op was not issued, so the source is called again, in case the end has moved.
        return { kind: 'pending', untilNs: nowEndNs, generator: until(endNs, source) };
      }
      const untilNs = Math.min(next.untilNs ?? nowEndNs, nowEndNs);
      return { kind: 'pending', untilNs, generator: until(endNs, next.generator) };
    },
    update: (event, context) => until(endNs, source.update(event, context)),
  };
}
