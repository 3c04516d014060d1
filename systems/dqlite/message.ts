import type { Answer } from '#definitions';

/** A request or a response of dqlite. Its body consists of words of 8 bytes. https://canonical.com/dqlite/docs/reference/wire-protocol */
export type Message = Readonly<{ type: number; body: Buffer }>;

const wordBytes = 8;
const textType = 3;
/** What follows the last row of a result. */
const endOfRows = 0xffff_ffff_ffff_ffffn;

/** The first message in the received data. A connection has one request at a time, so all have the same id. */
export function readMessage(received: Buffer): Answer<Message> | null {
  if (received.length < wordBytes) return null;
  const bytes = wordBytes * (1 + received.readUInt32LE(0));
  if (received.length < bytes) return null;
  return { id: 0, answer: { type: received.readUInt8(4), body: received.subarray(wordBytes, bytes) }, bytes };
}

/** A message with its header. */
export function encodedMessage(type: number, fields: readonly Buffer[]): Buffer {
  const message = Buffer.concat([Buffer.alloc(wordBytes), ...fields]);
  message.writeUInt32LE(message.length / wordBytes - 1);
  message.writeUInt8(type, 4);
  return message;
}

export function word(value: number | bigint): Buffer {
  const field = Buffer.alloc(wordBytes);
  field.writeBigUInt64LE(BigInt(value));
  return field;
}

/** A text ends with a zero byte. */
export function text(value: string): Buffer {
  return padded(Buffer.from(`${value}\0`));
}

/** The parameters of a statement: their number, their types, and their values. */
export function parameters(values: readonly string[]): readonly Buffer[] {
  if (values.length === 0) return [];
  return [padded(Buffer.of(values.length, ...values.map(() => textType))), ...values.map(text)];
}

/** Reads the fields of a body in their order. */
export class Fields {
  #rest: Buffer;

  constructor(body: Buffer) {
    this.#rest = body;
  }

  word(): bigint {
    return this.#take(wordBytes).readBigUInt64LE();
  }

  text(): string {
    const length = this.#rest.indexOf(0);
    if (length < 0) throw new Error('a text of the response has no end');
    return this.#take(wholeWords(length + 1)).toString('utf8', 0, length);
  }

  /** The result of a query with one column of texts, and at most one row. Null: it has no row. */
  onlyText(): string | null {
    if (this.word() !== 1n) throw new Error('the result does not have one column');
    this.text(); // the name of the column
    const types = this.word();
    if (types === endOfRows) return null;
    if (types !== BigInt(textType)) throw new Error('the result is not a text');
    const value = this.text();
    if (this.word() !== endOfRows) throw new Error('the result has more than one row');
    return value;
  }

  #take(bytes: number): Buffer {
    if (this.#rest.length < bytes) throw new Error('the response is too short');
    const field = this.#rest.subarray(0, bytes);
    this.#rest = this.#rest.subarray(bytes);
    return field;
  }
}

function padded(bytes: Buffer): Buffer {
  return Buffer.concat([bytes], wholeWords(bytes.length));
}

function wholeWords(bytes: number): number {
  return Math.ceil(bytes / wordBytes) * wordBytes;
}
