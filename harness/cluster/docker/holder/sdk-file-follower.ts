import {
  chmodSync,
  closeSync,
  constants,
  type FSWatcher,
  fstatSync,
  linkSync,
  lstatSync,
  mkdirSync,
  openSync,
  readSync,
  renameSync,
  utimesSync,
  watch,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';

/** Scripts write to the first, and SDKs without our library to the second. Both may truncate. The third only grows. */
export const sdkFiles = { ofScripts: 'sdk.jsonl', ofSdks: 'local.jsonl', whole: 'whole.jsonl' } as const;

/** `copied`: how many of its bytes are. `head`: the first of those. `earlier`: what it had before it was overwritten. */
type Followed = { path: string; copied: number; head: string; earlier: string; watcher?: FSWatcher };

const headBytes = 1 << 18;
const partBytes = 1 << 24;
/** A program that opens the file for each record would use up the watches of the kernel. */
const filesMax = 500;
/** For file systems without events. */
const pollMs = 250;
/** Its reader takes a zero byte for a record that was lost. */
const loss = '\0\n';

/** Creates the folder and its missing files, to which any user of a container may write. */
export function createSdkFiles(folder: string): void {
  mkdirSync(folder, { recursive: true });
  chmodSync(folder, 0o755);
  for (const path of Object.values(sdkFiles).map((name) => join(folder, name)))
    if (lstatSync(path, { throwIfNoEntry: false }) === undefined) createUnused(path);
}

/**
 * Copies what real processes report to the file that only grows, as it happens. An SDK truncates its file, and then writes at a position of
 * its own. So as soon as one has opened the file, the next one gets another. A named pipe would not do: the SDK for Go gives up on it.
 */
export class SdkFileFollower {
  readonly #whole: number;
  readonly #files: Followed[] = [];
  readonly #timer: NodeJS.Timeout;
  #unused: Followed;

  constructor(folder: string) {
    createSdkFiles(folder);
    this.#whole = openSync(
      join(folder, sdkFiles.whole),
      constants.O_WRONLY | constants.O_APPEND | constants.O_NOFOLLOW,
    );
    this.#follow(join(folder, sdkFiles.ofScripts));
    this.#unused = this.#follow(join(folder, sdkFiles.ofSdks));
    this.#timer = setInterval(() => this.look(), pollMs).unref();
  }

  /** `hasEnded`: the writers have, so a line that is not complete is copied too. */
  look({ hasEnded }: Readonly<{ hasEnded: boolean }> = { hasEnded: false }): void {
    this.#replaceIfUsed();
    for (const file of this.#files) this.#copy(file, hasEnded);
  }

  close(): void {
    clearInterval(this.#timer);
    for (const { watcher } of this.#files.splice(0)) watcher?.close();
    closeSync(this.#whole);
  }

  #follow(path: string): Followed {
    const file: Followed = { path, copied: 0, head: '', earlier: '' };
    this.#files.push(file);
    try {
      file.watcher = watch(path, { persistent: false }, () => {
        this.#replaceIfUsed();
        this.#copy(file, false);
      }).on('error', () => {});
    } catch {
      // The timer still looks.
    }
    return file;
  }

  #replaceIfUsed(): void {
    const { path } = this.#unused;
    const kept = `${path}.${this.#files.length}`;
    try {
      if (this.#files.length >= filesMax || lstatSync(path).mtimeMs === 0) return;
      linkSync(path, kept);
      createUnused(`${kept}.next`);
      renameSync(`${kept}.next`, path);
    } catch {
      return; // the processes share the file, and `#copy` notices if they overwrite each other
    }
    this.#unused.path = kept;
    this.#unused = this.#follow(path);
    if (lstatSync(path, { throwIfNoEntry: false })?.mtimeMs !== 0) this.#replaceIfUsed();
  }

  #copy(file: Followed, hasEnded: boolean): void {
    const linesFrom = (from: number, bytes: number): string => {
      const text = partOf(file.path, from, bytes);
      return hasEnded || text.length === partBytes ? text : text.slice(0, text.lastIndexOf('\n') + 1);
    };
    if (partOf(file.path, 0, file.head.length) !== file.head) {
      const text = linesFrom(0, headBytes);
      const { copied } = file;
      file.earlier = (file.earlier + file.head).slice(-2 * headBytes);
      this.#append(newParts(text, file.earlier, copied));
      [file.head, file.copied] = [text, text.length];
    }
    for (let text = linesFrom(file.copied, partBytes); text !== ''; text = linesFrom(file.copied, partBytes)) {
      this.#append(text.endsWith('\n') ? text : `${text}\n`);
      file.head += text.slice(0, headBytes - file.head.length);
      file.copied += text.length;
    }
  }

  #append(text: string): void {
    try {
      writeFileSync(this.#whole, text, 'latin1');
    } catch {
      // The disk of the run is full, which ends the run.
    }
  }
}

/** What an overwritten file has, except the remains of `earlier`. A hole is harmless only within the bytes that were copied. */
function newParts(text: string, earlier: string, copied: number): string {
  const parts = text.split(/\0+|(?=\{\s*"antithesis_\w+")|(?<=\S\}\n)(?=\S)/).filter((part) => !earlier.includes(part));
  return parts.join('') + (text.includes('\0', copied) ? loss : '\n');
}

/** Its time shows whether somebody has truncated it since. */
function createUnused(path: string): void {
  writeFileSync(path, '', { flag: 'wx' });
  chmodSync(path, 0o666);
  utimesSync(path, 0, 0);
}

/** One character for each byte. A node may have put anything in the place of the file. */
function partOf(path: string, from: number, bytesMax: number): string {
  let file: number | null = null;
  try {
    file = openSync(path, constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK);
    const bytes = Buffer.allocUnsafe(Math.max(0, Math.min(bytesMax, fstatSync(file).size - from)));
    return bytes.toString('latin1', 0, readSync(file, bytes, 0, bytes.length, from));
  } catch {
    return '';
  } finally {
    if (file !== null) closeSync(file);
  }
}
