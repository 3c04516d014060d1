import { isAscii } from 'node:buffer';
import { createReadStream } from 'node:fs';
import { open, stat } from 'node:fs/promises';
import { pipeline } from 'node:stream';
import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js';
import { encodingObjection } from '#foundation';
import { HistoryError } from '../history-error.ts';
import { cleanText } from './clean-text.ts';
import { malformed } from './position.ts';
import type { TextLayout } from './text-layout.ts';

const chunkBytes = 2 ** 18;
/** V8 asks the operating system for the memory of each string over 128 KiB, which is slow. */
const pieceBytes = 2 ** 16;

export type TextOptions = Readonly<{
  /** Whether the file may end mid-character, as when its writer was killed. The partial character becomes U+FFFD. Default: false. */
  mayBeCut?: boolean;
  /** The text around the history. Default: none. */
  layout?: TextLayout;
}>;

/**
 * Yields the text of a file in chunks, decompressing gzip and stripping terminal escape sequences. The file is in
 * UTF-8, or in UTF-16 with a byte order mark. A chunk may end anywhere except inside a character. Pipes and devices
 * are rejected, because a history is read more than once and they may never end.
 * @throws HistoryError HISTORY_UNREADABLE, or HISTORY_MALFORMED with the line and column of undecodable bytes
 */
export function textChunks(file: string, { mayBeCut = false, layout }: TextOptions = {}): AsyncGenerator<string> {
  return cleanText(decodedChunks(file, mayBeCut), layout);
}

async function* decodedChunks(file: string, mayBeCut: boolean): AsyncGenerator<string> {
  const decoder = new StrictDecoder(file);
  try {
    for await (const bytes of await bytesOf(file)) {
      for (let at = 0; at < bytes.length; at += pieceBytes) yield decoder.decode(bytes.subarray(at, at + pieceBytes));
    }
  } catch (error) {
    if (error instanceof HistoryError) throw error;
    throw new HistoryError(
      'HISTORY_UNREADABLE',
      `${file} cannot be read. Name a file with a history, or the directory of a run.`,
      {
        cause: error,
      },
    );
  }
  yield decoder.end(mayBeCut);
}

async function bytesOf(file: string): Promise<AsyncIterable<Uint8Array>> {
  if (!(await stat(file)).isFile()) {
    throw new HistoryError(
      'HISTORY_UNREADABLE',
      `${file} is not a regular file. Write the history to a file and pass that file.`,
    );
  }
  if (!(await isGzip(file))) return plainBytes(file);
  // Before the stream opens, because an error here would leave it open. Loading zlib would delay every other check.
  const zlib = await import('node:zlib');
  // The reader of the last stream gets all errors, so the callback ignores them.
  return pipeline(createReadStream(file), zlib.createGunzip({ chunkSize: chunkBytes }), () => undefined);
}

/** Each chunk overwrites the one before. A stream would leave as much garbage as the file is long. */
async function* plainBytes(file: string): AsyncGenerator<Uint8Array> {
  const buffer = Buffer.allocUnsafe(chunkBytes);
  const handle = await open(file);
  try {
    // The file system of Yarn's Plug'n'Play reads nothing without a length.
    const next = () => handle.read(buffer, 0, buffer.length, null);
    for (let read = await next(); read.bytesRead > 0; read = await next()) yield buffer.subarray(0, read.bytesRead);
  } finally {
    await handle.close();
  }
}

export async function isGzip(file: string): Promise<boolean> {
  const handle = await open(file); // without `using`, because the file system of Yarn's Plug'n'Play has no disposable handles
  try {
    const { bytesRead, buffer } = await handle.read(Buffer.alloc(2), 0, 2, 0);
    return bytesRead === 2 && buffer[0] === 0x1f && buffer[1] === 0x8b;
  } finally {
    await handle.close();
  }
}

/** Decodes text strictly: invalid bytes cause an error with their location. */
class StrictDecoder {
  #encoding = 'utf-8';
  #decoder: InstanceType<typeof TextDecoder> | null = null;
  readonly #file: string;
  #line = 1;
  #column = 1;

  constructor(file: string) {
    this.#file = file;
  }

  decode(bytes: Uint8Array): string {
    if (this.#decoder === null) {
      const objection = encodingObjection(bytes, this.#file);
      if (objection !== null) throw new HistoryError('HISTORY_MALFORMED', objection, { line: 1 });
      this.#encoding = getBOMEncoding(bytes) ?? 'utf-8';
      this.#decoder = new TextDecoder(this.#encoding, { fatal: true });
    }
    try {
      const text = this.#textOf(bytes, this.#decoder);
      this.#advance(text);
      return text;
    } catch {
      const loose = new TextDecoder(this.#encoding).decode(bytes);
      const bad = loose.indexOf('\uFFFD');
      this.#advance(loose.slice(0, Math.max(0, bad)));
      throw this.#undecodable();
    }
  }

  end(mayBeCut: boolean): string {
    try {
      return this.#decoder?.decode() ?? '';
    } catch {
      if (mayBeCut) return '\uFFFD';
      throw this.#undecodable();
    }
  }

  /** Copying ASCII is several times faster than decoding. The decoder gets the first byte, to notice an unfinished character. */
  #textOf(bytes: Uint8Array, decoder: InstanceType<typeof TextDecoder>): string {
    if (this.#encoding !== 'utf-8' || !isAscii(bytes)) return decoder.decode(bytes, { stream: true });
    decoder.decode(bytes.subarray(0, 1), { stream: true });
    return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString('latin1');
  }

  #undecodable(): HistoryError {
    return malformed(
      { file: this.#file, line: this.#line, column: this.#column },
      `text in ${this.#encoding.toUpperCase()}`,
      'invalid bytes',
    );
  }

  #advance(text: string): void {
    let from = 0;
    for (let end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n', from)) {
      this.#line += 1;
      this.#column = 1;
      from = end + 1;
    }
    this.#column += text.length - from;
  }
}
