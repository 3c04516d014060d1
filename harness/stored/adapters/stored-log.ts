/** The door for the logs of nodes. They lose all secrets of their run, and `hiddenLog` keeps what the judge needs. */
import { appendFileSync, openSync } from 'node:fs';
import { constants, open } from 'node:fs/promises';
import { StringDecoder } from 'node:string_decoder';
import { BegunLine, hiddenLog, type Secrets } from '#foundation';
import type { LogMark } from '#interfaces';

/** Whole lines of a node's output, and their Unix time; null: it is not known. */
export type StampedLines = Readonly<{ text: string; unixMs: number | null }>;

/** Appends output to a log as it comes, in whole lines. */
export class StoredLog {
  readonly #path: string;
  readonly #secrets: Secrets;
  readonly #stamps: LogMark[] | undefined;
  readonly #decoder = new StringDecoder();
  readonly #begun: BegunLine;

  /** `stamps` gets the times at which the lines arrive. */
  constructor(path: string, secrets: Secrets, stamps?: LogMark[]) {
    [this.#path, this.#secrets, this.#stamps] = [path, secrets, stamps];
    this.#begun = new BegunLine(secrets);
    appendFileSync(path, '');
  }

  /** A descriptor through which a process writes the log itself; null: the run has secrets. The caller closes it. */
  openDirectly(): number | null {
    return Object.keys(this.#secrets).length === 0 ? openSync(this.#path, 'a') : null;
  }

  add(bytes: Buffer): void {
    this.#append(this.#begun.add(this.#decoder.write(bytes)));
  }

  /** Writes the last line, which nobody will finish, with this ending. */
  end(ending: '' | '\n'): void {
    const rest = this.#begun.end();
    if (rest !== '') this.#append(rest + ending);
  }

  #append(text: string): void {
    if (text === '') return;
    appendFileSync(this.#path, logText([{ text, unixMs: Date.now() }], this.#secrets, this.#stamps ?? [], this.#path));
  }
}

/**
 * Replaces the log after the last of `marks`, and adds the new times to them. It writes over the old text instead of emptying the file
 * first, because others may be reading it.
 */
export async function rewriteLog(
  path: string,
  pieces: AsyncIterable<readonly StampedLines[]>,
  { secrets, marks }: Readonly<{ secrets: Secrets; marks: LogMark[] }>,
): Promise<void> {
  await using file = await open(path, constants.O_WRONLY | constants.O_CREAT);
  let atBytes = marks.at(-1)?.[0] ?? 0;
  for await (const lines of pieces)
    atBytes += (await file.write(logText(lines, secrets, marks, path), atBytes)).bytesWritten;
  await file.truncate(atBytes);
}

/** The text of `lines` for the log at `path`, without secrets. Adds their times to `marks`, whose last one is the end of the log so far. */
function logText(lines: readonly StampedLines[], secrets: Secrets, marks: LogMark[], path: string): string {
  let all = '';
  for (const { text, unixMs } of lines) {
    const hidden = hiddenLog(text, secrets, path);
    const [sizeBytes = 0, lastMs] = marks.at(-1) ?? [];
    if (lastMs === unixMs) marks.pop();
    marks.push([sizeBytes + Buffer.byteLength(hidden), unixMs]);
    all += hidden;
  }
  return all;
}
