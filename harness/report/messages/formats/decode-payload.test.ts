import { createHash } from 'node:crypto';
import { encode } from '@msgpack/msgpack';
import { expect, test } from 'vitest';
import type { Row } from '../timeline.ts';
import { fieldsOf, withFields } from '../with-fields.ts';
import { decodePayload } from './decode-payload.ts';

type Part = string | Uint8Array | readonly number[];

const bytes = (...parts: readonly Part[]): Buffer =>
  Buffer.concat(parts.map((part) => (typeof part === 'string' ? Buffer.from(part, 'latin1') : Buffer.from(part))));
const bigEndian = (size: number, { length }: Part): Buffer =>
  Buffer.from(length.toString(16).padStart(2 * size, '0'), 'hex');
const framed = (size: number, body: Part): Buffer => bytes(bigEndian(size, body), body);
const chunk = (body: Buffer): Buffer => bytes(`${body.length.toString(16)}\r\n`, body, '\r\n');
const http2 = (type: number, stream: number, body: Part): Buffer =>
  bytes(bigEndian(3, body), [type, 0, 0, 0, 0, stream], body);

const labelOf = (data: Buffer): string => fieldsOf(data)?.text ?? '';

const samples = [
  ['JSON', bytes('{"term": 7, "vote": {"for": "n2"}}'), '{term:7 vote:{for:"n2"}}'],
  ['MessagePack', bytes(encode({ term: 7, vote: { for: 'n2' } })), '{term:7 vote:{for:"n2"}}'],
  ['Protocol Buffers', bytes('\x08\x07\x10\x96\x01\x1a\x06\x08\x01\x12\x02n2'), '{1:7 2:150 3:{1:1 2:"n2"}}'],
] as const;

test.each(samples)('%s is shown as its fields, in any usual frame', (format, body, fields) => {
  const labels = [
    [body, fields],
    [bytes([0xfe], body), format === 'MessagePack' ? `-2 ${fields}` : `0xfe ${fields}`],
    [bytes(framed(4, body), framed(4, body)), `${fields} ${fields}`],
    [bytes(bigEndian(4, body).reverse(), body, [1, 2, 3, 4]), `${fields} 0x01020304`],
    [bytes([3], framed(2, body)), `0x03 ${fields}`],
    [framed(4, bytes([9, 0xc1], body)), `0x09c1 ${fields}`],
    [bytes([0, 0, 0, body.length + 4], body), fields],
    [chunk(bytes([1, 0, 0, 0, 0, 0, 0, 0, 1], framed(8, body))), `<01 00×7 01> ${fields}`],
    [bytes('POST /vote HTTP/1.1\r\nHost: n1\r\n\r\n', body), `POST /vote ${fields}`],
    [bytes('HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n', chunk(body), '0\r\n\r\n'), `200 OK ${fields}`],
    [bytes(http2(1, 1, [0x88]), http2(0, 1, bytes([0], framed(4, body)))), expect.stringContaining(fields)],
  ] as const;
  expect(labels.map(([data]) => labelOf(data))).toEqual(labels.map(([, label]) => label));
  expect(decodePayload(body)?.format).toBe(format);
});

test.each(samples)('%s that is cut off, or followed by other bytes, is not decoded', (_format, body) => {
  expect(decodePayload(body.subarray(0, -1))).toBeNull();
  expect(decodePayload(bytes(framed(4, body), framed(4, body).subarray(0, -1)))).toBeNull();
  expect(decodePayload(bytes(body, '\0 and then something else'))).toBeNull();
});

test.each([
  ['{"id":18446744073709551615,"2":"a","1":1.50}\n[true]{}', '{id:18446744073709551615 2:"a" 1:1.50} [true] {}'],
  ['\x00\x82\xa4Data\xa7{"k":1}\xa2At\xa2\xff\xfe', '0 {Data:{k:1} At:0xfffe}'],
  [`\x08${'\xff'.repeat(9)}\x01\x10\x00\x1a\x02\xff\xfe`, '{1:-1 2:0 3:0xfffe}'],
  [http2(0, 1, '\0\0\0\0\x02\x08\x01'), '{1:1}'],
  [bytes(http2(8, 0, [0, 0, 0, 9]), http2(6, 0, '12345678')), 'WINDOW_UPDATE PING'],
])('%j has the label %s', (data, label) => {
  expect(labelOf(bytes(data))).toBe(label);
});

