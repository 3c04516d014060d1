import { syscall } from '#simulator/tracer';
import { POLLIN, SYS } from '#simulator/tracer/constants';
import type { Watched } from '../linux.ts';
import type { Socket } from '../network/socket.ts';
import type { Process } from './process.ts';
import type { Thread } from './thread.ts';

/** `socket` null: a pipe, an eventfd or a real socket. */
type KnownStream = Readonly<{ process: Process; socket: Socket | null }>;

/**
 * The descriptors of a host that are known to be non-blocking streams. Most reads and writes are of those, and an inspection would cost
 * four system calls each time. Every call that closes a descriptor or changes its flags has to make it forget.
 */
export class KnownStreams {
  readonly pollers: KeptPollers = new KeptPollers();
  readonly #byNumber = new Map<number, KnownStream>();

  /** Undefined: the descriptor has to be inspected. */
  of(process: Process, descriptor: number): KnownStream | undefined {
    const known = this.#byNumber.get(descriptor);
    return known?.process === process ? known : undefined;
  }

  add(process: Process, descriptor: number, socket: Socket | null): void {
    this.#byNumber.set(descriptor, { process, socket });
  }

  forget(descriptor: number): void {
    this.#byNumber.delete(descriptor);
    this.pollers.forget(descriptor);
  }

  /** Copies of a descriptor share their flags, also between processes. */
  forgetAll(): void {
    this.#byNumber.clear();
    this.pollers.forget(null);
  }
}

type Kept = Readonly<{ number: number; watched: readonly [Watched] }>;

/** For each thread, a copy of the epoll descriptor on which it waited last. An event loop would otherwise need a new copy in each round. */
class KeptPollers {
  readonly #byThread = new Map<Thread, Kept>();

  /** The descriptor in the result is negative if `number` is not open. */
  of(thread: Thread, number: number): readonly Watched[] {
    const kept = this.#byThread.get(thread);
    if (kept?.number === number) return kept.watched;
    this.drop(thread);
    const descriptor = syscall(SYS.pidfd_getfd, thread.process.pidfd, number, 0);
    const watched = [{ descriptor, events: POLLIN }] as const;
    if (descriptor >= 0) this.#byThread.set(thread, { number, watched });
    return watched;
  }

  /** Call it before a program closes a descriptor, which a copy would keep open. `number` null: any. */
  forget(number: number | null): void {
    for (const [thread, kept] of this.#byThread) if (number === null || kept.number === number) this.drop(thread);
  }

  drop(thread: Thread): void {
    const watched = this.#byThread.get(thread)?.watched;
    if (watched === undefined) return;
    this.#byThread.delete(thread);
    // As on Linux, a wait goes on although another thread has closed its descriptor.
    if (thread.wait?.watched === watched) thread.holdCopy(watched[0].descriptor);
    else syscall(SYS.close, watched[0].descriptor);
  }
}
