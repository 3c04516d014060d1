import { closeSync, fstatSync, openSync, writeSync } from 'node:fs';
import type { TraceEvent } from '../protocol/trace-event.ts';
import { Archive } from './archive.ts';
import { unlessOutOfFiles } from './durable-files.ts';

const flushEveryMs = 50;
const flushAtLines = 256;
const archiveAtBytes = 256 * 1024;

/** Appends trace events to a file, a few milliseconds late; a crash loses the tail. */
export class TraceFile {
  readonly #path: string;
  readonly #isArchived: boolean;
  readonly #incarnation: number;
  readonly #timer: NodeJS.Timeout;
  #descriptor: number;
  /** The archive number of the open file, kept until a new file has been opened. */
  #part: number | null = null;
  #lines: string[] = [];

  /** `isArchived`: the file moves to its archive whenever it has become large. */
  constructor(path: string, incarnation: number, { isArchived }: Readonly<{ isArchived: boolean }>) {
    this.#path = path;
    this.#isArchived = isArchived;
    this.#descriptor = openSync(path, 'a');
    this.#incarnation = incarnation;
    // a crash may have left half a line; an empty line is harmless
    this.#lines.push('');
    this.#timer = setInterval(() => this.flush(), flushEveryMs);
    this.#timer.unref();
  }

  write(event: TraceEvent): void {
    this.#lines.push(
      JSON.stringify({ ...event, atNs: Number(process.hrtime.bigint()), incarnation: this.#incarnation }),
    );
    // Rounds are rare, and the audit needs them to identify the leader that was killed.
    if (this.#lines.length >= flushAtLines || event.kind === 'round') this.flush();
  }

  flush(): void {
    if (this.#lines.length === 0) return;
    writeSync(this.#descriptor, `${this.#lines.join('\n')}\n`);
    this.#lines = [];
    if (this.#isArchived && fstatSync(this.#descriptor).size >= archiveAtBytes) unlessOutOfFiles(() => this.#archive());
  }

  #archive(): void {
    const archive = new Archive(this.#path);
    this.#part ??= archive.takeFile();
    const part = this.#part;
    const full = this.#descriptor;
    this.#descriptor = openSync(this.#path, 'a');
    this.#part = null;
    closeSync(full);
    archive.compress(part);
  }

  close(): void {
    clearInterval(this.#timer);
    this.flush();
    closeSync(this.#descriptor);
  }
}
