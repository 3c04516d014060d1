import type { HttpAnswer } from './answer-part.ts';

/** The part of an answer that comes next. `rest`: a body that ends with the connection. */
type Stage = 'status' | 'header' | 'body' | 'rest' | 'size' | 'chunk' | 'chunk-end' | 'trailer' | 'done';

const answerBytesMax = 10_000_000;
const lineBytesMax = 65_536;
const newline = 10;

/** Reads one answer of HTTP/1.0 or 1.1 from the bytes of a connection. */
export class HttpAnswerReader {
  /** Null: the headers are not complete yet. */
  status: number | null = null;
  readonly #isHead: boolean;
  readonly #body: Buffer[] = [];
  #stage: Stage = 'status';
  #headers: Record<string, string | undefined> = Object.create(null);
  #statusLine = '';
  #line = '';
  #leftBytes = 0;
  #sizeBytes = 0;
  #isSpent = false;

  constructor(method: string) {
    this.#isHead = method === 'HEAD';
  }

  /** After the answer: how long the connection may wait for another request; 0: it must not get one. */
  get idleMs(): number {
    const { connection = '', 'keep-alive': hint = '' } = this.#headers;
    const isOld = this.#statusLine.startsWith('HTTP/1.0');
    if (this.#isSpent || /\bclose\b/i.test(connection) || (isOld && !/\bkeep-alive\b/i.test(connection))) return 0;
    // A request must not be on its way when the server closes the connection.
    return Math.max(0, Number(/\btimeout=(\d+)/.exec(hint)?.[1] ?? Infinity) - 1) * 1000;
  }

  /** Copies what it needs of `bytes`. Null: the answer is not complete yet. @throws Error if it is malformed or too large */
  take(bytes: Buffer): HttpAnswer | null {
    this.#sizeBytes += bytes.length;
    if (this.#sizeBytes > answerBytesMax) throw new Error(`the answer is larger than ${answerBytesMax} bytes`);
    let at = 0;
    while (at < bytes.length && this.#stage !== 'done')
      at = this.#leftBytes > 0 ? this.#takeData(bytes, at) : this.#takeText(bytes, at);
    this.#isSpent = at < bytes.length;
    return this.#stage === 'done' ? this.#answer() : null;
  }

  /** The server has closed the connection. @throws Error unless that ends the answer */
  end(): HttpAnswer {
    if (this.#stage !== 'rest')
      throw new Error(this.#sizeBytes === 0 ? 'socket hang up' : 'socket hang up in the middle of the answer');
    this.#isSpent = true;
    return this.#answer();
  }

  #answer(): HttpAnswer {
    return { status: this.status ?? 0, headers: this.#headers, body: Buffer.concat(this.#body).toString() };
  }

  #takeData(bytes: Buffer, at: number): number {
    const end = Math.min(bytes.length, at + this.#leftBytes);
    this.#body.push(Buffer.from(bytes.subarray(at, end)));
    this.#leftBytes -= end - at;
    if (this.#leftBytes === 0) this.#stage = this.#stage === 'chunk' ? 'chunk-end' : 'done';
    return end;
  }

  #takeText(bytes: Buffer, at: number): number {
    const end = bytes.indexOf(newline, at);
    const line = this.#line + bytes.toString('latin1', at, end < 0 ? bytes.length : end);
    // A server of another protocol may never send a newline.
    const isOther = this.#stage === 'status' && !'HTTP/'.startsWith(line.trimStart().slice(0, 5));
    if (isOther) throw malformed('it does not begin with "HTTP/"');
    if (line.length > lineBytesMax) throw malformed(`a line is longer than ${lineBytesMax} bytes`);
    this.#line = end < 0 ? line : '';
    if (end < 0) return bytes.length;
    this.#stage = this.#afterLine(line.trimEnd());
    return end + 1;
  }

  #afterLine(line: string): Stage {
    switch (this.#stage) {
      case 'status':
        if (line === '') return 'status';
        if (!/^HTTP\/1\.[01] [1-9]\d\d(?: |$)/.test(line)) throw malformed('it has no status line');
        this.#statusLine = line;
        return 'header';
      case 'header':
        if (line === '') return this.#afterHeaders();
        this.#addHeader(line);
        return 'header';
      case 'size':
        if (!/^[\da-f]{1,12}[ \t]*(?:;|$)/i.test(line)) throw malformed('a chunk has no size');
        this.#leftBytes = Number.parseInt(line, 16);
        return this.#leftBytes === 0 ? 'trailer' : 'chunk';
      case 'chunk-end':
        if (line !== '') throw malformed('a chunk is longer than its size');
        return 'size';
      case 'trailer':
        return line === '' ? 'done' : 'trailer';
      case 'body':
      case 'rest':
      case 'chunk':
      case 'done':
        return this.#stage; // these have no lines
    }
  }

  #addHeader(line: string): void {
    const colon = line.indexOf(':');
    const name = line.slice(0, Math.max(0, colon)).toLowerCase();
    if (!/^\S+$/.test(name)) throw malformed('a header has no name');
    const earlier = this.#headers[name];
    const value = line.slice(colon + 1).trim();
    this.#headers[name] = earlier === undefined || earlier === value ? value : `${earlier}, ${value}`;
  }

  #afterHeaders(): Stage {
    const status = Number(this.#statusLine.slice(9, 12));
    if (status === 101) throw malformed('it switches to another protocol');
    if (status < 200) {
      this.#headers = Object.create(null);
      return 'status';
    }
    this.status = status;
    const { 'transfer-encoding': encoding, 'content-length': length } = this.#headers;
    if (this.#isHead || status === 204 || status === 304) return 'done';
    if (encoding !== undefined && length !== undefined) throw malformed('it has Content-Length and Transfer-Encoding');
    if (encoding !== undefined && /(?:^|[ ,])chunked$/i.test(encoding)) return 'size';
    if (length !== undefined && !/^\d+$/.test(length)) throw malformed('its Content-Length is not a number');
    this.#leftBytes = Number(length ?? Infinity);
    return length === undefined ? 'rest' : this.#leftBytes === 0 ? 'done' : 'body';
  }
}

/** The message has no text of the answer, which may contain a secret. */
function malformed(why: string): Error {
  return new Error(`the answer is not valid HTTP: ${why}`);
}
