import { closeSync, existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { brotliCompressSync, brotliDecompressSync, constants } from 'node:zlib';
import { orElse } from '#foundation';
import { replaceFile, syncDirectory } from './durable-files.ts';

/** Compression blocks the node, and the default quality would take longer than an election timeout. */
const compression = { params: { [constants.BROTLI_PARAM_QUALITY]: 5 } };

/** The earlier parts of a file, numbered and compressed, in `<file>.archive/`. Only the audit of a run reads them. */
export class Archive {
  readonly #file: string;
  readonly #directory: string;

  constructor(file: string) {
    this.#file = file;
    this.#directory = `${file}.archive`;
  }

  /** The numbers of all parts, in ascending order. */
  numbers(): readonly number[] {
    const names = existsSync(this.#directory) ? readdirSync(this.#directory) : [];
    const numbers = names.filter((name) => /^\d+(\.br)?$/.test(name)).map((name) => Number.parseInt(name, 10));
    return [...new Set(numbers)].sort((one, other) => one - other);
  }

  /** Returns null if the part is damaged. */
  read(number: number): Buffer | null {
    const path = this.#pathOf(number);
    if (existsSync(path)) return readFileSync(path);
    const compressed = readFileSync(`${path}.br`);
    return orElse(() => brotliDecompressSync(compressed), null);
  }

  /** Adds or replaces a part, durably. */
  write(number: number, bytes: Buffer): void {
    this.#makeDirectory();
    closeSync(replaceFile(`${this.#pathOf(number)}.br`, brotliCompressSync(bytes, compression), 'r'));
  }

  /** Moves the file into the archive and returns its number. It is renamed, so that a crash neither loses nor repeats it. */
  takeFile(): number {
    const number = (this.numbers().at(-1) ?? 0) + 1;
    this.#makeDirectory();
    renameSync(this.#file, this.#pathOf(number));
    return number;
  }

  /** Compresses a part that `takeFile` added. */
  compress(number: number): void {
    const path = this.#pathOf(number);
    this.write(number, readFileSync(path));
    rmSync(path);
  }

  #makeDirectory(): void {
    if (mkdirSync(this.#directory, { recursive: true }) !== undefined) syncDirectory(dirname(this.#directory));
  }

  #pathOf(number: number): string {
    return join(this.#directory, String(number));
  }
}
