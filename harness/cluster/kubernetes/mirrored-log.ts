import type { Secrets } from '#foundation';
import { StoredLog } from '#harness/stored';
import { type LogMark } from '#interfaces';
import { longPollMs } from './pod-holder.ts';

/** The bytes of the original log from a position on; empty if none have come within `waitMs`. */
export type ReadLog = (fromBytes: number, waitMs: number) => Promise<Buffer>;

/** Copies a log in a pod to the store. A line gets the time of its arrival, because hosts have other clocks. */
export class MirroredLog {
  readonly stamps: LogMark[] = [];
  readonly #read: ReadLog;
  readonly #log: StoredLog;
  #readBytes = 0;

  constructor(path: string, read: ReadLog, secrets: Secrets) {
    this.#read = read;
    this.#log = new StoredLog(path, secrets, this.stamps);
  }

  /** Copies until a read fails, and then rejects. */
  async follow(): Promise<never> {
    for (;;) await this.#copy(longPollMs);
  }

  /** Copies all that has been written so far. `hasEnded`: nobody will finish the last line. */
  async catchUp({ hasEnded }: Readonly<{ hasEnded: boolean }>): Promise<void> {
    // The log of a running node may never stop growing.
    const endMs = hasEnded ? Number.POSITIVE_INFINITY : performance.now() + longPollMs;
    while ((await this.#copy(0)) && performance.now() < endMs);
    if (hasEnded) this.#log.end('\n');
  }

  /** False: there was nothing new. */
  async #copy(waitMs: number): Promise<boolean> {
    const fromBytes = this.#readBytes;
    const part = await this.#read(fromBytes, waitMs);
    // Another read may have brought some of it.
    const fresh = part.subarray(this.#readBytes - fromBytes);
    this.#readBytes += fresh.length;
    this.#log.add(fresh);
    return part.length > 0;
  }
}
