/**
 * Thin wrappers of `ptrace` and `wait4`. The tracer is a thread, not a process: all calls for one tracee must come
 * from the thread that seized it. That may be a worker, but never the thread pool of an asynchronous FFI call.
 */
import { type AnyArguments, argumentOffsets, argumentsIn } from './call-arguments.ts';
import { ERRNO, SIGNAL, SYS } from './constants.ts';
import { check, NativeBuffer, syscall } from './native.ts';

const REQUEST = {
  CONT: 7,
  SINGLESTEP: 9,
  GETREGS: 12,
  SETREGS: 13,
  SYSCALL: 24,
  GETEVENTMSG: 0x4201,
  GETREGSET: 0x4204,
  SEIZE: 0x4206,
  INTERRUPT: 0x4207,
  LISTEN: 0x4208,
  GETSIGMASK: 0x420a,
  SETSIGMASK: 0x420b,
} as const;
const OPTION = { SYSGOOD: 1, FORK: 2, VFORK: 4, CLONE: 8, EXEC: 0x10, SECCOMP: 0x80, EXITKILL: 0x100000 } as const;
const WAIT = { UNTRACED: 2, NOTHREAD: 0x20000000, ALL: 0x40000000 } as const;

/** Why a thread stopped. `NONE` means that a signal is about to be delivered. */
export const EVENT = { NONE: 0, FORK: 1, VFORK: 2, CLONE: 3, EXEC: 4, SECCOMP: 7, STOP: 128 } as const;

/** The "signal" of the stop that `resumeUntilReturn` asks for. */
export const RETURN_TRAP = 0x85;

/** Offsets in `struct user_regs_struct`. `call` is `orig_rax`; -1 there makes the kernel skip the system call. */
export const REGISTER = { rax: 80, rcx: 88, rdx: 96, call: 120, rip: 128, rsp: 152 } as const;

/** A copy of the registers of one stopped thread. Use `word` and `setWord` with the offsets of `REGISTER`. */
export class Registers extends NativeBuffer {
  /** The arguments of the system call at which the thread stands. */
  readonly args: AnyArguments = argumentsIn(this);
  readonly #tid: number;

  constructor(tid: number) {
    super(216);
    this.#tid = tid;
  }

  load(): this {
    syscall(SYS.ptrace, REQUEST.GETREGS, this.#tid, 0, this.address);
    return this;
  }

  store(): void {
    syscall(SYS.ptrace, REQUEST.SETREGS, this.#tid, 0, this.address);
  }

  /** Those that are left out become 0. */
  setArguments(values: readonly number[]): void {
    for (const [index, offset] of argumentOffsets.entries()) this.setWord(offset, values[index] ?? 0);
  }

  /** The number of the system call at which the thread stands. */
  get call(): number {
    return this.view.getInt32(REGISTER.call, true);
  }
}

export type Report =
  | { readonly kind: 'stopped'; readonly tid: number; readonly event: number; readonly signal: number }
  | { readonly kind: 'ended'; readonly tid: number; readonly code: number; readonly signal: number };

const answer = new NativeBuffer(8);

/**
 * Blocks until a thread stops or ends. `target` is a thread's id, a negated process group, or -1 for all children and
 * tracees of the calling thread. Returns nothing when there is no one to wait for. `onSignal` is called whenever a signal interrupts the
 * wait (see `letSignalInterrupt`), and may throw to end it.
 */
export function waitFor(target: number, onSignal?: () => void): Report | undefined {
  let tid: number;
  for (;;) {
    tid = syscall(SYS.wait4, target, answer.address, WAIT.ALL | WAIT.NOTHREAD | WAIT.UNTRACED);
    if (tid !== -ERRNO.EINTR) break;
    onSignal?.();
  }
  if (tid === -ERRNO.ECHILD) return undefined;
  check(tid, 'wait4');
  const status = answer.view.getInt32(0, true);
  return (status & 0xff) === 0x7f
    ? { kind: 'stopped', tid, event: status >> 16, signal: (status >> 8) & 0xff }
    : { kind: 'ended', tid, code: (status >> 8) & 0xff, signal: status & 0x7f };
}

/** Traces a thread and all that it starts. They die with the tracer. Returns 0 or a negated error number. */
export function seize(tid: number): number {
  return syscall(
    SYS.ptrace,
    REQUEST.SEIZE,
    tid,
    0,
    Object.values(OPTION).reduce<number>((all, one) => all | one, 0),
  );
}

export function interrupt(tid: number): void {
  syscall(SYS.ptrace, REQUEST.INTERRUPT, tid);
}

export function resume(tid: number, signal = 0): void {
  syscall(SYS.ptrace, REQUEST.CONT, tid, 0, signal);
}

/** Lets the pending system call run, and stops the thread again when it returns. */
export function resumeUntilReturn(tid: number): void {
  syscall(SYS.ptrace, REQUEST.SYSCALL, tid);
}

/** Lets a stopped thread go on as if it were not traced. */
export function passOn({ tid, event, signal }: Report & Readonly<{ kind: 'stopped' }>): void {
  if (event === EVENT.STOP && signal !== SIGNAL.TRAP) keepPaused(tid);
  else resume(tid, event === EVENT.NONE && signal !== RETURN_TRAP ? signal : 0);
}

export function stepOneInstruction(tid: number): void {
  syscall(SYS.ptrace, REQUEST.SINGLESTEP, tid);
}

/** The signals that a stopped thread blocks. `next` replaces them. */
export function blockedSignals(tid: number, next?: bigint): bigint {
  if (next !== undefined) answer.view.setBigUint64(0, next, true);
  syscall(SYS.ptrace, next === undefined ? REQUEST.GETSIGMASK : REQUEST.SETSIGMASK, tid, 8, answer.address);
  return answer.view.getBigUint64(0, true);
}

const NT_X86_XSTATE = 0x202;
/** An `iovec`, and the room that it describes. */
const extended = new NativeBuffer(16 + 16_384);

/** The floating-point and vector registers of a stopped thread. */
export function vectorRegisters(tid: number): Buffer {
  extended.setWord(0, extended.address + 16);
  extended.setWord(8, extended.bytes.length - 16);
  check(syscall(SYS.ptrace, REQUEST.GETREGSET, tid, NT_X86_XSTATE, extended.address), 'PTRACE_GETREGSET');
  return Buffer.from(extended.bytes.subarray(16, 16 + extended.word(8)));
}

/** Leaves a thread paused by SIGSTOP until SIGCONT comes, as if it were not traced. */
export function keepPaused(tid: number): void {
  syscall(SYS.ptrace, REQUEST.LISTEN, tid);
}

/** Whether a thread still stands at its stop. It leaves it unasked only when its process is being ended. */
export function isStopped(tid: number): boolean {
  return syscall(SYS.ptrace, REQUEST.GETEVENTMSG, tid, 0, answer.address) === 0;
}

/** At a clone or fork event: the id of the new thread. At an exec event: the id that the thread had before. */
export function newThreadOf(tid: number): number {
  check(syscall(SYS.ptrace, REQUEST.GETEVENTMSG, tid, 0, answer.address), 'PTRACE_GETEVENTMSG');
  return answer.word(0);
}
