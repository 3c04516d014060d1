import { BinaryReader, WireType } from '@bufbuild/protobuf/wire';
import { printableText } from '#foundation';
import { textValue } from './json.ts';
import { depthMax, type Entry, hexOf, type Reading, unlessMalformed, type Value } from './value.ts';

/** The highest number whose tag has two bytes. */
const fieldNumberMax = 2047;
/** Schemas number their fields in order, and encoders leave out those that are empty. */
const usualStepMax = 3;

/**
 * One message, with numbers for the names of its fields. Without a schema, varints are shown as signed only if they are small and
 * negative, and fixed numbers as their bytes. Null: the bytes are something else.
 */
export function readProtocolBuffer(data: Buffer, depth = 0): Reading | null {
  if (depth > depthMax) return null;
  return unlessMalformed(() => {
    const reader = new BinaryReader(data);
    const entries: Entry[] = [];
    const seen = new Set<number>();
    let [evidence, last, lastType] = [0, 0, WireType.Varint];
    while (reader.pos < reader.len) {
      const [number, type] = reader.tag();
      // An encoder writes the items of a repeated field together.
      if (number > fieldNumberMax || (number === last ? type !== lastType : seen.has(number))) return null;
      const field = readField(reader, type, { data, depth });
      if (field === null || reader.pos > reader.len) return null;
      const isUsual = number > last && number <= last + usualStepMax;
      const isCommon = type === WireType.Varint || type === WireType.LengthDelimited;
      evidence += field.evidence + (isUsual ? Number(isCommon) : number === last ? 0 : -0.5);
      entries.push(...field.values.map((value): Entry => [String(number), value]));
      seen.add(number);
      [last, lastType] = [number, type];
    }
    return { values: [{ isList: false, entries }], evidence };
  });
}

function readField(
  reader: BinaryReader,
  type: WireType,
  { data, depth }: Readonly<{ data: Buffer; depth: number }>,
): Reading | null {
  const start = reader.pos;
  if (type === WireType.Varint) {
    const number = BigInt(reader.uint64());
    const isPadded = reader.pos > start + 1 && data[reader.pos - 1] === 0;
    const signed = BigInt.asIntN(64, number);
    return isPadded ? null : { values: [String(signed >= -(2n ** 31n) ? signed : number)], evidence: 0 };
  }
  if (type === WireType.Bit32 || type === WireType.Bit64)
    return { values: [hexOf(Buffer.from(reader.skip(type)))], evidence: 0 };
  if (type !== WireType.LengthDelimited) return null;
  const { length } = reader.bytes();
  return readBytes(data.subarray(reader.pos - length, reader.pos), depth + 1);
}

/** The wire format does not say whether bytes are a string, a message or packed numbers. */
function readBytes(bytes: Buffer, depth: number): Reading {
  const text = printableText(bytes);
  const inner = text === null || text.startsWith('\n') ? readProtocolBuffer(bytes, depth) : null;
  if (inner !== null && inner.evidence >= (bytes.length > 2 && bytes.length <= 16 ? 1.5 : 1)) return inner;
  const value: Value = text === null ? hexOf(bytes) : textValue(text, depth);
  return { values: [value], evidence: Number(text !== null && text.length >= 4) };
}
