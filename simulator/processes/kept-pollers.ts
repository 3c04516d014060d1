import { syscall } from '#simulator/tracer';
import { CALL, POLL, type Watched } from '../linux.ts';
import type { Thread } from './thread.ts';

type Kept = Readonly<{ number: number; watched: readonly [Watched] }>;

/** For each thread, a copy of the epoll descriptor on which it waited last. An event loop would otherwise need a new copy in each round. */
export class KeptPollers {
  readonly #byThread = new Map<Thread, Kept>();

  /** The descriptor in the result is negative if `number` is not open. */
  of(thread: Thread, number: number): readonly Watched[] {
    const kept = this.#byThread.get(thread);
    if (kept?.number === number) return kept.watched;
    this.drop(thread);
    const descriptor = syscall(CALL.pidfd_getfd, thread.process.pidfd, number, 0);
    const watched = [{ descriptor, events: POLL.IN }] as const;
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
    else syscall(CALL.close, watched[0].descriptor);
  }
}
