/** The protocol of Redis, in versions 2 and 3: https://redis.io/docs/latest/develop/reference/protocol-spec/ */
import { printableText } from '#foundation';
import { type Frame, type FrameReader, hiddenPassword, type Protocol, plainValue, quotedValue } from './protocol.ts';

/** `words`: the name and the arguments, as far as they are whole. `end` null: the command is cut off or damaged after them. */
export type RedisCommand = Readonly<{ words: readonly Buffer[]; end: number | null }>;

/** An answer. `word`: the bytes of one that is a string. */
type Reply = Readonly<{ text: string; end: number; word?: Buffer }>;

export const redisCommandName: RegExp = /^[A-Za-z][\w.]{1,23}$/;

const depthMax = 16;
/** The words of CONFIG and SENTINEL that a password follows. */
const passwordSetting = /^(?:requirepass|(?:master|primary)auth|[\w-]+-pass)$/i;
/** The types that have one line, with the words that redis-cli puts before it. */
const lineTypes: Readonly<Record<string, string>> = {
  '+': '',
  '-': '(error) ',
  ':': '(integer) ',
  '(': '(integer) ',
  ',': '(double) ',
  '#': '(boolean) ',
  _: '(nil)',
};

export const redis: Protocol = {
  name: 'Redis',
  isOpenedBy: (first, answer) =>
    redisCommandsIn(first) !== null || (inlineWords(first) !== null && isRedisReply(answer)),
  clientReader: () => commandFrame,
  serverReader,
};

/** Null: no command begins at `start`. */
export function redisCommandAt(data: Buffer, start: number): RedisCommand | null {
  const head = lengthAt(data, start, '*');
  if (head === null) return null;
  const words: Buffer[] = [];
  let { end } = head;
  while (words.length < head.length) {
    const next = stringAt(data, end, '$');
    if (next === null) return { words, end: null };
    words.push(next.word);
    end = next.end;
  }
  return { words, end };
}

/** The commands in some bytes of a file or a connection, such as `SADD orders 271`. The last may be cut off. Null: they are something else. */
export function redisCommandsIn(data: Buffer): readonly string[] | null {
  const texts: string[] = [];
  for (let at = 0; at < data.length; ) {
    const { words = [], end = null } = redisCommandAt(data, at) ?? {};
    if (!redisCommandName.test(words[0]?.toString('latin1') ?? '')) return at === 0 ? null : [...texts, '…'];
    texts.push(`${commandText(words)}${end === null ? ' …' : ''}`);
    at = end ?? data.length;
  }
  return texts.length === 0 ? null : texts;
}

/** Between its commands, a client may send plain lines. A primary and its replica send empty ones while they are busy with a snapshot. */
function commandFrame(stream: Buffer, at: number): Frame | null {
  const command = redisCommandAt(stream, at);
  if (command !== null) return command.end === null ? null : { text: commandText(command.words), end: command.end };
  const end = stream.indexOf('\n', at) + 1;
  if (end === 0) return null;
  const words = inlineWords(stream.subarray(at, end));
  return end === at + 1 ? { text: 'keep-alive', end, isMinor: true } : { text: words && commandText(words), end };
}

