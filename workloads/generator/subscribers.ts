import { type Op, pollOf } from '#checker';
import type { GeneratorContext, PlannedOp } from '#interfaces';

/** The state of a process that watches. A `watch` is a read and never ends in `info`, so the process stays the same. */
export type Subscriber = Readonly<{
  process: number;
  node: string;
  /** The last revision that it received. */
  after: number;
  /** The time of its next `watch`. */
  dueNs: number;
}>;

const pollEveryNs = 50e6;

/** The subscriber after a line of its process in the history. */
export function subscriberAfter(subscriber: Subscriber, { type, value, timeNs, node }: Op): Subscriber {
  if (type === 'invoke') {
    const after = pollOf(value, [])?.after ?? subscriber.after;
    return { ...subscriber, node: node ?? subscriber.node, after, dueNs: timeNs + pollEveryNs };
  }
  const poll = type === 'ok' ? pollOf({ after: subscriber.after }, value) : null;
  return poll === null ? subscriber : { ...subscriber, after: poll.reached };
}

/** The idle subscriber whose `watch` is due first. */
export function nextSubscriber<Each extends Subscriber>(
  subscribers: readonly Each[],
  { free }: GeneratorContext,
): Each | undefined {
  return subscribers
    .filter(({ process }) => free.includes(process))
    .toSorted((one, other) => one.dueNs - other.dueNs)[0];
}

/** The next `watch` of a subscriber. `more`: further fields of its request. */
export function watchOf({ process, node, after }: Subscriber, atNs: number, more: object = {}): PlannedOp {
  return { f: 'watch', value: { after, ...more }, process, node, atNs };
}
