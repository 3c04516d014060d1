import { renameSync } from 'node:fs';
import { dirname } from 'node:path';
import { makeFolder } from '#foundation';
import { storeText } from '#harness/stored';

const waitingCharactersMax = 2 ** 18;

/** A text file that is written in large pieces. It gets its name only in `finish`, so that the judge of a killed run does not take a part for the whole. */
export class GrowingFile {
  readonly #path: string;
  /** The present name of the file; null: nothing is written yet. */
  #writtenPath: string | null = null;
  #waiting = '';

  constructor(path: string) {
    this.#path = path;
  }

  append(text: string): void {
    this.#waiting += text;
    if (this.#waiting.length >= waitingCharactersMax) this.#write();
  }

  /** Writes the rest. It may be called again after more text. */
  finish(): void {
    renameSync(this.#write(), this.#path);
    this.#writtenPath = this.#path;
  }

  /** Returns the path of the file. */
  #write(): string {
    if (this.#writtenPath === null) {
      makeFolder(dirname(this.#path));
      this.#writtenPath = `${this.#path}.part`;
      storeText(this.#writtenPath, this.#waiting);
    } else storeText(this.#writtenPath, this.#waiting, { flag: 'a' });
    this.#waiting = '';
    return this.#writtenPath;
  }
}
