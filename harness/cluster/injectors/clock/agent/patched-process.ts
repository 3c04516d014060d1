import { errorMessage, orElse } from '#foundation';
import { architectures } from '#simulator/tracer/architecture';
import { readVdso } from '#simulator/tracer/vdso';
import { clockCode, deadlineMark, layout, waitEntryBytes } from './clock-code.ts';
import { descriptors, Memory, mappings, procEntries, procText } from './procfs.ts';
import { timedWaits, wrapTimedWaits } from './timed-waits.ts';

/** Where the patch and its note are in a process. */
type Patch = Readonly<{ at: number; noteAt: number }>;

/** A process cannot be patched for a moment while it starts or ends a program. */
const patienceMs = 500;
/** A call that began before it was wrapped has reached the kernel after this time. */
const unwrappedMs = 100;
/** The container runtime, before it becomes the program of the node. */
const runtime = /^runc:\[/;

/** One process of a node. It gets the patch again whenever it starts another program. */
export class PatchedProcess {
  readonly pid: number;
  /** `absent`: it has ended, or is not a program of the node yet. `pending`: it does not have the offset. */
  state: 'absent' | 'pending' | 'patched' = 'pending';
  /** Why it cannot be patched. */
  failure: string | null = null;
  /** Whether its clock was wrong when it was last seen. */
  isWrong = false;
  #patch: Patch | null = null;
  #failingSinceMs: number | null = null;
  #isLoaded = false;
  #patchedAtMs = 0;
  #wrappedAtMs = Number.NEGATIVE_INFINITY;
  #waits: Readonly<{ atMs: number; keys: readonly string[] }> = { atMs: 0, keys: [] };

  constructor(pid: number) {
    this.pid = pid;
  }

  get program(): string {
    return procText(this.pid, 'comm').replace(/[^ -~]/g, '') || `pid ${this.pid}`;
  }

  /** Patches the process if necessary, and sets its offset. */
  keep(offsetMs: number): void {
    try {
      this.state = Memory.of(this.pid, (memory) => this.#keep(memory, Math.round(offsetMs * 1e6)));
      this.#failingSinceMs = null;
      this.failure = null;
    } catch (error) {
      this.state = /^VmSize/m.test(procText(this.pid, 'status')) ? 'pending' : 'absent';
      this.#failingSinceMs ??= performance.now();
      if (performance.now() - this.#failingSinceMs < patienceMs) return;
      this.failure = `${this.program} cannot be patched (${errorMessage(error)})`;
    }
  }

  /** Its last call for the wall clock: the true Unix time, and how far the result was ahead. */
  note(): Readonly<{ atMs: number; aheadMs: number }> | null {
    const patch = this.#patch;
    if (patch === null || this.state !== 'patched') return null;
    const note = orElse(() => Memory.of(this.pid, (memory) => memory.read(patch.noteAt, 8)), null);
    if (note === null || note.readBigInt64LE() === 0n) return null;
    const returnedMs = note.readInt32LE(0);
    const trueMs = note.readInt32LE(4);
    const nowMs = Date.now();
    return { atMs: nowMs + ((trueMs - nowMs) | 0), aheadMs: (returnedMs - trueMs) | 0 };
  }

  /** Wraps the waits of libraries that it has loaded since, and looks for a new wait whose deadline was not converted. */
  hasStrandedWait(isClockWrong: boolean): boolean {
    if (this.state !== 'patched') return false;
    const inspect = (memory: Memory): boolean => {
      if (this.#patch === null || !this.#isLoaded || !isIntact(memory, this.#patch)) return false;
      this.#wrap(memory, this.#patch);
      const before = this.#waits;
      this.#waits = { atMs: performance.now(), keys: strandedWaits(this.pid, memory) };
      const isExcused = !isClockWrong && before.atMs < this.#wrappedAtMs + unwrappedMs;
      return !isExcused && this.#waits.keys.some((key) => !before.keys.includes(key));
    };
    return orElse(() => Memory.of(this.pid, inspect), false);
  }

  #keep(memory: Memory, offsetNs: number): PatchedProcess['state'] {
    if (this.#patch === null || !isIntact(memory, this.#patch)) {
      this.#patch = null;
      this.isWrong = false;
      if (runtime.test(this.program)) return 'absent';
      this.#patch = patchVdso(this.pid, memory);
      this.#patchedAtMs = performance.now();
      this.#isLoaded = false;
    }
    // The clock stays true until the waits are wrapped.
    this.#isLoaded ||= this.#wrap(memory, this.#patch) || performance.now() - this.#patchedAtMs > 4 * patienceMs;
    const offsetAt = this.#patch.at + layout.offset;
    if (this.#isLoaded && memory.word(offsetAt) !== offsetNs) memory.setWord(offsetAt, offsetNs);
    const inForceNs = memory.word(offsetAt);
    this.isWrong = inForceNs !== 0;
    return inForceNs === offsetNs ? 'patched' : 'pending';
  }

  /** Whether the program is completely loaded. */
  #wrap(memory: Memory, { at }: Patch): boolean {
    const { isLoaded, hasWrapped } = wrapTimedWaits(this.pid, memory, at);
    if (hasWrapped) this.#wrappedAtMs = performance.now();
    return isLoaded;
  }
}

function isIntact(memory: Memory, { at, noteAt }: Patch): boolean {
  return orElse(() => memory.word(at + layout.note) === noteAt, false);
}

/** Writes the code behind the vDSO, and a jump to it over each time function. A forked process has both already. */
function patchVdso(pid: number, memory: Memory): Patch {
  const { address, image, functions, freeFrom } = readVdso(pid);
  const stack = mappings(pid).find(({ path }) => path === '[stack]');
  if (stack === undefined || !memory.read(address, image.length).equals(image)) throw new Error('it has no stack');
  if (image.readUInt16LE(18) !== 62) throw new Error('it is no x86-64 program');
  const free = image.subarray(freeFrom);
  const isUsable = free.every((byte) => byte === 0) || free.includes(clockCode);
  if (!isUsable || free.length < layout.waitEntries + timedWaits.length * waitEntryBytes) {
    throw new Error('the vDSO of this kernel has no room for the patch');
  }
  // The vDSO is read-only for the process. The kernel leaves the last word of the stack unused.
  const patch = { at: address + freeFrom, noteAt: stack.to - 8 };
  // After vfork, `memory` is the parent's. If the child has just started its program, that stack is not in it, and this throws.
  memory.word(patch.noteAt);
  memory.write(patch.at + layout.code, clockCode);
  memory.setWord(patch.at + layout.note, patch.noteAt);
  for (const [name, replacement] of Object.entries(layout.functions)) {
    const original = functions.get(name);
    if (original !== undefined)
      memory.write(address + original, architectures.x64.jump(original, freeFrom + replacement));
  }
  return patch;
}

const calls = { futex: 202, clockNanosleep: 230 };
const FUTEX_CLOCK_REALTIME = 256;
const TIMER_ABSTIME = 1;
/** A later deadline means "never". */
const horizonS = 24 * 3600;

/**
 * The current waits of a process with a deadline on the wall clock that the patch has not converted, each as a text that identifies it.
 * They come from statically linked glibc, from direct system calls and from timer descriptors.
 */
function strandedWaits(pid: number, memory: Memory): readonly string[] {
  const ofThreads = procEntries(pid, 'task').flatMap((thread) => {
    const call = (): string => procText(pid, `task/${thread}/syscall`);
    const deadline = (): Buffer | null => {
      const address = deadlineAddress(call());
      return address === 0 ? null : orElse(() => memory.read(address, 16 + deadlineMark.length), null);
    };
    const first = deadline();
    if (first === null || first.toString('latin1', 16) === deadlineMark) return [];
    // The thread may have gone on, and used this memory for something else.
    if (deadline()?.equals(first) !== true) return [];
    const isNear = Math.abs(Number(first.readBigInt64LE()) - Date.now() / 1000) < horizonS;
    return isNear ? [`${thread} ${first.toString('hex', 0, 16)}`] : [];
  });
  const timers = [...descriptors(pid)].filter(([fd, target]) => target.endsWith('[timerfd]') && isWallTimer(pid, fd));
  return [...ofThreads, ...timers.map(([fd]) => `timer ${fd} ${performance.now()}`)];
}

/** 0: the call has no deadline on the wall clock. */
function deadlineAddress(call: string): number {
  const [number, first, second = 0, third = 0, fourth = 0] = call.split(' ').map(Number);
  if (number === calls.futex && (second & FUTEX_CLOCK_REALTIME) !== 0) return fourth;
  return number === calls.clockNanosleep && first === 0 && (second & TIMER_ABSTIME) !== 0 ? third : 0;
}

function isWallTimer(pid: number, fd: string): boolean {
  const left = /^clockid: 0$.*^settime flags: 0[13]$.*^it_value: \((\d+), (\d+)\)/ms.exec(
    procText(pid, `fdinfo/${fd}`),
  );
  return left !== null && Number(left[1]) < horizonS && Number(left[1]) + Number(left[2]) > 0;
}
