/** Signals by name, units of time, and a poll that never waits. */
import { constants } from 'node:os';
import { NativeBuffer, syscall } from '#simulator/tracer';
import { ERRNO, SYS } from '#simulator/tracer/constants';
import { pollfd, timespec } from '#simulator/tracer/structures';

export const SIGNAL: typeof constants.signals = { ...constants.signals };

export const US = 1_000;
export const MS = 1_000_000;
export const SECOND = 1_000_000_000;

/** A descriptor of the supervisor, with the events that somebody waits for. */
export type Watched = Readonly<{ descriptor: number; events: number }>;

let polled = new NativeBuffer(1024);
const noTime = new NativeBuffer(timespec.sizeof);

/** Polls without waiting. Returns how many are ready; until the next call, `isPolledReady` says which. */
export function pollNow(watched: readonly Watched[]): number {
  if (polled.bytes.length < pollfd.sizeof * watched.length)
    polled = new NativeBuffer(2 * pollfd.sizeof * watched.length);
  let at = 0;
  for (const { descriptor, events } of watched) {
    polled.view.setInt32(at + pollfd.fd.offset, descriptor, true);
    polled.view.setUint16(at + pollfd.events.offset, events, true);
    at += pollfd.sizeof;
  }
  for (;;) {
    const ready = syscall(SYS.ppoll, polled.address, watched.length, noTime.address);
    if (ready !== -ERRNO.EINTR) return ready;
  }
}

export function isPolledReady(index: number): boolean {
  return polled.view.getUint16(pollfd.sizeof * index + pollfd.revents.offset, true) !== 0;
}