/** The words of a command that is a plain line. Other protocols have such lines too, so only the answer shows Redis. Null: it is none. */
export function inlineWords(data: Buffer): readonly Buffer[] | null {
  const line = data.toString('latin1', 0, Math.max(0, data.indexOf('\n')));
  const words = line.match(/(?:"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|[^ \t\r])+/g) ?? [];
  if (!redisCommandName.test(words[0] ?? '')) return null;
  return words.map((word) => Buffer.from(word.replace(/^(["'])(.*)\1$/, '$2'), 'latin1'));
}

/** Whether the bytes begin as an answer of Redis does. */
export function isRedisReply(data: Buffer): boolean {
  return /^(?:[:$*%~|=]-?\d+|_|\+[A-Za-z]+|-[A-Z]+ [ -~]*)\r\n/.test(data.toString('latin1', 0, 512));
}

function commandText(words: readonly Buffer[]): string {
  const starts = words.map((word) => word.toString('latin1', 0, 32).toUpperCase());
  const isPassword = (at: number): boolean => {
    switch (starts[0] ?? '') {
      case 'AUTH':
        return at > 0;
      case 'HELLO':
        return starts[at - 2] === 'AUTH';
      case 'MIGRATE':
        return starts[at - 1] === 'AUTH' || starts[at - 2] === 'AUTH2';
      case 'ACL':
        return /^[<>#!]/.test(starts[at] ?? '');
      case 'CONFIG':
      case 'SENTINEL':
        return passwordSetting.test(starts[at - 1] ?? '');
      default:
        return false;
    }
  };
  return words.map((word, at) => (isPassword(at) ? hiddenPassword : plainValue(word))).join(' ');
}

/** Once a primary has accepted a replica, it sends a snapshot, and from then on commands. */
function serverReader(): FrameReader {
  let isPrimary = false;
  return (stream, at) => {
    const type = stream.toString('latin1', at, at + 1);
    if (type === '\n' || (isPrimary && type === '*')) return commandFrame(stream, at);
    if (isPrimary && type === '$') return snapshotFrame(stream, at);
    const reply = replyAt(stream, at, 0);
    isPrimary ||= type === '+' && /^(?:FULLRESYNC|CONTINUE)\b/.test(reply?.text ?? '');
    return reply;
  };
}

/** It has a length, or else ends with the mark that it announces. */
function snapshotFrame(stream: Buffer, at: number): Frame | null {
  const sized = lengthAt(stream, at, '$');
  const [head, mark] = /^\$EOF:(\w{40})\r\n/.exec(stream.toString('latin1', at, at + 47)) ?? [];
  const markAt = head === undefined || mark === undefined ? -1 : stream.indexOf(mark, at + head.length);
  const end = sized === null ? (markAt < 0 ? null : markAt + 40) : sized.end + sized.length;
  return end === null || end > stream.length ? null : { text: `snapshot of ${end - at} bytes`, end };
}

function replyAt(data: Buffer, start: number, depth: number): Reply | null {
  const type = data.toString('latin1', start, start + 1);
  if (/^[$*]-1\r\n/.test(data.toString('latin1', start, start + 5))) return { text: '(nil)', end: start + 5 };
  if ('$=!'.includes(type)) {
    const string = stringAt(data, start, type);
    return string && { ...string, text: `${type === '!' ? '(error) ' : ''}${quotedValue(string.word)}` };
  }
  if (type === '|') {
    const attributes = depth < depthMax ? listAt(data, start, depth) : null;
    const reply = attributes && replyAt(data, attributes.end, depth + 1);
    return reply && { ...reply, text: `${reply.text} (attributes ${attributes?.text})` };
  }
  if ('*~>%'.includes(type)) return depth < depthMax ? listAt(data, start, depth) : null;
  const before = lineTypes[type];
  const lineEnd = before === undefined ? -1 : data.indexOf('\r\n', start);
  const line = lineEnd < 0 ? null : printableText(data.subarray(start + 1, lineEnd));
  return line === null ? null : { text: `${before}${line}`, end: lineEnd + 2 };
}

/** A map is a list of its keys and values, as in version 2. */
function listAt(data: Buffer, start: number, depth: number): Reply | null {
  const type = data.toString('latin1', start, start + 1);
  const head = lengthAt(data, start, type);
  if (head === null) return null;
  const texts: string[] = [];
  let last: Reply = { text: '', end: head.end };
  while (texts.length < ('%|'.includes(type) ? 2 : 1) * head.length) {
    const item = replyAt(data, last.end, depth + 1);
    if (item === null) return null;
    texts.push(passwordSetting.test(last.word?.toString('latin1', 0, 32) ?? '') ? hiddenPassword : item.text);
    last = item;
  }
  return { text: `[${texts.join(' ')}]`, end: last.end };
}

function stringAt(data: Buffer, start: number, type: string): Readonly<{ word: Buffer; end: number }> | null {
  const head = lengthAt(data, start, type);
  if (head === null) return null;
  const end = head.end + head.length;
  return data.toString('latin1', end, end + 2) === '\r\n' ? { word: data.subarray(head.end, end), end: end + 2 } : null;
}

/** A line such as `*3` or `$271`. */
function lengthAt(data: Buffer, start: number, type: string): Readonly<{ length: number; end: number }> | null {
  const [line, found, digits] = /^(.)(\d{1,10})\r\n/.exec(data.toString('latin1', start, start + 13)) ?? [];
  return line === undefined || found !== type ? null : { length: Number(digits), end: start + line.length };
}
