/** Numbers and small helpers for the system calls of Linux on x86-64. */
import { constants } from 'node:os';
import { NativeBuffer, SYS, syscall } from '#simulator/tracer';

export const CALL: typeof SYS = SYS;
export const ERROR: typeof constants.errno = { ...constants.errno };
export const SIGNAL: typeof constants.signals = { ...constants.signals };

export const POLL = { IN: 1, PRIORITY: 2, OUT: 4, ERROR: 8, HANG_UP: 16, READ_HANG_UP: 0x2000 } as const;
export const FLAG = { APPEND: 0x400, NONBLOCK: 0x800, DSYNC: 0x1000, CLOEXEC: 0x80000 } as const;
export const MESSAGE = {
  URGENT: 1,
  PEEK: 2,
  CONTROL_TRUNCATED: 8,
  TRUNCATED: 0x20,
  DONT_WAIT: 0x40,
  WAIT_ALL: 0x100,
  ERROR_QUEUE: 0x2000,
  NO_SIGNAL: 0x4000,
  MORE: 0x8000,
  FAST_OPEN: 0x20000000,
} as const;
export const FAMILY = { UNIX: 1, INET: 2, INET6: 10, NETLINK: 16 } as const;

export const US = 1_000;
export const MS = 1_000_000;
export const SECOND = 1_000_000_000;

/** A descriptor of the supervisor, with the events that somebody waits for. */
export type Watched = Readonly<{ descriptor: number; events: number }>;

let polled = new NativeBuffer(1024);

/** Polls without waiting. Returns how many are ready; until the next call, `isPolledReady` says which. */
export function pollNow(watched: readonly Watched[]): number {
  if (polled.bytes.length < 8 * watched.length) polled = new NativeBuffer(16 * watched.length);
  let at = 0;
  for (const { descriptor, events } of watched) {
    polled.view.setInt32(at, descriptor, true);
    polled.view.setInt32(at + 4, events, true);
    at += 8;
  }
  for (;;) {
    const ready = syscall(CALL.poll, polled.address, watched.length, 0);
    if (ready !== -ERROR.EINTR) return ready;
  }
}

export function isPolledReady(index: number): boolean {
  return polled.view.getInt16(8 * index + 6, true) !== 0;
}
