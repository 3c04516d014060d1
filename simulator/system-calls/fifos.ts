/** Opening a named pipe waits for its other end. The supervisor holds that end open during the call, so that the kernel does not wait. */
import { closeSync, constants, fstatSync, openSync } from 'node:fs';
import { orElse, perRun } from '#foundation';
import { NativeBuffer, syscall } from '#simulator/tracer';
import { ERRNO, O_ACCMODE, O_PATH, POLLIN, SYS } from '#simulator/tracer/constants';
import { statusAt } from '../disk/name-journal.ts';
import { pollNow } from '../linux.ts';
import type { Thread } from '../processes/thread.ts';
import { isKernelPath, supervisorDescriptors } from '../roots/root.ts';
import { scratch } from './scratch.ts';

const nothing = new NativeBuffer(8);
const waiters = perRun(() => new Set<Thread>());
/** Until a program makes one, no `open` has to look for one. */
const fifos = perRun(() => ({ areMade: false }));

export function noteFifo(): void {
  fifos().areMade = true;
}

/** Returns whether `path` is a named pipe. Then the call is handled. */
export function openFifo(thread: Thread, path: string, flags: number): boolean {
  if (!fifos().areMade || isKernelPath(path) || (flags & (O_PATH | constants.O_EXCL | constants.O_DIRECTORY)) !== 0)
    return false;
  const fifo = thread.host.root.outside(path, (flags & constants.O_NOFOLLOW) === 0);
  if (statusAt(fifo)?.isFIFO() !== true) return false;
  const wakeOthers = (): void => waiters().forEach((waiter) => waiter.wake());
  const mode = flags & O_ACCMODE;
  wakeOthers();
  if (mode === constants.O_RDWR || (flags & constants.O_NONBLOCK) !== 0) {
    thread.execute();
    return true;
  }
  // The name may be gone before the other end comes.
  const place = orElse(() => openSync(fifo, O_PATH), null);
  if (place === null) return false;
  const openEnd = (end: number): number | null =>
    orElse(() => openSync(`/proc/self/fd/${place}`, end | constants.O_NONBLOCK), null);
  // A reader counts as one while it waits.
  const reader = mode === constants.O_RDONLY ? openEnd(constants.O_RDONLY) : null;
  let writer: number | null = null;
  const leave = (): void => {
    waiters().delete(thread);
    for (const end of [place, reader, writer]) if (end !== null) closeSync(end);
  };
  waiters().add(thread);
  thread.waitUntil({
    isReady: () => {
      if (reader === null || hasSeenWriter(reader)) writer = openEnd(constants.O_WRONLY);
      return writer !== null;
    },
    onReady: () => {
      const result = openAgain(thread, fifo, place);
      leave();
      if (result >= 0) wakeOthers();
    },
    onSignal: leave,
    onEnd: leave,
  });
  return true;
}

/** The name may lead to another file by now, on which the kernel could wait. */
function openAgain(thread: Thread, fifo: string, place: number): number {
  if (statusAt(fifo)?.ino === fstatSync(place).ino) return thread.execute();
  const folder = thread.host.isNode ? supervisorDescriptors : '/proc/1/fd';
  return thread.execute({ nameAt: scratch(thread, Buffer.from(`${folder}/${place}\0`)) });
}

/** Without data, a read fails only if there is a writer. */
function hasSeenWriter(reader: number): boolean {
  if (pollNow([{ descriptor: reader, events: POLLIN }]) > 0) return true;
  return syscall(SYS.read, reader, nothing.address, 1) === -ERRNO.EAGAIN;
}
