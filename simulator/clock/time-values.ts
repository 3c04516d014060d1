/** `struct timespec` and `struct timeval` in the memory of a program. `unitNs` is 1 for the first, and `US` for the second. */
import { SECOND } from '../linux.ts';
import type { Thread } from '../processes/thread.ts';
import type { Deadline } from './host-clock.ts';

/** REALTIME, REALTIME_COARSE, REALTIME_ALARM and TAI. */
const wallClocks: ReadonlySet<number> = new Set([0, 5, 8, 11]);

export function isWallClock(id: number): boolean {
  return wallClocks.has(id);
}

export function readDuration({ memory }: Thread, address: number, unitNs = 1): number {
  const value = memory.peek(address, 16);
  return value.word(0) * SECOND + value.word(8) * unitNs;
}

export function readDeadline({ memory, host }: Thread, address: number, isWall: boolean): Deadline {
  const value = memory.peek(address, 16);
  return { isWall, ns: (value.word(0) - (isWall ? host.clock.epochSeconds : 0)) * SECOND + value.word(8) };
}

/** The two words of a duration, or of a time since `fromSeconds`. */
export function timeWords(ns: number, unitNs = 1, fromSeconds = 0): readonly [number, number] {
  const seconds = Math.floor(ns / SECOND);
  return [fromSeconds + seconds, Math.floor((ns - seconds * SECOND) / unitNs)];
}
