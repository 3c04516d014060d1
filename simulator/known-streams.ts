import type { Socket } from './network/network.ts';
import type { Process } from './process.ts';
import type { Thread } from './thread.ts';

/** `socket` null: a pipe, an eventfd or a real socket. */
type KnownStream = Readonly<{ process: Process; socket: Socket | null }>;

/**
 * The descriptors of a host that are known to be non-blocking streams. Most reads and writes are of those, and an inspection would cost
 * four system calls each time. Every call that closes a descriptor or changes its flags has to make it forget.
 */
export class KnownStreams {
  readonly #byNumber = new Map<number, KnownStream>();

  /** The descriptor that is the first argument of the thread's call; undefined: it has to be inspected. */
  of(thread: Thread): KnownStream | undefined {
    const known = this.#byNumber.get(thread.int(0));
    return known?.process === thread.process ? known : undefined;
  }

  add(thread: Thread, socket: Socket | null): void {
    this.#byNumber.set(thread.int(0), { process: thread.process, socket });
  }

  forget(descriptor: number): void {
    this.#byNumber.delete(descriptor);
  }

  /** Copies of a descriptor share their flags, also between processes. */
  forgetAll(): void {
    this.#byNumber.clear();
  }
}
