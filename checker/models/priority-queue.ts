import { type ContainerInput, describeContainer, parseContainer } from './container.ts';
import { defineModel } from './define-model.ts';
import type { Scalar } from './json.ts';
import type { Model } from './model.ts';

/** The values in the queue, the smallest first. */
export type PriorityQueueState = Readonly<{ items: readonly Scalar[] }>;

/**
 * Compares two priorities; negative if `one` leaves the queue first. Numbers come first, by size, then strings by their UTF-16 code
 * units, then false and true.
 */
export function comparePriorities(one: Scalar, other: Scalar): number {
  if (typeof one === 'number' && typeof other === 'number') return one - other;
  if (typeof one === 'number') return -1;
  if (typeof other === 'number') return 1;
  if ((typeof one === 'string') !== (typeof other === 'string')) return typeof one === 'string' ? -1 : 1;
  const first = String(one);
  const second = String(other);
  return first < second ? -1 : first > second ? 1 : 0;
}

/**
 * A priority queue: a take returns the smallest value, or null if the queue is empty. If yours returns the largest, negate its
 * numbers.
 */
export const priorityQueueModel: Model<PriorityQueueState, ContainerInput, Scalar> = defineModel<
  PriorityQueueState,
  ContainerInput,
  Scalar
>({
  name: 'priority-queue',
  initial: { items: [] },
  parse: (operation) => parseContainer('priority-queue', operation),
  describe: describeContainer,
  step({ items }, input, output) {
    if (input.f === 'put') return { items: [...items, input.value].toSorted(comparePriorities) };
    const [least = null, ...rest] = items;
    return output === undefined || output === least ? { items: rest } : null;
  },
});
