/** The only file that knows the FFI package: raw system calls, memory with a fixed address, and `posix_spawn`. */
import { createRequire } from 'node:module';
import { getSystemErrorName } from 'node:util';
import { ffiPackage } from './availability.ts';
import { POSIX_SPAWN_SETPGROUP, POSIX_SPAWN_SETSIGDEF, POSIX_SPAWN_SETSIGMASK } from './constants.ts';

/** The part of koffi that the tracer uses. */
type Koffi = Readonly<{
  load(path: null): Readonly<{ func(declaration: string): (...values: readonly unknown[]) => number }>;
  errno(): number;
  address(buffer: Buffer): bigint;
  view(address: bigint, length: number): ArrayBuffer;
}>;

const koffi = createRequire(import.meta.url)(ffiPackage) as Koffi;

/** `null` is the running process, so this finds glibc and musl alike. */
const libc = koffi.load(null);
const rawSyscall = libc.func('long syscall(long, long, long, long, long, long, long)');

/**
 * Makes a system call on the calling thread, and answers as the kernel does: a failure is the negated error number.
 * Pointers are plain numbers, because user addresses have at most 48 bits.
 */
export function syscall(call: number, a = 0, b = 0, c = 0, d = 0, e = 0, f = 0): number {
  const result = rawSyscall(call, a, b, c, d, e, f);
  return result === -1 ? -koffi.errno() : result;
}

/** Passes on the result of a system call, or throws if it is a failure. */
export function check(result: number, what: string): number {
  if (result < 0) throw new Error(`${what} failed with ${getSystemErrorName(result)}`);
  return result;
}

/** Memory that the garbage collector does not move. Keep the object for as long as its address is in use. */
export class NativeBuffer {
  readonly bytes: Buffer;
  readonly view: DataView;
  readonly address: number;

  /** With `address`, it shows memory that is already mapped there. */
  constructor(size: number, address?: number) {
    const memory = address === undefined ? new ArrayBuffer(size) : koffi.view(BigInt(address), size);
    this.bytes = Buffer.from(memory);
    this.view = new DataView(memory);
    this.address = Number(koffi.address(this.bytes));
  }

  /** Reads a signed 64-bit word. It is exact up to 2^53. */
  word(offset: number): number {
    return this.view.getInt32(offset + 4, true) * 2 ** 32 + this.view.getUint32(offset, true);
  }

  setWord(offset: number, value: number): void {
    this.view.setUint32(offset, value >>> 0, true);
    this.view.setInt32(offset + 4, Math.floor(value / 2 ** 32) | 0, true);
  }
}

const interruptCalls = libc.func('int siginterrupt(int, int)');

/** From now on, this signal ends a blocking call with EINTR. It needs a listener; Node's own handlers restart the call. */
export function letSignalInterrupt(signal: number): void {
  interruptCalls(signal, 1);
}

const posixSpawn = libc.func(
  'int posix_spawn(_Out_ int *, const char *, void *, void *, const char **, const char **)',
);
const initActions = libc.func('int posix_spawn_file_actions_init(void *)');
const addDup2 = libc.func('int posix_spawn_file_actions_adddup2(void *, int, int)');
const destroyActions = libc.func('int posix_spawn_file_actions_destroy(void *)');
const initAttributes = libc.func('int posix_spawnattr_init(void *)');
const setFlags = libc.func('int posix_spawnattr_setflags(void *, short)');
const setDefaultSignals = libc.func('int posix_spawnattr_setsigdefault(void *, void *)');

/**
 * Starts a process in a process group of its own, with no environment and default signal handling (Node ignores
 * SIGPIPE, and children would inherit that). `node:child_process` will not do: libuv would wait for the child as
 * well, and take a ptrace stop for its end.
 */
export function spawnUnknownToLibuv(path: string, argv: readonly string[], stdio: readonly number[]): number {
  const actions = new NativeBuffer(256).bytes;
  const attributes = new NativeBuffer(512).bytes;
  initActions(actions);
  for (const [target, source] of stdio.entries()) addDup2(actions, source, target);
  initAttributes(attributes);
  setDefaultSignals(attributes, Buffer.alloc(128, 0xff));
  setFlags(attributes, POSIX_SPAWN_SETPGROUP | POSIX_SPAWN_SETSIGDEF | POSIX_SPAWN_SETSIGMASK);
  const pid: [number] = [0];
  const error = posixSpawn(pid, path, actions, attributes, [...argv, null], [null]);
  destroyActions(actions);
  check(-error, `starting ${path}`);
  return pid[0];
}
