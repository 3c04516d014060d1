import { HTTPParser, type OnHeadersCompleteParser } from 'http-parser-js';
import type { HttpAnswer } from './answer-part.ts';

const answerBytesMax = 10_000_000;
const protocol = 'HTTP/';
/** Answers of the reader to the parser, after the headers. */
const bodyIs = { read: 0, absent: 1 } as const;

// The default drops the highest bit of each byte in a header.
HTTPParser.encoding = 'latin1';

class AnswerParser extends HTTPParser {
  /** How many of the latest bytes it has read. */
  declare readonly offset: number;

  /** The library would skip such a line, which may be the one that says where the body ends. */
  override parseHeader(line: string, headers: string[]): void {
    if (!/^(?:[^\s:]+:|[ \t])/.test(line)) throw new Error('a header has no name');
    super.parseHeader(line, headers);
  }
}

/** Reads one answer of HTTP/1.0 or 1.1 from the bytes of a connection. */
export class HttpAnswerReader {
  /** Null: the headers are not complete yet. */
  status: number | null = null;
  readonly #parser = new AnswerParser(HTTPParser.RESPONSE);
  readonly #isHead: boolean;
  readonly #headers: Record<string, string | undefined> = Object.create(null);
  readonly #body: Buffer[] = [];
  #answer: HttpAnswer | null = null;
  #beginning = '';
  #sizeBytes = 0;
  #answerEnd = 0;
  #staysOpen = false;

  constructor(method: string) {
    this.#isHead = method === 'HEAD';
    this.#parser[HTTPParser.kOnHeadersComplete] = (head) => this.#takeHead(head);
    this.#parser[HTTPParser.kOnBody] = (bytes) => void this.#body.push(Buffer.from(bytes));
    this.#parser[HTTPParser.kOnMessageComplete] = () => this.#complete();
  }

  /** After the answer: how long the connection may wait for another request; 0: it must not get one. */
  get idleMs(): number {
    if (!this.#staysOpen) return 0;
    // A request must not be on its way when the server closes the connection.
    return Math.max(0, Number(/\btimeout=(\d+)/.exec(this.#headers['keep-alive'] ?? '')?.[1] ?? Infinity) - 1) * 1000;
  }

  /** Copies what it needs of `bytes`. Null: the answer is not complete yet. @throws Error if it is malformed or too large */
  take(bytes: Buffer): HttpAnswer | null {
    this.#sizeBytes += bytes.length;
    if (this.#sizeBytes > answerBytesMax) throw new Error(`the answer is larger than ${answerBytesMax} bytes`);
    if (this.#beginning !== protocol) {
      // A server of another protocol may never end its line.
      this.#beginning = (this.#beginning + bytes.toString('latin1', 0, 16)).trimStart().slice(0, protocol.length);
      if (!protocol.startsWith(this.#beginning)) throw malformed(`it does not begin with "${protocol}"`);
    }
    const outcome = this.#parser.execute(bytes);
    if (this.#answer === null && outcome instanceof Error)
      throw malformed('code' in outcome ? String(outcome.code) : outcome.message);
    if (this.#answer !== null && this.#answerEnd < bytes.length) this.#staysOpen = false;
    return this.#answer;
  }

  /** The server has closed the connection. @throws Error unless that ends the answer */
  end(): HttpAnswer {
    this.#parser.finish();
    this.#staysOpen = false;
    if (this.#answer !== null) return this.#answer;
    throw new Error(this.#sizeBytes === 0 ? 'socket hang up' : 'socket hang up in the middle of the answer');
  }

  #takeHead({ versionMajor, versionMinor, statusCode, headers }: Parameters<OnHeadersCompleteParser>[0]): number {
    if (this.#answer !== null) return bodyIs.absent;
    if (versionMajor !== 1 || statusCode === 101) throw malformed('it switches to another protocol');
    if (statusCode < 200) return bodyIs.absent;
    this.status = statusCode;
    for (let at = 0; at < headers.length; at += 2) this.#addHeader(headers[at] ?? '', headers[at + 1] ?? '');
    const { connection = '', 'transfer-encoding': encoding, 'content-length': length } = this.#headers;
    this.#staysOpen = !/\bclose\b/i.test(connection) && (versionMinor > 0 || /\bkeep-alive\b/i.test(connection));
    if (this.#isHead || statusCode === 204 || statusCode === 304) return bodyIs.absent;
    if (encoding !== undefined && length !== undefined) throw malformed('it has Content-Length and Transfer-Encoding');
    // The library would take the sizes of the chunks for a part of the body.
    if (encoding?.includes(',') === true) throw malformed('it has more than one Transfer-Encoding');
    return bodyIs.read;
  }

  #addHeader(given: string, value: string): void {
    const name = given.toLowerCase();
    const earlier = this.#headers[name];
    this.#headers[name] = earlier === undefined || earlier === value ? value : `${earlier}, ${value}`;
  }

  /** An interim answer, such as 100, ends too. */
  #complete(): void {
    if (this.status === null || this.#answer !== null) return;
    this.#answer = { status: this.status, headers: this.#headers, body: Buffer.concat(this.#body).toString() };
    this.#answerEnd = this.#parser.offset;
  }
}

/** The message has no text of the answer, which may contain a secret. */
function malformed(why: string): Error {
  return new Error(`the answer is not valid HTTP: ${why}`);
}
