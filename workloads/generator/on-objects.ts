import type { Generator, Rng } from '#interfaces';
import { drawn } from './drawn.ts';
import type { Intent } from './intent.ts';
import { retiredPlace } from './retirement.ts';
import { skewed, usualOrSpare } from './skewed.ts';

export type ObjectOptions = Readonly<{
  /** The keys are this type and a number. */
  type: string;
  /** Number of objects in use at the same time. The first gets half of the ops, the next half of the rest, and so on. */
  inUse: number;
  /** Whether the second of two objects gets only a few of the ops (default: false). */
  hasSpare?: boolean;
  /** Number of ops after which an object is replaced by a new one. Limits its state size and the checker's search space. */
  opsEach: number;
}>;

/**
 * Ops on a few objects at a time, so that some are contended and others live long. `draw` returns the next op of an object; `number`
 * counts the earlier ones. The generator never ends.
 */
export function onObjects(options: ObjectOptions, draw: (number: number, rng: Rng) => Omit<Intent, 'key'>): Generator {
  const objects = Array.from({ length: options.inUse }, (_, number) => ({ number, opsIssued: 0 }));
  return drawn(
    { objects, begun: options.inUse },
    {
      draw: ({ objects: before, begun }, rng) => {
        const place = options.hasSpare === true ? usualOrSpare(rng) : skewed(before.length, rng);
        const { number = 0, opsIssued = 0 } = before[place] ?? {};
        const isOver = opsIssued + 1 >= options.opsEach;
        const object = isOver ? { number: begun, opsIssued: 0 } : { number, opsIssued: opsIssued + 1 };
        const intent = { ...draw(opsIssued, rng), key: `${options.type}${number}` };
        return [intent, { objects: before.with(place, object), begun: isOver ? begun + 1 : begun }];
      },
      update: (state, event) => {
        const { objects: before, begun } = state;
        const place = retiredPlace(event, () => before.map(({ number }) => `${options.type}${number}`));
        if (place === -1) return state;
        return { objects: before.with(place, { number: begun, opsIssued: 0 }), begun: begun + 1 };
      },
    },
  );
}
