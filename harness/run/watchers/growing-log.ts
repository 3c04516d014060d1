import { closeSync, openSync, readSync } from 'node:fs';
import { orElse } from '#foundation';

const chunk = Buffer.alloc(1 << 16);
/** A pattern of the user may be slow on a long line. The judge searches all of it later. */
const lineLengthMax = 1000;

/** Searches a log while it is written. Each whole line is tested once. */
export class GrowingLog implements Disposable {
  readonly #path: string;
  readonly #matches: (line: string) => boolean;
  #file: number | null = null;
  #readBytes = 0;

  constructor(path: string, matches: (line: string) => boolean) {
    this.#path = path;
    this.#matches = matches;
  }

  hasNewMatch(): boolean {
    this.#file ??= orElse(() => openSync(this.#path, 'r'), null);
    for (let size = chunk.length; this.#file !== null && size === chunk.length; ) {
      size = readSync(this.#file, chunk, 0, chunk.length, this.#readBytes);
      const end = chunk.subarray(0, size).lastIndexOf('\n') + 1;
      this.#readBytes += end === 0 && size === chunk.length ? size : end;
      const lines = chunk.toString('utf8', 0, end).split('\n').slice(0, -1);
      if (lines.some((line) => this.#matches(line.slice(0, lineLengthMax)))) return true;
    }
    return false;
  }

  [Symbol.dispose](): void {
    if (this.#file !== null) closeSync(this.#file);
    this.#file = null;
  }
}
