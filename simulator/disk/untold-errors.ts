/**
 * Linux reports a failed write-back once to each open file, at its next sync. Copies from `dup` and `fork` are one open file. Here an open file
 * carries its untold error as the signal of `F_SETSIG`, which the kernel shares and drops in just that way, and which regular files do not use.
 */
import { readdirSync, statSync } from 'node:fs';
import { orElse } from '#foundation';
import { syscall } from '#simulator/tracer';
import { ERRNO, F_GETSIG, F_SETSIG, SYS } from '#simulator/tracer/constants';
import type { Host } from '../machine/host.ts';
import type { Descriptor } from '../processes/descriptor.ts';

/** Gives the error to all that have this file of the host's disk open now. */
export function leaveError(host: Host, inode: number, error: number): void {
  for (const { pid, pidfd } of host.processes.values()) {
    for (const number of orElse(() => readdirSync(`/proc/${pid}/fd`), [])) {
      const file = statSync(`/proc/${pid}/fd/${number}`, { throwIfNoEntry: false });
      if (file?.ino !== inode || file.dev !== host.disk?.device) continue;
      const copy = syscall(SYS.pidfd_getfd, pidfd, Number(number), 0);
      syscall(SYS.fcntl, copy, F_SETSIG, error);
      syscall(SYS.close, copy);
    }
  }
}

/** The error that this open file has not been told yet; 0: none. Afterwards it counts as told. */
export function takeError({ copy }: Descriptor): number {
  const error = syscall(SYS.fcntl, copy, F_GETSIG);
  if (error !== ERRNO.EIO && error !== ERRNO.ENOSPC) return 0;
  syscall(SYS.fcntl, copy, F_SETSIG, 0);
  return error;
}
