/** Numbers from the kernel's headers, for x86-64. */

/** The system calls that the tracer makes or injects. `callNumber` knows all others. */
export const SYS = {
  read: 0,
  write: 1,
  close: 3,
  fstat: 5,
  poll: 7,
  mmap: 9,
  execve: 59,
  wait4: 61,
  kill: 62,
  fcntl: 72,
  ptrace: 101,
  personality: 135,
  prctl: 157,
  tkill: 200,
  sched_setaffinity: 203,
  pipe2: 293,
  getcpu: 309,
  process_vm_readv: 310,
  process_vm_writev: 311,
  seccomp: 317,
  pidfd_open: 434,
  pidfd_getfd: 438,
} as const;

export const ERRNO = {
  EPERM: 1,
  ENOENT: 2,
  ESRCH: 3,
  EINTR: 4,
  EIO: 5,
  EBADF: 9,
  ECHILD: 10,
  EAGAIN: 11,
  EACCES: 13,
  EFAULT: 14,
  EINVAL: 22,
  ENOSPC: 28,
  ENOSYS: 38,
  ETIMEDOUT: 110,
} as const;

export const SIGNAL = { TRAP: 5, KILL: 9, SEGV: 11, CONT: 18, STOP: 19 } as const;

export const FCNTL = { GETFL: 3, SETFL: 4, SETPIPE_SZ: 1031 } as const;

export const OPEN = { NONBLOCK: 0x800, CLOEXEC: 0x80000 } as const;

export const POLL = { IN: 1, OUT: 4 } as const;
