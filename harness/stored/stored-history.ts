import { closeSync, fstatSync, openSync, writeSync } from 'node:fs';
import type { Op } from '#checker';
import { lacksRoom, type Secrets } from '#foundation';
import { opHider } from './op-hider.ts';
import { maskAt } from './store-door.ts';

/** The door for `history.jsonl`. `append` returns after the kernel has taken the whole line, so a kill leaves at worst an incomplete last one. */
export class StoredHistory implements Disposable {
  readonly #hide: (op: Op) => Op;
  readonly #mask: (text: string) => string;
  readonly #file: number;
  #sizeBytes: number;
  /** The error of a full disk. Timers record too, and an error there would end the process before it has removed its nodes. */
  #failure: Error | null = null;

  constructor(path: string, secrets: Secrets | undefined) {
    [this.#hide, this.#mask] = [opHider(secrets), maskAt(path)];
    this.#file = openSync(path, 'a');
    this.#sizeBytes = fstatSync(this.#file).size;
  }

  append(op: Op): void {
    const line = Buffer.from(this.#mask(`${JSON.stringify(this.#hide(op))}\n`));
    // A write with a position does not stop the controller of a simulation.
    try {
      for (let done = 0; done < line.length && this.#failure === null; )
        done += writeSync(this.#file, line, done, line.length - done, this.#sizeBytes + done);
    } catch (error) {
      if (!(error instanceof Error && lacksRoom(error))) throw error;
      this.#failure = error;
    }
    this.#sizeBytes += line.length;
  }

  /** @throws the error of a full disk */
  [Symbol.dispose](): void {
    closeSync(this.#file);
    if (this.#failure !== null) throw this.#failure;
  }
}
