/** The protocol of PostgreSQL, in version 3: https://www.postgresql.org/docs/current/protocol-message-formats.html */
import { printableText } from '#foundation';
import { type Frame, type FrameReader, hiddenPassword, type Protocol, plainValue, quotedValue } from './protocol.ts';

/** `types`: those of its parameters, as far as the client has named them. */
type Statement = Readonly<{ sql: string; types: readonly number[] }>;

/** What a message says. Null: the protocol has no such message. */
type Words = Omit<Frame, 'end'> | null;

const statementBytesMax = 1024;
const majorVersion = 3;
/** The numbers that a first message has in place of a version. */
const openingRequests: Readonly<Record<number, string>> = {
  80877102: 'cancel request',
  80877103: 'SSL request',
  80877104: 'GSS encryption request',
};
/** The sizes of int8, int2 and int4, by their type. */
const integerBytes: Readonly<Record<number, number>> = { 20: 8, 21: 2, 23: 4 };
const passwordInSql = /\b(password\s*=?\s*)(?:E?'(?:[^']|'')*'|(\$\w*\$).*?\2|(?<==\s*)[^\s'$,)]+)/gis;

const minorOfClient: Readonly<Record<string, string>> = {
  C: 'close',
  D: 'describe',
  E: 'execute',
  H: 'flush',
  S: 'sync',
  X: 'terminate',
  c: 'end of COPY',
  f: 'COPY has failed',
};
const minorOfServer: Readonly<Record<string, string>> = {
  1: 'prepared',
  2: 'bound',
  3: 'closed',
  G: 'start of COPY',
  H: 'start of COPY',
  I: 'empty query',
  K: 'key for cancelling',
  S: 'setting',
  T: 'columns',
  W: 'start of COPY',
  Z: 'ready',
  c: 'end of COPY',
  n: 'no columns',
  s: 'more rows are left',
  t: 'parameter types',
  v: 'supported version',
};

export const postgres: Protocol = {
  name: 'PostgreSQL',
  isOpenedBy: (first) => openingFrame(first, 0) !== null,
  clientReader: () => {
    const statements = new Map<string, Statement>();
    // The length of a first message begins with a zero, where the others have their type.
    return (stream, at) =>
      stream[at] === 0 ? openingFrame(stream, at) : typedFrame(stream, at, (body) => clientWords(body, statements));
  },
  serverReader,
};

/** Follows the writes of a client, and knows the statement that each of them runs, also if it was prepared long before. */
export class RunStatements {
  readonly #prepared = new Map<string, string>();
  /** The start of a message whose end has not come, and the bytes of a long one that need not be kept. */
  #open: Buffer = Buffer.alloc(0);
  #skippedBytes = 0;
  /** Whether the bytes have been something else, such as TLS. */
  #isLost = false;

