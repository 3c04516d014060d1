import type { Generator } from '#interfaces';

/**
 * Issues the ops of `source` at `ratePerSecond` on average, over all processes. 0: no ops. The gaps are uniformly
 * distributed from zero to twice the mean, so that ops are neither periodic nor bunched. Ops that were delayed because
 * all processes were busy are not made up for. A function gives a rate that changes.
 */
export function stagger(ratePerSecond: number | (() => number), source: Generator): Generator {
  return staggerFrom(0, typeof ratePerSecond === 'number' ? () => ratePerSecond : ratePerSecond, source);
}

function staggerFrom(dueNs: number, ratePerSecond: () => number, source: Generator): Generator {
  const generator: Generator = {
    next(context) {
      if (ratePerSecond() <= 0) return { kind: 'done' };
      // The source is called only when an op is due, so its random numbers do not depend on timing.
      if (context.nowNs < dueNs && context.isBurst !== true) return { kind: 'pending', untilNs: dueNs, generator };
      const next = source.next(context);
      if (next.kind === 'done') return next;
      if (next.kind === 'pending') return { ...next, generator: staggerFrom(dueNs, ratePerSecond, next.generator) };
      const gapNs = context.rng.fraction() * 2 * (1e9 / ratePerSecond());
      const late = context.nowNs - dueNs > lateMaxNs || context.isBurst === true;
      const nextDueNs = (late ? context.nowNs : dueNs) + gapNs;
      return { ...next, generator: staggerFrom(nextDueNs, ratePerSecond, next.generator) };
    },
    update: (event, context) => staggerFrom(dueNs, ratePerSecond, source.update(event, context)),
  };
  return generator;
}

/**
 * A delay below this limit is made up for, so that late timers do not lower the rate. A longer one is an outage and
 * must not cause a burst.
 */
const lateMaxNs = 100e6;
