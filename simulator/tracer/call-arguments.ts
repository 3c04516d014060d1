/** The arguments of system calls, by name. No other file knows their positions. */
import { REGISTER } from './architecture/index.ts';
import { callName, callNumbers, type Words } from './call-numbers.ts';
import type { NativeBuffer } from './native.ts';

/**
 * The arguments in their order. Those at the end that nothing uses are left out. An `int` has 32 bits, and the upper half of its register may
 * hold anything. A `long` has 64. A `ptr` is an address in the memory of the program, and its name ends with `At`.
 */
const signatures = {
  'read write': 'int descriptor, ptr bufferAt, long size',
  'pread64 pwrite64': 'int descriptor, ptr bufferAt, long size, long offset',
  'readv writev': 'int descriptor, ptr spansAt, long spanCount',
  'preadv pwritev': 'int descriptor, ptr spansAt, long spanCount, long offset',
  pwritev2: 'int descriptor, ptr spansAt, long spanCount, long offset, long offsetHigh, int writeFlags',
  preadv2: 'int descriptor, ptr spansAt, long spanCount, long offset, long offsetHigh, int flags',
  copy_file_range: 'int source, ptr sourceOffsetAt, int descriptor, ptr offsetAt, long size',
  sendfile: 'int descriptor, int source, ptr offsetAt, long size',
  'close fsync fdatasync syncfs shutdown': 'int descriptor',
  dup2: 'int source, int descriptor',
  dup3: 'int source, int descriptor, int flags',
  ioctl: 'int descriptor, int command, ptr valueAt',
  fcntl: 'int descriptor, int command, long value',
  flock: 'int descriptor, int operation',
  io_setup: 'int count, ptr resultAt',
  io_destroy: 'ptr contextAt',
  io_submit: 'ptr contextAt, long count, ptr listAt',
  io_getevents: 'ptr contextAt, long countMin, long count, ptr eventsAt, ptr timeoutAt',

  open: 'ptr nameAt, int flags',
  openat: 'int folder, ptr nameAt, int flags',
  openat2: 'int folder, ptr nameAt, ptr howAt',
  'creat mkdir rmdir unlink mknod execve chroot': 'ptr nameAt',
  'mkdirat unlinkat mknodat': 'int folder, ptr nameAt',
  'link symlink rename': 'ptr oldNameAt, ptr nameAt',
  symlinkat: 'ptr oldNameAt, int folder, ptr nameAt',
  'linkat renameat': 'int oldFolder, ptr oldNameAt, int folder, ptr nameAt',
  renameat2: 'int oldFolder, ptr oldNameAt, int folder, ptr nameAt, int flags',
  'stat lstat statfs': 'ptr nameAt, ptr resultAt',
  newfstatat: 'int folder, ptr nameAt, ptr resultAt, int flags',
  statx: 'int folder, ptr nameAt, int flags, int mask, ptr resultAt',
  'utime utimes': 'ptr nameAt',
  'utimensat futimesat': 'int folder, ptr nameAt',
  'fstat fstatfs timerfd_gettime': 'int descriptor, ptr resultAt',
  'getdents getdents64': 'int descriptor, ptr bufferAt, int size',
  truncate: 'ptr nameAt, long size',
  ftruncate: 'int descriptor, long size',
  fallocate: 'int descriptor, int mode, long offset, long size',
  mmap: 'ptr memoryAt, long size, int protection, int flags, int descriptor, long offset',
  madvise: 'ptr memoryAt, long size, int advice',
  memfd_create: 'ptr nameAt, int flags',
  membarrier: 'int command',
  munmap: 'ptr memoryAt, long size',
  mprotect: 'ptr memoryAt, long size, int protection',
  msync: 'ptr memoryAt, long size, int flags',

  socket: 'int family, int type, int protocol',
  listen: 'int descriptor, int backlog',
  'bind connect': 'int descriptor, ptr addressAt, int addressSize',
  'accept accept4 getsockname getpeername': 'int descriptor, ptr addressAt, ptr addressSizeAt',
  setsockopt: 'int descriptor, int level, int option, ptr valueAt, int size',
  getsockopt: 'int descriptor, int level, int option, ptr valueAt, ptr sizeAt',
  sendto: 'int descriptor, ptr bufferAt, long size, int flags, ptr addressAt, int addressSize',
  recvfrom: 'int descriptor, ptr bufferAt, long size, int flags, ptr addressAt, ptr addressSizeAt',
  'sendmsg recvmsg': 'int descriptor, ptr messageAt, int flags',
  'sendmmsg recvmmsg': 'int descriptor, ptr listAt, int count, int flags',
  splice: 'int source, ptr sourceOffsetAt, int descriptor, ptr offsetAt, long size, int flags',

  epoll_wait: 'int descriptor, ptr eventsAt, int count, int timeoutMs',
  epoll_pwait: 'int descriptor, ptr eventsAt, int count, int timeoutMs, ptr maskAt',
  epoll_pwait2: 'int descriptor, ptr eventsAt, int count, ptr timeoutAt, ptr maskAt',
  poll: 'ptr listAt, int count, int timeoutMs',
  ppoll: 'ptr listAt, int count, ptr timeoutAt, ptr maskAt',
  select: 'int count, ptr readsAt, ptr writesAt, ptr urgentAt, ptr timeoutAt',
  pselect6: 'int count, ptr readsAt, ptr writesAt, ptr urgentAt, ptr timeoutAt, ptr maskPointerAt',
  futex: 'ptr wordAt, int operation, int value, ptr timeoutAt, ptr otherWordAt, int bitsOrExpected',

  clock_gettime: 'int clock, ptr resultAt',
  gettimeofday: 'ptr resultAt, ptr zoneAt',
  nanosleep: 'ptr timeAt, ptr leftAt',
  clock_nanosleep: 'int clock, int flags, ptr timeAt, ptr leftAt',
  alarm: 'int seconds',
  setitimer: 'int timer, ptr valueAt, ptr oldAt',
  getitimer: 'int timer, ptr oldAt',
  timerfd_create: 'int clock, int flags',
  timerfd_settime: 'int descriptor, int flags, ptr valueAt, ptr oldAt',
  timer_create: 'int clock, ptr eventAt, ptr resultAt',
  timer_settime: 'int id, int flags, ptr valueAt, ptr oldAt',
  timer_gettime: 'int id, ptr resultAt',
  'timer_getoverrun timer_delete': 'int id',
  eventfd2: 'int count, int flags',

  'clone personality': 'int flags',
  wait4: 'int pid, ptr exitStatusAt, int options, ptr usageAt',
  waitid: 'int idType, int id, ptr infoAt, int options, ptr usageAt',
  exit_group: 'int status',
  ptrace: 'int command, int tid, long value, ptr resultAt',
  kill: 'int pid, int signal',
  tkill: 'int tid, int signal',
  tgkill: 'int pid, int tid, int signal',
  rt_sigaction: 'int signal, ptr actionAt',
  rt_sigsuspend: 'ptr maskAt',
  rt_sigtimedwait: 'ptr maskAt, ptr infoAt, ptr timeoutAt, long size',
  rt_sigqueueinfo: 'int pid, int signal',
  rt_tgsigqueueinfo: 'int pid, int tid, int signal',
  signalfd: 'int descriptor, ptr maskAt',
  signalfd4: 'int descriptor, ptr maskAt, long size, int flags',
  pidfd_open: 'int pid',
  pidfd_send_signal: 'int descriptor, int signal',

  semop: 'int id, ptr listAt, int count',
  semtimedop: 'int id, ptr listAt, int count, ptr timeoutAt',
  semctl: 'int id, int index, int command, ptr resultAt',
  msgsnd: 'int id, ptr bufferAt, long size, int flags',
  msgrcv: 'int id, ptr bufferAt, long size, long type, int flags',
  msgctl: 'int id, int command, ptr resultAt',
  'mq_timedsend mq_timedreceive': 'int descriptor, ptr bufferAt, long size, long priority, ptr timeoutAt',

  'time times uname sysinfo': 'ptr resultAt',
  getrandom: 'ptr bufferAt, long size',
  sched_getaffinity: 'int pid, long size, ptr resultAt',
  adjtimex: 'ptr resultAt',
  clock_adjtime: 'int clock, ptr resultAt',
  sched_rr_get_interval: 'int pid, ptr resultAt',
  'process_vm_readv process_vm_writev': 'int pid',
  getcpu: 'ptr cpuAt, ptr nodeAt',
  getrusage: 'int who, ptr resultAt',
  getrlimit: 'int resource, ptr oldAt',
  setrlimit: 'int resource, ptr valueAt',
  prlimit64: 'int pid, int resource, ptr valueAt, ptr oldAt',
  'getresuid getresgid': 'ptr realAt, ptr effectiveAt, ptr savedAt',
  'setuid setgid': 'int id',
  'setreuid setregid': 'int real, int effective',
  'setresuid setresgid': 'int real, int effective, int saved',
  'getgroups setgroups': 'int count, ptr listAt',
} as const;

