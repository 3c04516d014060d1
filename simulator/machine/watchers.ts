import { POLLIN } from '#simulator/tracer/constants';
import { isPolledReady, pollNow, type Watched } from '../linux.ts';
import type { Thread } from '../processes/thread.ts';
import type { Host } from './host.ts';

/** To poll the waits of more threads costs more than the call that it may save. */
const cheapThreadsMax = 8;

/**
 * The threads of a host that wait for descriptors. One poll covers all of them and the host's connections, and its result is used until
 * something happens on the host.
 */
export class Watchers {
  readonly threads: Set<Thread> = new Set();
  readonly #host: Host;
  /** Whether the last poll found nothing. */
  #isCalm = false;
  /** The waits that the last poll found ready. */
  #ready: (readonly Watched[])[] = [];

  constructor(host: Host) {
    this.#host = host;
  }

  /** Call it when a descriptor may have changed. */
  forget(): void {
    this.#isCalm = false;
    if (this.#ready.length > 0) this.#ready = [];
  }

  /** The thread may change any descriptor, but not before it has looked at its own wait. */
  beginTurn({ wait }: Thread): void {
    const own = wait?.watched !== undefined && this.#ready.includes(wait.watched) ? wait.watched : null;
    this.forget();
    if (own !== null) this.#ready.push(own);
  }

  /** For the wait of the thread that has the turn. */
  isReady(watched: readonly Watched[]): boolean {
    const isKnown = this.#ready[0] === watched;
    this.forget();
    if (isKnown) return true;
    if (this.threads.size > cheapThreadsMax) return pollNow(watched) > 0;
    this.#isCalm = this.#poll(watched) === 0;
    return !this.#isCalm && isAnyReady(1, watched.length);
  }

  /** Sends what the programs have written, and wakes the threads whose descriptors are ready. */
  settle(): void {
    const { network } = this.#host.world;
    network.flush(this.#host);
    if (this.#isCalm || this.#poll([]) === 0) return;
    if (isPolledReady(0)) {
      network.collect(this.#host);
      if (this.threads.size === 0 || this.#poll([]) === 0) return;
    }
    let at = 1;
    for (const thread of this.threads) {
      const watched = thread.wait?.watched ?? [];
      if (isAnyReady(at, watched.length)) {
        this.#ready.push(watched);
        thread.wake();
      }
      at += watched.length;
    }
  }

  /** Polls the connections, then `own`, then the waits of `threads`. */
  #poll(own: readonly Watched[]): number {
    const all = [{ descriptor: this.#host.world.network.pollerOf(this.#host), events: POLLIN }];
    for (const one of own) all.push(one);
    for (const { wait } of this.threads) for (const one of wait?.watched ?? []) all.push(one);
    return pollNow(all);
  }
}

function isAnyReady(from: number, count: number): boolean {
  for (let at = from; at < from + count; at += 1) if (isPolledReady(at)) return true;
  return false;
}
