import { architecture, REGISTER } from './architecture/index.ts';
import { AT_FDCWD, MAP_ANONYMOUS, MAP_PRIVATE, PROT_READ, PROT_WRITE, SIGNAL, SYS } from './constants.ts';
import { RemoteMemory } from './memory.ts';
import { check, syscall } from './native.ts';
import { EVENT, isSentFromOutside, newThreadOf, Registers, stepOneInstruction, waitFor } from './ptrace.ts';
import { readVdso, type Vdso } from './vdso.ts';

const SYSCALL_INSTRUCTION = Buffer.from(architecture.instructions.systemCall, 'hex');

/**
 * Makes a stopped tracee issue system calls. This stands in for the code that a C program would run between `fork`
 * and `exec`. It changes no code: it points the thread at an instruction in its vDSO that makes a system call, and takes one step.
 */
export class Injector {
  readonly vdso: Vdso;
  /** The signals that arrived meanwhile from another namespace. After `restore`, they no longer show their sender. */
  readonly outsideSignals: number[] = [];
  readonly tid: number;
  readonly #memory: RemoteMemory;
  readonly #original: Registers;
  readonly #scratch: Registers;
  readonly #instruction: number;
  readonly #heldSignals: number[] = [];
  #child = 0;

  constructor(tid: number) {
    this.tid = tid;
    this.#memory = new RemoteMemory(tid);
    this.#original = new Registers(tid).load();
    this.#scratch = new Registers(tid);
    this.vdso = readVdso(tid);
    const offset = this.vdso.image.indexOf(SYSCALL_INSTRUCTION);
    if (offset < 0) throw new Error('the vDSO makes no system call');
    this.#instruction = this.vdso.address + offset;
  }

  /** Returns the result or the negated error number. A successful `execve` leaves the thread at its exec event. */
  call(call: number, ...values: readonly number[]): number {
    const registers = this.#scratch.load();
    registers.setArguments(values);
    registers.issue(call, this.#instruction);
    for (;;) {
      stepOneInstruction(this.tid);
      const report = waitFor(this.tid);
      if (report?.kind !== 'stopped') throw new Error(`process ${this.tid} ended while it was being prepared`);
      if (report.event === EVENT.EXEC) return 0;
      if (report.event === EVENT.FORK) this.#child = newThreadOf(this.tid);
      if (report.event !== EVENT.NONE) continue;
      if (report.signal === SIGNAL.TRAP) return registers.load().word(REGISTER.result);
      this.#heldSignals.push(report.signal);
      if (isSentFromOutside(this.tid)) this.outsideSignals.push(report.signal);
    }
  }

  /** Makes a stopped copy of the process. `flags` are those of `clone`. */
  fork(flags: number): Injector {
    check(this.call(SYS.clone, flags), 'clone');
    waitFor(this.#child);
    return new Injector(this.#child);
  }

  /** Opens a file in the tracee for one call, which has to succeed. */
  withFile(path: string, flags: number, call: (descriptor: number) => number): void {
    const descriptor = check(this.call(SYS.openat, AT_FDCWD, this.placeText(path), flags), `opening ${path}`);
    check(call(descriptor), `using ${path}`);
    this.call(SYS.close, descriptor);
  }

  /** Copies bytes to new memory in the tracee, and returns their address there. */
  place(bytes: Uint8Array): number {
    const address = check(
      this.call(SYS.mmap, 0, bytes.length, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0),
      'mmap',
    );
    this.#memory.write(address, bytes);
    return address;
  }

  /** Places a C string. */
  placeText(text: string): number {
    return this.place(Buffer.from(`${text}\0`));
  }

  /** Places an array of 64-bit words. */
  placeWords(words: readonly number[]): number {
    return this.place(new Uint8Array(BigInt64Array.from(words, BigInt).buffer));
  }

  /** Places a list of C strings that ends with a null pointer, as `execve` takes it. */
  placeStrings(strings: readonly string[]): number {
    let next = this.place(Buffer.from(`${strings.join('\0')}\0`));
    const pointers = strings.map((text) => {
      const pointer = next;
      next += Buffer.byteLength(text) + 1;
      return pointer;
    });
    return this.placeWords([...pointers, 0]);
  }

  /** Puts the thread back where it was, and sends again the signals that arrived meanwhile. */
  restore(): void {
    this.#original.store();
    for (const signal of this.#heldSignals) syscall(SYS.tkill, this.tid, signal);
  }
}
