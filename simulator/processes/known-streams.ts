import type { Socket } from '../network/socket.ts';
import { KeptCopies } from './kept-copies.ts';
import type { Process } from './process.ts';

/** `socket` null: a pipe, an eventfd or a real socket. */
type KnownStream = Readonly<{ process: Process; socket: Socket | null }>;

/**
 * The descriptors of a host that are known to be non-blocking streams. Most reads and writes are of those, and an inspection would cost
 * four system calls each time. Every call that closes a descriptor or changes its flags has to make it forget.
 */
export class KnownStreams {
  readonly copies: KeptCopies = new KeptCopies();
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
    this.copies.forget(descriptor);
  }

  /** Copies of a descriptor share their flags, also between processes. */
  forgetAll(): void {
    this.#byNumber.clear();
    this.copies.forgetAll();
  }
}