type NamesIn<Signature> = Signature extends `${infer First}, ${infer Rest}`
  ? NamesIn<First> | NamesIn<Rest>
  : Signature extends `${'int' | 'long' | 'ptr'} ${infer Name}`
    ? Name
    : never;
type NamesByCall = { [Calls in keyof typeof signatures as Words<Calls>]: NamesIn<(typeof signatures)[Calls]> };
type NamesOf<Call> = NamesByCall[Call & keyof NamesByCall];
type OneOf<Call> = Call extends string ? Record<NamesOf<Call>, number> : never;

export type ArgumentName = NamesByCall[keyof NamesByCall];

/** The arguments of one of the calls that `Calls` lists. A name that only some of them have may be undefined. */
export type Arguments<Calls extends string> = Readonly<OneOf<Words<Calls>>> & AnyArguments<NamesOf<Words<Calls>>>;

/** The arguments of a call that is not known to the type checker. A name that the call lacks is undefined. */
export type AnyArguments<Name extends string = ArgumentName> = Readonly<Partial<Record<Name, number>>>;

type ArgumentSlot = Readonly<{ index: number; offset: number; isInt: boolean }>;
type Source = NativeBuffer & Readonly<{ call: number }>;

/** For each name, its place by the number of the call. */
const places = new Map<string, (ArgumentSlot | undefined)[]>();
for (const [calls, signature] of Object.entries(signatures)) {
  for (const [index, declaration] of signature.split(', ').entries()) {
    const [kind, name = ''] = declaration.split(' ');
    const byCall = places.get(name) ?? [];
    const place = { index, offset: REGISTER.arguments[index] ?? Number.NaN, isInt: kind === 'int' };
    for (const call of callNumbers(calls)) byCall[call] = place;
    places.set(name, byCall);
  }
}

const getters = {};
for (const [name, byCall] of places) {
  // Each stop reads several arguments, and a number is found faster than an object. Offsets are even, and an `int` adds 1.
  const codes = new Uint16Array(512);
  byCall.forEach((place, call) => void (codes[call] = (place?.offset ?? 0) + Number(place?.isInt)));
  Object.defineProperty(getters, name, {
    get(this: Readonly<{ registers: Source }>): number | undefined {
      const { registers } = this;
      const code = codes[registers.call] ?? 0;
      if (code === 0) return undefined;
      return code % 2 === 1 ? registers.view.getInt32(code - 1, true) : registers.word(code);
    },
  });
}

/** A view of the registers. It always shows the arguments of their current call, so a thread needs only one for all its calls. */
export function argumentsIn(registers: Source): AnyArguments {
  return Object.create(getters, { registers: { value: registers } });
}

/** @throws if the call has no argument with this name */
export function placeOf(call: number, name: string): ArgumentSlot {
  const place = places.get(name)?.[call];
  if (place === undefined) throw new Error(`the system call ${callName(call)} has no argument "${name}"`);
  return place;
}
