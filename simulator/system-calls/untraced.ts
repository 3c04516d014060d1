import { callNumber, callNumbers, type Filter } from '#simulator/tracer';
import { ERRNO, MAP_SHARED, PROT_WRITE, SIGNAL } from '#simulator/tracer/constants';

/** The calls that run without a stop. They never wait for another thread, and tell nothing that differs between equal runs. */
const untraced = callNumbers(`
  rt_sigprocmask rt_sigaction rt_sigreturn rt_sigpending sigaltstack getpid gettid getppid
  munmap madvise mremap brk mincore mlock mlock2 munlock mlockall munlockall membarrier
  mbind get_mempolicy set_mempolicy memfd_create pkey_free pkey_mprotect shmget shmat shmctl shmdt
  dup pipe pipe2 socketpair eventfd eventfd2 epoll_create epoll_create1 epoll_ctl
  lseek pread64 preadv readlink readlinkat access faccessat faccessat2 getcwd chdir fchdir
  fadvise64 readahead umask chmod fchmod fchmodat
  getxattr lgetxattr fgetxattr listxattr llistxattr flistxattr setxattr lsetxattr fsetxattr removexattr lremovexattr fremovexattr
  arch_prctl prctl set_tid_address set_robust_list get_robust_list seccomp clock_getres capget
  setpgid getpgid getpgrp setsid getsid sched_getparam sched_getscheduler sched_get_priority_max sched_get_priority_min
  inotify_init inotify_init1 inotify_add_watch inotify_rm_watch
`);

/** Event loops often look for events without a timeout. A loop of nothing else would also read the clock, which ends its turn. */
const looks = callNumbers('epoll_wait epoll_pwait').map((call) => ({ call, argument: 'timeoutMs' }) as const);

/** Only these can let a program write to a file without a call. */
const mappings = [
  { call: callNumber('mmap'), argument: 'flags', bits: MAP_SHARED },
  { call: callNumber('mprotect'), argument: 'protection', bits: PROT_WRITE },
] as const;

/** These may read /dev/urandom. Programs that read their data in this way would be slowed by a stop at every offset. */
const firstBytes = callNumbers('pread64 preadv').map((call) => ({ call, argument: 'offset' }) as const);

/** A breakpoint may reset the action of SIGTRAP. The program cannot notice this stop, which also comes for two other signals. */
const trapAction = { call: callNumber('rt_sigaction'), argument: 'signal', bits: ~SIGNAL.TRAP >>> 0 } as const;

/** Its answer lists the commands that the kernel knows. */
const barrierQuery = { call: callNumber('membarrier'), argument: 'command' } as const;

/** What Linux 6.1 does not know, and the protection keys that only some processors have. A stop would cost the program a part of its turn. */
const refused = [
  { call: callNumber('fchmodat2'), error: ERRNO.ENOSYS },
  { call: callNumber('pkey_alloc'), error: ERRNO.ENOSPC },
  { call: callNumber('madvise'), error: ERRNO.EINVAL, only: { argument: 'advice', bits: 0xffff_ffe0 } },
  { call: callNumber('memfd_create'), error: ERRNO.EINVAL, only: { argument: 'flags', bits: 0x18 } }, // MFD_NOEXEC_SEAL and MFD_EXEC
] as const;

export const callFilter: Filter = {
  untraced,
  refused,
  untracedWithZero: [...looks, ...mappings],
  tracedWithZero: [...firstBytes, trapAction, barrierQuery],
};

/** Only files take `pwrite64`, and the clients have no simulated disk. The controller writes the history with it. */
export const clientFilter: Filter = { ...callFilter, untraced: [...untraced, callNumber('pwrite64')] };
