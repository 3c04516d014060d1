import { appendFileSync } from 'node:fs';
import { StringDecoder } from 'node:string_decoder';
import type { Secrets } from '#foundation';
import { type LogMark } from '#interfaces';
import { logText } from '../docker/stamped-lines.ts';
import { longPollMs } from './pod-holder.ts';

/** The bytes of the original log from a position on; empty if none have come within `waitMs`. */
export type ReadLog = (fromBytes: number, waitMs: number) => Promise<Buffer>;

/** Copies a log in a pod to a file, in whole lines and without secrets. A line gets the time of its arrival, because hosts have other clocks. */
export class MirroredLog {
  readonly stamps: LogMark[] = [];
  readonly #path: string;
  readonly #read: ReadLog;
  readonly #secrets: Secrets;
  readonly #decoder = new StringDecoder();
  #readBytes = 0;
  #begun = '';

  constructor(path: string, read: ReadLog, secrets: Secrets) {
    this.#path = path;
    this.#read = read;
    this.#secrets = secrets;
    appendFileSync(path, '');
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
    if (hasEnded && this.#begun !== '') this.#append('\n');
  }

  /** False: there was nothing new. */
  async #copy(waitMs: number): Promise<boolean> {
    const fromBytes = this.#readBytes;
    const part = await this.#read(fromBytes, waitMs);
    // Another read may have brought some of it.
    const fresh = part.subarray(this.#readBytes - fromBytes);
    this.#readBytes += fresh.length;
    this.#append(this.#decoder.write(fresh));
    return part.length > 0;
  }

  #append(more: string): void {
    const lineEnd = more.lastIndexOf('\n') + 1;
    if (lineEnd > 0) {
      const lines = { text: `${this.#begun}${more.slice(0, lineEnd)}`, unixMs: Date.now() };
      appendFileSync(this.#path, logText([lines], this.#secrets, this.stamps, this.#path));
      this.#begun = '';
    }
    this.#begun += more.slice(lineEnd);
  }
}
