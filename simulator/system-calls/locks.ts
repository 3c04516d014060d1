/** Locks of files. A call that would wait for one is tried again and again. */
import { readFileSync } from 'node:fs';
import type { AnyArguments } from '#simulator/tracer';
import { ERRNO, F_SETLK, F_WRLCK } from '#simulator/tracer/constants';
import { flock } from '#simulator/tracer/structures';
import { MS } from '../linux.ts';
import type { Process } from '../processes/process.ts';
import { canTakeSignal } from '../processes/signal-state.ts';
import type { Thread } from '../processes/thread.ts';

const againNs = 10 * MS;

/** A lock that belongs to a process. `to` is its last byte. */
type Lock = Readonly<{ inode: number; from: number; to: number; isWrite: boolean }>;

/** The threads that repeat their call, and the locks that they want; null: it is of another kind. */
const waiters = new WeakMap<Thread, Lock | null>();

/** `changes` make the call return at once. */
export function lock(thread: Thread, changes: AnyArguments): void {
  thread.waitUntil({
    deadline: thread.host.clock.after(waiters.has(thread) ? againNs : 0),
    onTimeout: () => {
      waiters.delete(thread);
      // With a pending signal, the kernel's own call does not wait.
      if (thread.isSignalled && canTakeSignal(thread, null)) return;
      if (thread.execute(changes) !== -ERRNO.EAGAIN) return;
      const wanted = changes.command === F_SETLK ? wantedBy(thread) : null;
      if (wanted !== null && isDeadlock(thread.process, wanted)) return thread.answer(-ERRNO.EDEADLK);
      waiters.set(thread, wanted);
      thread.repeatCall();
    },
    onSignal: () => waiters.delete(thread),
  });
}

/** Reads its `struct flock`. */
function wantedBy(thread: Thread): Lock | null {
  const { descriptor = -1, value: lockAt = 0 } = thread.args;
  const file = thread.inspect(descriptor);
  if (file === null) return null;
  const request = thread.memory.peek(lockAt, flock.sizeof).bytes;
  const start = flock.l_start.get(request) + ([0, file.offset, file.size][flock.l_whence.get(request)] ?? 0);
  const length = flock.l_len.get(request) || Number.POSITIVE_INFINITY;
  const [from, to] = length < 0 ? [start + length, start - 1] : [start, start + length - 1];
  return { inode: file.inode, from, to, isWrite: flock.l_type.get(request) === F_WRLCK };
}

/** Whether the holders of the lock wait for the process, also through others. */
function isDeadlock(asker: Process, wanted: Lock): boolean {
  const waiting = [...asker.host.threads()].filter((thread) => waiters.get(thread));
  if (waiting.length === 0) return false;
  const rows = readFileSync('/proc/locks', 'latin1').matchAll(/: POSIX +\w+ +(\w+) +(\d+) \w+:\w+:(\d+) (\d+) (\w+)/g);
  const held = Array.from(rows, ([, kind, ...fields]) => {
    const [pid = 0, inode, from = 0, to = 0] = fields.map((field) => Number(field.replace('EOF', 'Infinity')));
    return { pid, inode, from, to, isWrite: kind === 'WRITE' };
  });
  const holders = (pid: number, { inode, from, to, isWrite }: Lock): readonly number[] =>
    held
      .filter(
        (one) => one.pid !== pid && one.inode === inode && one.from <= to && from <= one.to && (isWrite || one.isWrite),
      )
      .map((one) => one.pid);
  const awaited = new Set(holders(asker.pid, wanted));
  for (const pid of awaited) {
    for (const thread of waiting.filter(({ process }) => process.pid === pid))
      for (const holder of holders(pid, waiters.get(thread) as Lock)) awaited.add(holder);
  }
  return awaited.has(asker.pid);
}
