import { closeSync, fstatSync, openSync, readSync } from 'node:fs';
import { stripVTControlCharacters } from 'node:util';
import { firstWhere, visibleText } from '#foundation';
import { type LogTimes, readLogTimes } from './adapters/log-times.ts';

/** A longer line is cut. */
export const lineBytesMax = 2000;

const chunkBytes = 1 << 20;
const newline = 0x0a;

/** The lines of a node's log and their times, by index. Only their positions are in memory, because a log may have gigabytes. */
export class LogLines implements Disposable {
  readonly count: number;
  /** Null: the run did not record them, or they belong to a longer log. */
  readonly times: LogTimes | null;
  readonly #file: number;
  /** Where each line starts, followed by the end of the last one. */
  readonly #starts: Float64Array;

  constructor(path: string) {
    this.#file = openSync(path, 'r');
    try {
      this.#starts = lineStarts(this.#file);
    } catch (error) {
      closeSync(this.#file);
      throw error;
    }
    this.count = this.#starts.length - 1;
    const times = readLogTimes(path);
    this.times = (times?.marks.at(-1)?.[0] ?? 0) <= this.#start(this.count) ? times : null;
  }

  sizeBytes(line: number): number {
    return this.#start(line + 1) - this.#start(line);
  }

  /** The line without terminal escape sequences such as colours. Other control characters are written as escapes. */
  text(line: number): string {
    const sizeBytes = this.sizeBytes(line);
    const bytes = Buffer.alloc(Math.min(sizeBytes, lineBytesMax));
    readSync(this.#file, bytes, 0, bytes.length, this.#start(line));
    const text = visibleText(stripVTControlCharacters(bytes.toString().replace(/\r?\n$/, '')));
    return sizeBytes > lineBytesMax + 1 ? `${text}… (${sizeBytes - lineBytesMax} more bytes)` : text;
  }

  texts(from: number, to: number): readonly string[] {
    return Array.from({ length: Math.min(to, this.count) - from }, (_, at) => this.text(from + at));
  }

  /** Null: not known. */
  atMs(line: number): number | null {
    const marks = this.times?.marks ?? [];
    return marks[firstWhere(0, marks.length, (at) => (marks[at]?.[0] ?? 0) > this.#start(line))]?.[1] ?? null;
  }

  /** The first line after `atMs`, or the first without a time; `count`: there is none. */
  firstAfter(atMs: number): number {
    return firstWhere(0, this.count, (line) => (this.atMs(line) ?? Number.POSITIVE_INFINITY) > atMs);
  }

  [Symbol.dispose](): void {
    closeSync(this.#file);
  }

  #start(line: number): number {
    return this.#starts[line] ?? 0;
  }
}

function lineStarts(file: number): Float64Array {
  const { size } = fstatSync(file);
  const chunk = Buffer.alloc(Math.min(size, chunkBytes));
  let starts = new Float64Array(1024);
  let count = 1;
  const add = (start: number): void => {
    if (count === starts.length) {
      const longer = new Float64Array(2 * count);
      longer.set(starts);
      starts = longer;
    }
    starts[count] = start;
    count += 1;
  };
  for (let from = 0; from < size; from += chunkBytes) {
    const read = chunk.subarray(0, readSync(file, chunk, 0, Math.min(chunk.length, size - from), from));
    for (let at = read.indexOf(newline); at >= 0; at = read.indexOf(newline, at + 1)) add(from + at + 1);
  }
  if (starts[count - 1] !== size) add(size);
  return starts.subarray(0, count);
}
