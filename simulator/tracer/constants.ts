/** Numbers from the kernel's headers, for x86-64. */
import { constants } from 'node:os';
import { callTable, type Words } from './call-numbers.ts';

const ownCalls = `
  read write open close fstat fcntl ioctl lseek ftruncate mmap pipe2 dup3 eventfd2 poll chroot epoll_create1 open_tree setns unshare epoll_ctl epoll_wait
  socket bind listen connect accept4 sendto recvfrom shutdown setsockopt getsockopt
  clone execve exit wait4 kill tkill getpgid pidfd_open pidfd_getfd ptrace process_vm_readv process_vm_writev seccomp personality prctl
  chdir mount umount2 sethostname prlimit64 setitimer getrusage sched_setaffinity sched_getaffinity getcpu
  rt_sigtimedwait rt_sigqueueinfo rt_tgsigqueueinfo semtimedop munmap preadv pwritev2 fsync fdatasync readv newfstatat
`;

/** The system calls that the tracer and the supervisor make themselves, or inject. `callNumber` knows all others. */
export const SYS: Readonly<Record<Words<typeof ownCalls>, number>> = callTable(ownCalls);

/** A copy, because V8 keeps the original as a hash table, and would search it at each call. */
export const ERRNO: typeof constants.errno = { ...constants.errno };

export const SIGNAL = { TRAP: 5, KILL: 9, SEGV: 11, CONT: 18, STOP: 19 } as const;
