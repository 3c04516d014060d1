import type { Generator } from '#interfaces';
import { nextSubscriber, type Subscriber, subscriberAfter, watchOf } from './subscribers.ts';

/** Follows a history of `publish` and `watch`. Then each subscriber watches at its node until it has the last acknowledged revision. */
export const catchUp: Generator = catchUpTo(0, []);

function catchUpTo(until: number, subscribers: readonly Subscriber[]): Generator {
  const generator: Generator = {
    next(context) {
      const behind = subscribers.filter(({ after }) => after < until);
      if (behind.length === 0) return { kind: 'done' };
      const subscriber = nextSubscriber(behind, context);
      if (subscriber === undefined || subscriber.dueNs > context.nowNs)
        return { kind: 'pending', untilNs: subscriber?.dueNs ?? null, generator };
      return { kind: 'op', op: watchOf(subscriber, context.nowNs, { until }), generator };
    },
    update(event) {
      const { process, f, type, value } = event;
      if (f === 'publish' && type === 'ok' && typeof value === 'number')
        return catchUpTo(Math.max(until, value), subscribers);
      if (f !== 'watch' || process === 'nemesis') return generator;
      const own = subscribers.find((each) => each.process === process) ?? { process, node: '', after: 0, dueNs: 0 };
      const others = subscribers.filter((each) => each !== own);
      // Only an interruption ends a watch in `info`, and its process is never used again.
      return catchUpTo(until, type === 'info' ? others : [...others, subscriberAfter(own, event)]);
    },
  };
  return generator;
}