  /** The first statement that this write runs. Empty: its text is not known. Null: it runs none. */
  take(data: Buffer): string | null {
    if (this.#isLost) return null;
    const stream = Buffer.concat([this.#open, data]);
    const run: string[] = [];
    let at = this.#skippedBytes;
    while (at + 5 <= stream.length) {
      const type = stream.toString('latin1', at, at + 1);
      const end = type === '\0' ? at + stream.readUInt32BE(at) : at + 1 + stream.readUInt32BE(at + 1);
      this.#isLost = end < at + 5 || !(type === '\0' || /[A-Za-z]/.test(type));
      const keptEnd = Math.min(end, at + statementBytesMax);
      if (this.#isLost || keptEnd > stream.length) break;
      const [first = '', second = ''] = stream.toString('latin1', at + 5, keptEnd).split('\0', 2);
      if (type === 'P') this.#prepared.set(first, second);
      if (type === 'C' && first.startsWith('S')) this.#prepared.delete(first.slice(1));
      if (type === 'B') run.push(this.#prepared.get(second) ?? '');
      if (type === 'Q') run.push(first);
      at = end;
    }
    [this.#open, this.#skippedBytes] = [stream.subarray(at), Math.max(0, at - stream.length)];
    return run[0] ?? null;
  }
}

/** The fields of a message, one after the other. Its methods throw a RangeError at its end. */
class Body {
  readonly type: string;
  #rest: Buffer;

  constructor(type: string, bytes: Buffer) {
    this.type = type;
    this.#rest = bytes;
  }

  get rest(): Buffer {
    return this.#rest;
  }

  number(size: 2 | 4): number {
    return this.#take(size).readIntBE(0, size);
  }

  string(): string {
    const text = this.#take(this.#rest.indexOf(0)).toString();
    this.#take(1);
    return text;
  }

  /** Null: it is NULL. */
  value(): Buffer | null {
    const size = this.number(4);
    return size === -1 ? null : this.#take(size);
  }

  list<Item>(item: (at: number) => Item): readonly Item[] {
    return Array.from({ length: this.#take(2).readUInt16BE() }, (_, at) => item(at));
  }

  #take(size: number): Buffer {
    if (size < 0 || size > this.#rest.length) throw new RangeError('a field is cut off');
    const taken = this.#rest.subarray(0, size);
    this.#rest = this.#rest.subarray(size);
    return taken;
  }
}

function openingFrame(stream: Buffer, at: number): Frame | null {
  const end = at + 8 > stream.length ? Number.POSITIVE_INFINITY : at + stream.readUInt32BE(at);
  if (end < at + 8 || end > stream.length) return null;
  const request = openingRequests[stream.readUInt32BE(at + 4)];
  if (request !== undefined) return { text: request, end };
  const fields = stream.toString('utf8', at + 8, end).split('\0');
  const setting = (name: string): string | undefined =>
    fields.find((_, place) => place % 2 === 1 && fields[place - 1] === name);
  const user = setting('user');
  if (stream.readUInt16BE(at + 4) !== majorVersion || user === undefined) return null;
  return { text: `log in as ${user} to ${setting('database') ?? user}`, end };
}

function typedFrame(stream: Buffer, at: number, wordsOf: (body: Body) => Words): Frame | null {
  const end = at + 5 > stream.length ? Number.POSITIVE_INFINITY : at + 1 + stream.readUInt32BE(at + 1);
  if (end < at + 5 || end > stream.length) return null;
  try {
    const words = wordsOf(new Body(stream.toString('latin1', at, at + 1), stream.subarray(at + 5, end)));
    return words && { ...words, end };
  } catch (error) {
    if (error instanceof RangeError) return null;
    throw error;
  }
}

/** The extended protocol sends a statement once, and its parameters each time. So the statement is shown with its parameters. */
function clientWords(body: Body, statements: Map<string, Statement>): Words {
  switch (body.type) {
    case 'Q':
      return { text: sqlText(body.string()) };
    case 'P': {
      const [name, sql] = [body.string(), sqlText(body.string())];
      statements.set(name, { sql, types: body.list(() => body.number(4)) });
      return { text: `prepare ${sql}`, isMinor: true };
    }
    case 'B': {
      const [, name] = [body.string(), body.string()];
      return { text: boundText(body, statements.get(name) ?? { sql: `EXECUTE ${name}`, types: [] }) };
    }
    case 'p':
      return { text: `password ${hiddenPassword}` };
    case 'F':
      return { text: null };
    default:
      return otherWords(body, minorOfClient);
  }
}

function sqlText(sql: string): string {
  return sql
    .replaceAll(passwordInSql, `$1${hiddenPassword}`)
    .replaceAll(/\s*\n\s*/g, ' ')
    .trim()
    .replace(/;$/, '');
}

/** A binary parameter is shown as a number only if its type says that it is one. */
function boundText(body: Body, { sql, types }: Statement): string {
  const formats = body.list(() => body.number(2));
  const parameters = body.list((at) => {
    const value = body.value();
    const isBinary = formats[formats.length === 1 ? 0 : at] === 1;
    if (value === null) return 'NULL';
    if (!isBinary || integerBytes[types[at] ?? 0] !== value.length) return plainValue(value);
    return String(BigInt.asIntN(8 * value.length, BigInt(`0x${value.toString('hex')}`)));
  });
  return parameters.length === 0 ? sql : `${sql} with ${parameters.map((text, at) => `$${at + 1}=${text}`).join(' ')}`;
}

/** A request for encryption is answered with a single letter. What follows an accepted one cannot be read. */
function serverReader(): FrameReader {
  let state: 'opening' | 'plain' | 'encrypted' = 'opening';
  return (stream, at) => {
    const type = stream.toString('latin1', at, at + 1);
    if (state === 'encrypted') return null;
    if (state === 'opening' && 'NSG'.includes(type)) {
      if (type !== 'N') state = 'encrypted';
      return { text: type === 'N' ? 'no encryption' : 'encryption accepted', end: at + 1 };
    }
    state = 'plain';
    return typedFrame(stream, at, serverWords);
  };
}

function serverWords(body: Body): Words {
  switch (body.type) {
    case 'C':
      return { text: body.string() };
    case 'D': {
      const values = body.list(() => body.value());
      return { text: `(${values.map(columnText).join(', ')})` };
    }
    case 'E':
    case 'N': {
      const fields = body.rest.toString().split('\0');
      const field = (code: string): string => fields.find((one) => one.startsWith(code))?.slice(1) ?? '';
      return { text: `${field('S')} ${field('C')}: ${field('M')}` };
    }
    case 'A': {
      const [, channel, payload] = [body.number(4), body.string(), body.string()];
      return { text: `notification ${channel} ${JSON.stringify(payload)}` };
    }
    case 'R':
      return { text: body.number(4) === 0 ? 'logged in' : 'authentication' };
    case 'V':
      return { text: null };
    default:
      return otherWords(body, minorOfServer);
  }
}

function columnText(value: Buffer | null): string {
  if (value === null) return 'NULL';
  return value.includes(',') ? quotedValue(value) : plainValue(value);
}

/** The data of COPY are lines of text, or else binary rows or the log of a primary. */
function otherWords({ type, rest }: Body, minor: Readonly<Record<string, string>>): Words {
  if (type === 'd') return { text: printableText(rest) === null ? null : quotedValue(rest) };
  const text = minor[type];
  return text === undefined ? null : { text, isMinor: true };
}
