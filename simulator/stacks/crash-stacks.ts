import { Registers } from '#simulator/tracer';
import { interpreters } from '../aim/own-functions.ts';
import { SECOND, SIGNAL } from '../linux.ts';
import { crashSignals } from '../processes/crashes.ts';
import type { Process } from '../processes/process.ts';
import { signalBit, signalState } from '../processes/signal-state.ts';
import type { Thread } from '../processes/thread.ts';
import type { CrashStack } from '../protocol.ts';
import { ownFrames, type RawStack, type StackReader } from './stack-reader.ts';
import { type StackTop, stackTop } from './unwind.ts';

/** A signal that a thread has taken. `bytes` were on its stack then. While they are unchanged, it is still in the handler. */
type Taken = Readonly<{ signal: string; top: StackTop; bytes: Buffer }>;

const comparedBytes = 4096;
const panic = { words: ' panicked at ', withinBytes: 120, endsWithinNs: SECOND } as const;

/** Keeps the stack with which each server has ended. The judge decides which of these ends were crashes. */
export class CrashStacks {
  readonly #reader: StackReader;
  readonly #ends: (Omit<CrashStack, 'frames'> & Readonly<{ stack: RawStack }>)[] = [];
  readonly #taken = new WeakMap<Thread, Taken>();
  readonly #panics = new WeakMap<Process, Readonly<{ atNs: number; stack: RawStack }>>();

  constructor(reader: StackReader) {
    this.#reader = reader;
  }

  /** The thread is about to take a signal. A handler may print a report, and then exit or raise another signal. */
  atSignal(thread: Thread, number: number): void {
    const signal = crashSignals.find((name) => SIGNAL[name] === number);
    // A JVM takes these signals all the time.
    if (signal === undefined || !thread.host.isNode || thread.process.name === 'java') return;
    if (this.#handled(thread) === undefined) {
      const top = stackTop(new Registers(thread.tid).load());
      // After a fault, the thread stands before the instruction.
      const code = top.code + Number(!['SIGABRT', 'SIGTRAP', 'SIGSYS'].includes(signal));
      this.#taken.set(thread, { signal, top: { ...top, code }, bytes: thread.memory.read(top.stack, comparedBytes) });
    }
    const { caught, ignored } = signalState(thread);
    if (((caught | ignored) & signalBit(number)) === 0n) this.#keep(thread, 128 + number);
  }

  /** The thread is about to end its process. */
  atExit(thread: Thread, status: number): void {
    const { process, host } = thread;
    if (!host.isNode || host.isEnding || interpreters.test(process.name)) return;
    if (process === host.main || host.crashes.isServer(process)) this.#keep(thread, status);
  }

  /** The thread is about to write to the log. Rust unwinds its stack after the message of a panic, so its exit would be too late. */
  atLogWrite(thread: Thread, length: number): void {
    const { process, memory, args, world, registers } = thread;
    if (args.bufferAt === undefined || this.#panicOf(thread) !== undefined) return;
    if (memory.read(args.bufferAt, Math.max(0, Math.min(length, panic.withinBytes))).includes(panic.words))
      this.#panics.set(process, { atNs: world.agenda.nowNs, stack: this.#reader.read(thread, stackTop(registers)) });
  }

  named(): readonly CrashStack[] {
    return this.#ends.map(({ stack, ...end }) => ({ ...end, frames: ownFrames(stack) }));
  }

  #keep(thread: Thread, status: number): void {
    const { process, host, world, registers } = thread;
    // Another thread may take the signal that a handler sends to its process.
    const others = [...process.threads].filter((one) => one !== thread && this.#handled(one) !== undefined);
    const [failed = thread] = others;
    const { signal = null, top = stackTop(registers) } = this.#handled(failed) ?? {};
    const stack = (signal === null ? this.#panicOf(thread) : undefined) ?? this.#reader.read(failed, top);
    this.#ends.push({ node: host.name, atNs: world.historyNs, status, signal, stack });
  }

  #handled(thread: Thread): Taken | undefined {
    const taken = this.#taken.get(thread);
    return taken?.bytes.equals(thread.memory.read(taken.top.stack, comparedBytes)) === true ? taken : undefined;
  }

  #panicOf({ process, world }: Thread): RawStack | undefined {
    const last = this.#panics.get(process);
    return last !== undefined && world.agenda.nowNs - last.atNs < panic.endsWithinNs ? last.stack : undefined;
  }
}