test('a label shortens long fields and keeps the short ones, and the details have all', () => {
  const entries = Array.from({ length: 40 }, (_, index) => ({ index, data: 'x'.repeat(20) }));
  const data = bytes(encode({ entries, term: 9 }));
  expect(labelOf(data)).toMatch(/^\{entries:\[\{index:0 .* more\] term:9\}$/);
  expect(fieldsOf(data)?.fields).toContain(' {index:39 data:');
});

test('random bytes, words and structures of C are not taken for a format', () => {
  const random = Array.from({ length: 400 }, (_, seed) =>
    createHash('sha512')
      .update(String(seed))
      .digest()
      .subarray(0, 2 + (seed % 60)),
  );
  const structures = random.map((some) => bytes(...Array.from(some.subarray(0, 12), (byte) => [byte % 40, 0, 0, 0])));
  const words = ['hi', '[ERR] no', '{x}', '+OK\r\n', '\x08'.repeat(20), '\0'.repeat(18)].map((text) => bytes(text));
  const all = [...random, ...structures, ...words].flatMap((body) => [body, framed(4, body)]);
  expect(all.filter((data) => decodePayload(data) !== null).map(labelOf)).toEqual([]);
});

test.each([
  ['nested JSON', bytes('['.repeat(30_000), ']'.repeat(30_000))],
  ['nested MessagePack', bytes('\x81\xa4deep'.repeat(10_000), [0])],
  ['arrays that announce much', bytes('\xdc\xf0\x00'.repeat(21_000))],
  ['strings without an end', bytes('["', '\\"'.repeat(30_000))],
  ['lengths everywhere', bytes('\0\0\x40\0'.repeat(16_000))],
  ['a long name', bytes(`{"${'k'.repeat(60_000)}":[1]}`)],
  ['many values', bytes('[1]'.repeat(20_000))],
  ['a huge value', bytes(`{"a":"${'x'.repeat(5_000_000)}"}`)],
  ['control characters', bytes(Buffer.from('{"a\\u001b":"\u202e\\u0007"}'))],
])('%s gives a short and visible text', (_name, data) => {
  const [label, fields = ''] = [labelOf(data), fieldsOf(data)?.fields];
  expect([label.length < 300, fields.length < 5000]).toEqual([true, true]);
  expect(label + fields).not.toMatch(/[^\P{C}\n]/u);
});

test('of a long run, the payloads near the focus are decoded, and never a part of a write', () => {
  const data = bytes(`{"a":"${'x'.repeat(60_000)}"}`);
  const part: Row = { atMs: 300, kind: 'disk', lane: 'n1', text: 'raw', data };
  const rows = Array.from({ length: 300 }, (_, atMs): Row => ({ ...part, atMs, caption: 'write: ' }));
  const texts = withFields([...rows, part], 300).map(({ text }) => text.slice(0, 11));
  expect([texts[0], texts[299], texts[300]]).toEqual(['raw', 'write: {a:"', 'raw']);
});

test('after many payloads of one size without a format, decoding pauses, and resumes at the first that has one', () => {
  const known = Buffer.from('83a47465726d03a5696e64657807a46e6f646501', 'hex');
  const rows = Array.from({ length: 60 }, (_, atMs): Row => {
    const data = atMs < 20 ? Buffer.alloc(known.length, 0xc1) : known;
    return { atMs, kind: 'message', lane: 'n1', text: 'raw', caption: '', data };
  });
  expect(withFields(rows, 0).findLastIndex(({ text }) => text === 'raw')).toBe(31);
});
