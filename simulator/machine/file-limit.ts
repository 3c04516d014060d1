/** The limit of open files. The kernel enforces it, up to the real hard limit. */
import { readdirSync } from 'node:fs';
import { type Arguments, NativeBuffer, syscall } from '#simulator/tracer';
import { ERRNO, RLIMIT_NOFILE, SYS } from '#simulator/tracer/constants';
import { rlimit } from '#simulator/tracer/structures';
import type { Process } from '../processes/process.ts';
import type { Thread } from '../processes/thread.ts';
import type { FileTable } from '../protocol.ts';

/** A higher limit would only slow the programs that close every possible descriptor. */
export const filesMax = 65_536;

const real = new NativeBuffer(rlimit.sizeof);

export function giveFileLimit(thread: Thread, args: Arguments<'getrlimit setrlimit prlimit64'>): void {
  const { pid = 0, valueAt = 0, oldAt = 0 } = args;
  const { memory, host } = thread;
  const process = pid === 0 ? thread.process : [...host.processes.values()].find(({ innerId }) => innerId === pid);
  if (process === undefined) return thread.answer(-ERRNO.ESRCH);
  const old = process.fileLimits;
  if (valueAt !== 0) {
    const [soft = 0, hard = 0] = [rlimit.rlim_cur, rlimit.rlim_max]
      .map((field) => memory.get(field, valueAt))
      .map((value) => (value < 0 ? filesMax : Math.min(value, filesMax)));
    if (soft > hard) return thread.answer(-ERRNO.EINVAL);
    process.fileLimits = [soft, hard];
    limitFiles(process.pid, soft);
  }
  if (oldAt !== 0) memory.writeWords(oldAt, ...old);
  thread.answer(0);
}

/** Sets the real limit, and returns the one before. The process still sees that of its own. */
export function limitFiles(pid: number, limit: number): number {
  const before = realLimit(pid);
  rlimit.rlim_cur.set(real.bytes, Math.min(limit, rlimit.rlim_max.get(real.bytes)));
  syscall(SYS.prlimit64, pid, RLIMIT_NOFILE, real.address, 0);
  return before;
}

export function fileTableOf({ pid }: Process): FileTable {
  const taken = new Set(readdirSync(`/proc/${pid}/fd`).map(Number));
  let nextFree = 0;
  while (taken.has(nextFree)) nextFree += 1;
  return { limit: realLimit(pid), nextFree };
}

/** The hard limit of the machine stands for `filesMax`. */
function realLimit(pid: number): number {
  syscall(SYS.prlimit64, pid, RLIMIT_NOFILE, 0, real.address);
  const soft = rlimit.rlim_cur.get(real.bytes);
  return soft === rlimit.rlim_max.get(real.bytes) ? filesMax : Math.min(soft, filesMax);
}
