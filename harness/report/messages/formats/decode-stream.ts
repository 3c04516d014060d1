import { printableText } from '#foundation';
import { readJsonMessage } from './json.ts';
import { readMessagePack } from './message-pack.ts';
import { readProtocolBuffer } from './protocol-buffers.ts';
import { hexOf, type Reading, type Value } from './value.ts';

/** `values`: the messages, and between them the bytes of their headers, except for lengths. */
export type Decoded = Readonly<{ format: string; values: readonly Value[] }>;

type Format = Readonly<{
  name: string;
  /** The bytes that may come before a message without a length. */
  prefixMax: number;
  read(data: Buffer): Reading | null;
}>;

const formats: readonly Format[] = [
  { name: 'JSON', prefixMax: 8, read: readJsonMessage },
  { name: 'MessagePack', prefixMax: 8, read: (data) => readMessagePack(data) },
  // Many words are valid messages, and so is the end of any message.
  {
    name: 'Protocol Buffers',
    prefixMax: 1,
    read: (data) => (printableText(data) === null ? readProtocolBuffer(data) : null),
  },
];

/** A length that fits is evidence too. */
const evidenceMin = { alone: 3, afterLength: 2 } as const;
/** Limits the search for frames, in passes over the bytes. */
const passesMax = 12;
const trailerMax = 8;

/** `headerMax`, `gapMax`: the bytes that may come before and after it. A short length fits by chance more often. */
type LengthField = Readonly<{
  size: number;
  headerMax: number;
  gapMax: number;
  read(data: Buffer, at: number): number;
}>;

const long = { headerMax: 24, gapMax: 4 } as const;
const lengthFields: readonly LengthField[] = [
  { size: 8, ...long, read: (data, at) => (data.readUInt32BE(at) === 0 ? data.readUInt32BE(at + 4) : 0) },
  { size: 8, ...long, read: (data, at) => (data.readUInt32LE(at + 4) === 0 ? data.readUInt32LE(at) : 0) },
  { size: 4, ...long, read: (data, at) => data.readUInt32BE(at) },
  { size: 4, ...long, read: (data, at) => data.readUInt32LE(at) },
  { size: 2, headerMax: 2, gapMax: 1, read: (data, at) => data.readUInt16BE(at) },
  { size: 2, headerMax: 2, gapMax: 1, read: (data, at) => data.readUInt16LE(at) },
  // Varints.
  { size: 1, headerMax: 1, gapMax: 0, read: (data, at) => (data.readInt8(at) > 0 ? data.readInt8(at) : 0) },
  {
    size: 2,
    headerMax: 1,
    gapMax: 0,
    read: (data, at) => (data.readInt8(at) < 0 ? data.readUInt8(at) - 128 + 128 * data.readInt8(at + 1) : 0),
  },
];

/** Bytes between a length and its message, such as a type or a checksum. */
const gaps = [0, 1, 2, 4];

/** The messages in some bytes of a stream. Null unless all bytes are messages of one format, or their short headers and trailers. */
export function decodeStream(data: Buffer): Decoded | null {
  const whole = afterPrefix(data, 0);
  if (whole !== null || printableText(data) !== null) return whole;
  for (const gap of gaps) {
    const framed = inFrames(data, gap);
    if (framed !== null) return framed;
  }
  for (let size = 1; size <= 8; size += 1) {
    const found = afterPrefix(data, size);
    if (found !== null) return found;
  }
  return null;
}

function afterPrefix(data: Buffer, size: number): Decoded | null {
  for (const { name, prefixMax, read } of formats) {
    const reading = size <= prefixMax ? read(data.subarray(size)) : null;
    if (reading !== null && reading.evidence >= evidenceMin.alone + Number(size > 0 && prefixMax === 1))
      return { format: name, values: [...shownBytes(data.subarray(0, size)), ...reading.values] };
  }
  return null;
}

function inFrames(data: Buffer, gap: number): Decoded | null {
  const values: Value[] = [];
  let [candidates, at, bodyBytes, workLeft, hasLongLength] = [formats, 0, 0, passesMax * data.length, false];
  const readFrame = (): boolean => {
    for (const { lengthAt, size, start, end } of possibleFrames(data, at, gap)) {
      workLeft -= end - start;
      if (workLeft < 0) return false;
      for (const format of candidates) {
        const reading = format.read(data.subarray(start, end));
        if (
          reading === null ||
          reading.evidence < (gap === 0 && size > 2 ? evidenceMin.afterLength : evidenceMin.alone)
        )
          continue;
        const header = Buffer.concat([data.subarray(at, lengthAt), data.subarray(lengthAt + size, start)]);
        values.push(...shownBytes(header), ...reading.values);
        [candidates, at, bodyBytes, hasLongLength] = [[format], end, bodyBytes + end - start, size > 2];
        return true;
      }
    }
    return false;
  };
  while (at < data.length && readFrame());
  const [format] = candidates;
  const isComplete = data.length - at <= (hasLongLength ? trailerMax : 0) && 3 * bodyBytes >= data.length;
  return isComplete && format !== undefined
    ? { format: format.name, values: [...values, ...shownBytes(data.subarray(at))] }
    : null;
}

type Frame = Readonly<{ lengthAt: number; size: number; start: number; end: number }>;

/** The places near `at` where a number could be the length of a message. A length may count the gap, itself and the header too. */
function* possibleFrames(data: Buffer, at: number, gap: number): Generator<Frame> {
  for (let lengthAt = at; lengthAt <= at + long.headerMax; lengthAt += 1) {
    for (const { size, headerMax, gapMax, read } of lengthFields) {
      const start = lengthAt + size + gap;
      const isPossible = lengthAt - at <= headerMax && gap <= gapMax && start < data.length;
      const length = isPossible ? read(data, lengthAt) : 0;
      if (length < 2 || length > data.length) continue;
      for (const end of new Set([start, start - gap, lengthAt, at].map((from) => from + length)))
        if (end > start && end <= data.length) yield { lengthAt, size, start, end };
    }
  }
}

/** Runs of zero bytes are counted, because headers are mostly small numbers. */
function shownBytes(bytes: Buffer): readonly Value[] {
  if (bytes.length === 0) return [];
  const pairs = bytes.toString('hex').replaceAll(/../g, ' $&');
  const short = pairs.replaceAll(/(?: 00){4,}/g, (zeros) => ` 00×${zeros.length / 3}`);
  return [short === pairs ? hexOf(bytes) : `<${short.trim()}>`];
}
