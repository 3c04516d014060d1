import type { Calls } from '../decider.ts';
import { registerKind } from './register-calls.ts';
import type { Timeline } from './timeline.ts';

/** The start of a search along a timeline: the next event, the possible states, and one configuration shared by all. */
export type SearchStart = Readonly<{
  event: number;
  states: readonly number[];
  /** Owed slots, available slots and the crashed calls that were used, in the layout of `Configurations`. */
  words: Int32Array;
}>;

/** The start of the whole history. */
export function startOfHistory(line: Timeline): SearchStart {
  return { event: 0, states: [line.calls.initial], words: emptyWords(line) };
}

/** Bytes that `startOfWindow` needs in addition to its result. */
export function startOfWindowBytes({ calls, slotWords }: Timeline): number {
  return 4 * calls.valueCount + 4 * 64 * slotWords;
}

/**
 * A start before `event` that over-approximates the history so far: it allows every continuation that an order of the
 * whole history allows, and more. The register may hold any value that is possible there. All pending writes and cas
 * calls are available. Only reads and cas calls whose value cannot have been present since their invocation are owed.
 * No crashed call has been used.
 *
 * A value may be present at or after a given moment if one of its producers, invoked by now, returned no earlier than
 * the latest invocation of a change completed by that moment. Otherwise that change comes after all of its producers.
 *
 * Every configuration that a search from the beginning can reach here owes no less, has no more available, and has used
 * no fewer crashed calls. So the start configuration with the same state is at least as good (see `Configurations`).
 * Hence, if no search from here gets past some return, no order of the history does. O(n).
 */
export function startOfWindow(line: Timeline, event: number): SearchStart {
  const { calls, place, slotWords } = line;
  const { kind, a } = calls;
  const { lastMade, pending, latestAtCall, latest } = before(line, event);
  const words = emptyWords(line);
  for (const i of pending) {
    if (i === -1) continue;
    const slot = place[i] ?? 0;
    const owed = slot >>> 5;
    const available = slotWords + owed;
    const bit = 1 << (slot & 31);
    if (isChange(calls, i)) words[available] = (words[available] ?? 0) | bit;
    const needsValue = kind[i] === registerKind.read || kind[i] === registerKind.cas;
    if (needsValue && (lastMade[a[i] ?? 0] ?? 0) < (latestAtCall[slot] ?? 0)) words[owed] = (words[owed] ?? 0) | bit;
  }
  const states: number[] = [];
  for (let value = 0; value < lastMade.length; value++) if ((lastMade[value] ?? 0) >= latest) states.push(value);
  return { event, states, words };
}

/** A summary of the history before an event. A change is *over* once it has returned. */
type Before = Readonly<{
  /** Per value: the latest return of a call that produces it, even if still pending. -1: initial value; -2: no producer. */
  lastMade: Int32Array;
  /** Per slot: the pending call (or -1), and the latest invocation of a change that was over when that call began. */
  pending: Int32Array;
  latestAtCall: Int32Array;
  /** The latest invocation of a change that is over; -1: none is. */
  latest: number;
}>;

function before({ calls, events, place, slotWords }: Timeline, event: number): Before {
  const { kind, a, b, call, ret } = calls;
  const lastMade = new Int32Array(calls.valueCount).fill(-2);
  lastMade[calls.initial] = -1;
  const pending = new Int32Array(32 * slotWords).fill(-1);
  const latestAtCall = new Int32Array(32 * slotWords);
  let latest = -1;
  for (let passed = 0; passed < event; passed++) {
    const i = (events[passed] ?? 0) >> 1;
    const slot = place[i] ?? 0;
    if (((events[passed] ?? 0) & 1) === 1) {
      pending[slot] = -1;
      if (isChange(calls, i)) latest = Math.max(latest, call[i] ?? 0);
      continue;
    }
    if (isChange(calls, i)) {
      const made = (kind[i] === registerKind.write ? a[i] : b[i]) ?? 0;
      lastMade[made] = Math.max(lastMade[made] ?? 0, ret[i] ?? 0);
    }
    if (slot < 0) continue;
    pending[slot] = i;
    latestAtCall[slot] = latest;
  }
  return { lastMade, pending, latestAtCall, latest };
}

function isChange({ kind }: Calls, i: number): boolean {
  return kind[i] === registerKind.write || kind[i] === registerKind.cas;
}

function emptyWords({ slotWords }: Timeline): Int32Array {
  return new Int32Array(2 * slotWords + 1);
}
