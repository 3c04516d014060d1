import {
  closeSync,
  constants,
  fstatSync,
  fsyncSync,
  ftruncateSync,
  mkdirSync,
  openSync,
  readSync,
  write,
} from 'node:fs';
import { dirname } from 'node:path';
import { type DecodedJournal, decodeJournal, JournalDamage } from '../journal-codec.ts';
import { paxosRules, type Rules } from '../protocol/rules.ts';
import { Archive } from './archive.ts';
import type { ReplaceableJournal } from './compacting-journal.ts';
import { replaceFile, syncDirectory } from './durable-files.ts';

const appending = constants.O_APPEND | constants.O_CREAT | constants.O_RDWR;

/**
 * A journal in one file. Each append is on disk before `done` is called, except with a mutant that never syncs. The file is opened
 * for synchronous writes, which takes one step instead of two. `done` is called only after the node has read the messages that
 * arrived in the meantime, so that the next append holds the records of all of them.
 */
export class FileJournal implements ReplaceableJournal {
  /** The content of the file when it was opened, without a torn tail. */
  readonly found: DecodedJournal;
  readonly path: string;
  readonly #flags: number;
  #descriptor: number;
  #offset: number;

  /** Opens the file, or creates it. @throws JournalDamage when it is damaged */
  constructor(path: string, { keepsLastFrame, syncs }: Pick<Rules, 'keepsLastFrame' | 'syncs'> = paxosRules) {
    const isSynced = syncs();
    mkdirSync(dirname(path), { recursive: true });
    this.path = path;
    this.#flags = appending | (isSynced ? constants.O_DSYNC : 0);
    this.#descriptor = openSync(path, this.#flags);
    try {
      this.found = decodeJournal(contentOf(this.#descriptor), keepsLastFrame);
    } catch (error) {
      closeSync(this.#descriptor);
      if (error instanceof JournalDamage) throw new JournalDamage(`${path}: ${error.message}`, { cause: error });
      throw error;
    }
    this.#offset = this.found.goodBytes;
    if (this.found.tornBytes > 0) ftruncateSync(this.#descriptor, this.found.goodBytes);
    if (!isSynced) return;
    fsyncSync(this.#descriptor);
    syncDirectory(dirname(path));
  }

  get sizeBytes(): number {
    return this.#offset;
  }

  read(): Buffer {
    return contentOf(this.#descriptor);
  }

  archive(firstFrame: number, bytes: Buffer): void {
    new Archive(this.path).write(firstFrame, bytes);
  }

  replace(bytes: Buffer): void {
    const replaced = this.#descriptor;
    this.#descriptor = replaceFile(this.path, bytes, this.#flags);
    this.#offset = bytes.length;
    closeSync(replaced);
  }

  append(bytes: Buffer, done: (error: Error | null) => void): void {
    this.#write(bytes, 0, done);
  }

  #write(bytes: Buffer, from: number, done: (error: Error | null) => void): void {
    write(this.#descriptor, bytes, from, bytes.length - from, this.#offset, (error, written) => {
      if (error !== null) return done(error);
      this.#offset += written;
      if (from + written < bytes.length) return this.#write(bytes, from + written, done);
      setImmediate(done, null);
    });
  }

  close(): void {
    closeSync(this.#descriptor);
  }
}

/** Reads the whole file. `readFileSync` refuses 2 GiB and more, and a node that cannot read its journal can never restart. */
function contentOf(descriptor: number): Buffer {
  const bytes = Buffer.allocUnsafe(fstatSync(descriptor).size);
  for (let at = 0; at < bytes.length; ) {
    const read = readSync(descriptor, bytes, at, Math.min(bytes.length - at, 2 ** 30), at);
    if (read === 0) return bytes.subarray(0, at);
    at += read;
  }
  return bytes;
}
