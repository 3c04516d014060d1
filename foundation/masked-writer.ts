import { writeSync } from 'node:fs';
import { maskSecrets, type Secrets } from './hidden-secrets.ts';

const chunkBytes = 2 ** 18;
/** A byte is written only after a search that has seen this much on both sides, which covers a secret with its surroundings. */
const contextBytes = 2 ** 13;

/** The secrets that are masked in the files of nodes. A well-known default such as `postgres` is also a name there. */
export function dataSecrets(all: Secrets = {}): Secrets {
  return Object.fromEntries(
    Object.entries(all).filter(
      ([, one]) => typeof one === 'string' || one.kind !== 'public' || one.isDeclared === true,
    ),
  );
}

/** Whether the nodes have to write their files outside the store. */
export function hasDataSecrets(all: Secrets = {}): boolean {
  return Object.keys(dataSecrets(all)).length > 0;
}

/** Writes a file with `*` in place of secrets, so that it has none at any moment. One may be spread over pieces that follow each other. */
export class MaskedWriter {
  readonly #file: number;
  readonly #secrets: Secrets;
  /** The latest bytes as they were given. They end at `#end` in the file, and the first `#writtenBytes` are only context. */
  #pieces: Buffer[] = [];
  #bytes = 0;
  #writtenBytes = 0;
  #end = 0;

  /** `secrets`: the result of `dataSecrets`. */
  constructor(file: number, secrets: Secrets) {
    this.#file = file;
    this.#secrets = secrets;
  }

  /** The caller may use `bytes` again afterwards. */
  write(bytes: Buffer, at: number): void {
    if (at !== this.#end) this.flush();
    this.#pieces.push(Buffer.from(bytes));
    this.#bytes += bytes.length;
    this.#end = at + bytes.length;
    if (this.#bytes >= chunkBytes) this.#writeUpTo(this.#bytes - contextBytes);
  }

  /** Call it after the last piece. */
  flush(): void {
    this.#writeUpTo(this.#bytes);
    [this.#pieces, this.#bytes, this.#writtenBytes] = [[], 0, 0];
  }

  #writeUpTo(to: number): void {
    const masked = Buffer.concat(this.#pieces);
    const keptFrom = Math.max(0, to - contextBytes);
    this.#pieces = [Buffer.from(masked.subarray(keptFrom))];
    maskSecrets(masked, this.#secrets);
    const start = this.#end - masked.length;
    // A disk that fills up takes a part, and refuses the next write.
    for (let from = this.#writtenBytes; from < to; )
      from += writeSync(this.#file, masked, from, to - from, start + from);
    [this.#bytes, this.#writtenBytes] = [masked.length - keptFrom, to - keptFrom];
  }
}
