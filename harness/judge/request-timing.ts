/**
 * Tells the requests that operations cause from those of a timer, such as the pings of a pool. A timer also fires between the operations,
 * which gives the number of operations that it meets by chance. So no protocol has to be known.
 */

import { sum } from '#foundation';

export type Span = Readonly<{ fromMs: number; toMs: number }>;

/** A cache may answer the other operations. A smaller share could be the logins after the restarts. */
const shareMin = 1 / 4;
const requestsMin = 3;
/** The time between the operations may be too short to show a timer, so one of this period is always assumed. */
const unseenPeriodMs = 1000;

/**
 * Whether the operations of one kind have caused the requests at `timesMs`, which are sorted. `unclear`: they are too few, or chance alone
 * would meet most of them. `busy`: all operations and faults. Pure.
 */
export function coincidence(
  operations: readonly Span[],
  timesMs: readonly number[],
  busy: readonly Span[],
): 'caused' | 'chance' | 'unclear' {
  const met = operations.flatMap(({ fromMs, toMs }) => {
    const at = firstFrom(timesMs, fromMs);
    return (timesMs[at] ?? Infinity) <= toMs ? at : [];
  });
  if (met.length === 0) return 'chance';
  const perMs = idleRate(timesMs, busy, medianMs(operations)) + 1 / unseenPeriodMs;
  const chances = operations.map(({ fromMs, toMs }) => Math.min(1, perMs * (toMs - fromMs)));
  const expected = sum(chances);
  const deviation = Math.sqrt(sum(chances.map((chance) => chance * (1 - chance))));
  const isMany = met.length - expected >= shareMin * operations.length;
  if (isMany && met.length - expected > 3 * deviation && new Set(met).size >= requestsMin) return 'caused';
  return isMany || met.length > (1 - shareMin) * operations.length ? 'unclear' : 'chance';
}

/**
 * The requests in a millisecond outside the busy times. Those within `burstMs` count once, because they meet the same operation. A service
 * may log out just after its answer, so that moment is busy too.
 */
function idleRate(timesMs: readonly number[], busy: readonly Span[], burstMs: number): number {
  const spans = busy.toSorted((one, other) => one.fromMs - other.fromMs);
  let [idleMs, bursts, endMs] = [0, 0, spans[0]?.fromMs ?? 0];
  for (const { fromMs, toMs } of spans) {
    idleMs += Math.max(0, fromMs - endMs);
    for (let at = firstFrom(timesMs, endMs); (timesMs[at] ?? Infinity) < fromMs; bursts += 1)
      at = Math.max(at + 1, firstFrom(timesMs, (timesMs[at] ?? 0) + burstMs));
    endMs = Math.max(endMs, toMs + burstMs / 4);
  }
  return bursts === 0 ? 0 : bursts / idleMs;
}

/** The index of the first time that is not before `fromMs`. */
export function firstFrom(timesMs: readonly number[], fromMs: number): number {
  let [low, high] = [0, timesMs.length];
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if ((timesMs[middle] ?? 0) < fromMs) low = middle + 1;
    else high = middle;
  }
  return low;
}

export function medianMs(spans: readonly Span[]): number {
  const lengths = spans.map(({ fromMs, toMs }) => toMs - fromMs).toSorted((one, other) => one - other);
  return lengths[Math.floor(lengths.length / 2)] ?? 0;
}

export function overlap(one: Span, other: Span): boolean {
  return one.fromMs < other.toMs && other.fromMs < one.toMs;
}
