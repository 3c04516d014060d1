import { isDate } from 'node:util/types';
import { type DecoderOptions, decodeMulti, ExtData } from '@msgpack/msgpack';
import { printableText } from '#foundation';
import { textValue } from './json.ts';
import { depthMax, fieldName, hexOf, type Reading, unlessMalformed, type Value } from './value.ts';

const longArrayMarks = [0xdc, 0xdd];

/**
 * Maps or arrays, each with at most one scalar before it, such as a type or an error. Almost all bytes are valid MessagePack, so only
 * readable keys and strings are evidence. Null: the bytes are something else.
 */
export function readMessagePack(data: Buffer, depth = 0): Reading | null {
  let letters = 0;
  const countLetters = (text: string): void => {
    if (/^[ -~]{2,}$/.test(text)) letters += text.length;
  };
  const valueOf = (item: unknown, level: number): Value => {
    if (level > depthMax) throw new RangeError('too deep');
    if (item instanceof Uint8Array) {
      const bytes = Buffer.from(item.buffer, item.byteOffset, item.length);
      const text = printableText(bytes);
      countLetters(text ?? '');
      return text === null ? innerValue(bytes, level + 1) : textValue(text, level);
    }
    if (isDate(item)) return item.toISOString();
    if (item instanceof ExtData)
      return `ext(${item.type})${item.data instanceof Uint8Array ? hexOf(Buffer.from(item.data)) : ''}`;
    if (typeof item !== 'object' || item === null) return String(item);
    const isList = Array.isArray(item);
    const entries = Object.entries(item).map(([key, child]) => {
      if (/^k[a-z_]/i.test(key)) countLetters(key.slice(1));
      return [isList ? null : key.slice(1), valueOf(child, level + 1)] as const;
    });
    return { isList, entries };
  };
  return unlessMalformed(() => {
    const values: Value[] = [];
    let isAfterScalar = false;
    for (const item of decodeMulti(data, optionsFor(data))) {
      const isScalar = typeof item !== 'object' || item === null || item instanceof Uint8Array;
      if (isScalar && isAfterScalar) return null;
      isAfterScalar = isScalar;
      values.push(valueOf(item, depth));
    }
    return isAfterScalar ? null : { values, evidence: Math.floor(letters / 2) };
  });
}

function optionsFor(data: Buffer): DecoderOptions {
  const longArrays = data.reduce((count, byte) => count + Number(longArrayMarks.includes(byte)), 1);
  return {
    rawStrings: true, // older encoders write bytes as strings
    useBigInt64: true,
    // The decoder reserves the announced length of an array before it reads the items.
    maxArrayLength: Math.max(15, (16 * data.length) / longArrays),
    // The first letter keeps keys that are numbers in their order.
    mapKeyConverter: (key) => {
      if (typeof key === 'number' || typeof key === 'bigint') return `k${key}`;
      if (typeof key !== 'string' || /[^ -~]/.test(key)) throw new TypeError('not a usual key');
      return `k${fieldName(key)}`;
    },
  };
}

function innerValue(bytes: Buffer, depth: number): Value {
  const { values: [only, other] = [], evidence = 0 } = readMessagePack(bytes, depth) ?? {};
  return only !== undefined && other === undefined && evidence >= 3 ? only : hexOf(bytes);
}
