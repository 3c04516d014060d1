import { StringDecoder } from 'node:string_decoder';
import { BegunLine, type Secrets } from '#foundation';
import { storeText } from '#harness/stored';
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
  readonly #begun: BegunLine;
  #readBytes = 0;

  constructor(path: string, read: ReadLog, secrets: Secrets) {
    this.#path = path;
    this.#read = read;
    this.#secrets = secrets;
    this.#begun = new BegunLine(secrets);
    storeText(path, '', { flag: 'a' });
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
    const rest = hasEnded ? this.#begun.end() : '';
    if (rest !== '') this.#append(`${rest}\n`);
  }

  /** False: there was nothing new. */
  async #copy(waitMs: number): Promise<boolean> {
    const fromBytes = this.#readBytes;
    const part = await this.#read(fromBytes, waitMs);
    // Another read may have brought some of it.
    const fresh = part.subarray(this.#readBytes - fromBytes);
    this.#readBytes += fresh.length;
    this.#append(this.#begun.add(this.#decoder.write(fresh)));
    return part.length > 0;
  }

  #append(text: string): void {
    if (text !== '')
      storeText(this.#path, logText([{ text, unixMs: Date.now() }], this.#secrets, this.stamps, this.#path), {
        flag: 'a',
        isExact: true,
      });
  }
}
