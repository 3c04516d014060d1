import { neverReturned } from '../../history/operation-table.ts';
import type { Calls } from '../decider.ts';
import { MinHeap } from '../min-heap.ts';
import { registerKind } from './register-calls.ts';

/**
 * Invocations and returns in order. Each call that returned has a *slot* while it is pending, so sets of pending calls
 * fit in a few words of bits. Crashed calls stay pending forever and equal ones are interchangeable, so they have a
 * *class* (kind and values) instead.
 */
export type Timeline = Readonly<{
  calls: Calls;
  /** `2 * call` for an invocation, `2 * call + 1` for its return. */
  events: Int32Array;
  /** Per call: its slot, or -1 - class for a crashed call. */
  place: Int32Array;
  /** The number of 32-bit words needed for all slots, that is, for the largest number of overlapping calls. */
  slotWords: number;
  crashedCount: number;
  /** Per class: the value it requires (-1: any), and the value it writes. */
  classNeeds: Int32Array;
  classLeaves: Int32Array;
  /** The classes that write a value, as linked lists: per value the first class, and per class the next one; -1: none. */
  firstClassLeaving: Int32Array;
  nextClassLeaving: Int32Array;
}>;

/** Bytes that `timeline` needs for `size` calls: its columns, and at worst a heap of all calls. */
export function timelineBytes(size: number): number {
  return 20 * size;
}

/** Sorts the events, and assigns slots and classes. O(n log n). */
export function timeline(calls: Calls): Timeline {
  const { size, kind, a, b, call, ret, valueCount } = calls;
  const pending = new MinHeap(ret);
  let returnCount = 0;
  for (let i = 0; i < size; i++) if (ret[i] !== neverReturned) returnCount++;
  const events = new Int32Array(size + returnCount);
  const place = new Int32Array(size);
  const freeSlots: number[] = [];
  let slotCount = 0;
  const classes = new Map<number, number>();
  const classNeeds: number[] = [];
  const classLeaves: number[] = [];
  const classOf = (i: number): number => {
    const isCas = kind[i] === registerKind.cas;
    const needs = isCas ? (a[i] ?? 0) : -1;
    const leaves = (isCas ? b[i] : a[i]) ?? 0;
    const key = (needs + 1) * valueCount + leaves;
    const known = classes.get(key);
    if (known !== undefined) return known;
    classes.set(key, classNeeds.length);
    classLeaves.push(leaves);
    return classNeeds.push(needs) - 1;
  };
  let event = 0;
  const passReturnsUntil = (moment: number): void => {
    for (let next = pending.least; next !== undefined && (ret[next] ?? 0) < moment; next = pending.least) {
      pending.pop();
      events[event++] = 2 * next + 1;
      freeSlots.push(place[next] ?? 0);
    }
  };
  for (let i = 0; i < size; i++) {
    passReturnsUntil(call[i] ?? 0);
    events[event++] = 2 * i;
    if (ret[i] === neverReturned) place[i] = -1 - classOf(i);
    else {
      place[i] = freeSlots.pop() ?? slotCount++;
      pending.push(i);
    }
  }
  passReturnsUntil(neverReturned);
  const firstClassLeaving = new Int32Array(classLeaves.length === 0 ? 0 : valueCount).fill(-1);
  const nextClassLeaving = Int32Array.from(classLeaves, (value, one) => {
    const next = firstClassLeaving[value] ?? -1;
    firstClassLeaving[value] = one;
    return next;
  });
  return {
    calls,
    events,
    place,
    slotWords: Math.max(1, Math.ceil(slotCount / 32)),
    crashedCount: size - returnCount,
    classNeeds: Int32Array.from(classNeeds),
    classLeaves: Int32Array.from(classLeaves),
    firstClassLeaving,
    nextClassLeaving,
  };
}
