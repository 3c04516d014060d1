import { chmodSync, closeSync, lstatSync, mkdirSync, openSync, readSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { StringDecoder } from 'node:string_decoder';
import { type SeenAssertion, sdkAssertions } from '#checker';
import { hiddenSecrets, type Secrets } from '#foundation';

/** Scripts append to the first. An SDK may truncate the second. */
export const assertionFileNames = ['sdk.jsonl', 'local.jsonl'] as const;
const chunkBytes = 1 << 16;
const detailsLengthMax = 300;
/** Messages that contain numbers must not fill the memory. Failures have a share of their own. */
const keptMax = 5000;

/** The variables that make the Antithesis SDKs write to `folder`, which is a path as the node sees it. */
export function assertionVariables(folder: string): Readonly<Record<string, string>> {
  return { ANTITHESIS_OUTPUT_DIR: folder, ANTITHESIS_SDK_LOCAL_OUTPUT: `${folder}/${assertionFileNames[1]}` };
}

/** Creates the folder and its missing files, to which any user of a container may write. */
export function createAssertionFiles(folder: string): void {
  mkdirSync(folder, { recursive: true });
  chmodSync(folder, 0o755);
  for (const path of assertionFileNames.map((name) => join(folder, name))) {
    if (lstatSync(path, { throwIfNoEntry: false }) !== undefined) continue;
    writeFileSync(path, '', { flag: 'wx' });
    chmodSync(path, 0o666);
  }
}

/** Collects the assertions of a node from its files. They may contain secrets, so they are removed at the end. */
export class AssertionFiles implements Disposable {
  readonly #node: string;
  readonly #folder: string;
  readonly #secrets: Secrets;
  readonly #seen = new Map<string, SeenAssertion>();
  readonly #counts = new Map<string, number>();
  #isRemoved = false;

  constructor(node: string, folder: string, secrets: Secrets) {
    this.#node = node;
    this.#folder = folder;
    this.#secrets = secrets;
    createAssertionFiles(folder);
  }

  /** The first of each result of each assertion, up to the last `read`. */
  get all(): readonly SeenAssertion[] {
    return [...this.#seen.values()];
  }

  /** Reads the files. `renews`: the next start gets new ones, so no process may have them open. */
  read({ renews }: Readonly<{ renews: boolean }>): void {
    for (const path of assertionFileNames.map((name) => join(this.#folder, name))) {
      const status = lstatSync(path, { throwIfNoEntry: false });
      if (status?.isFile() !== true || status.size === 0) continue;
      for (const line of linesOf(path)) for (const seen of sdkAssertions(line, this.#node)) this.#keep(seen);
      if (renews) rmSync(path);
    }
    if (renews && !this.#isRemoved) createAssertionFiles(this.#folder);
  }

  [Symbol.dispose](): void {
    this.#isRemoved = true;
    rmSync(this.#folder, { recursive: true, force: true });
  }

  #keep(seen: SeenAssertion): void {
    const hidden = (text: string): string => hiddenSecrets(text, this.#secrets);
    const sort = `${seen.kind} ${seen.result}`;
    const [key, count] = [`${sort} ${seen.message}`, this.#counts.get(sort) ?? 0];
    if (this.#seen.has(key) || count >= keptMax) return;
    this.#counts.set(sort, count + 1);
    const details = hidden(seen.details).slice(0, detailsLengthMax);
    this.#seen.set(key, { ...seen, message: hidden(seen.message), place: hidden(seen.place), details });
  }
}

/** A program may also write many events of its own, so the file is read in parts. */
function* linesOf(path: string): Generator<string> {
  const [file, chunk, decoder] = [openSync(path, 'r'), Buffer.alloc(chunkBytes), new StringDecoder()];
  try {
    let rest = '';
    for (let size = readSync(file, chunk); size > 0; size = readSync(file, chunk)) {
      const [first = '', ...others] = decoder.write(chunk.subarray(0, size)).split('\n');
      const lines = [rest + first, ...others];
      rest = lines.pop() ?? '';
      yield* lines;
    }
    yield rest;
  } finally {
    closeSync(file);
  }
}
