import { type Decoded, decodeStream } from './decode-stream.ts';
import { readJsonMessage } from './json.ts';
import { readProtocolBuffer } from './protocol-buffers.ts';
import type { Value } from './value.ts';

const preface = 'PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n';
const headerBytes = 9;
const grpcHeaderBytes = 5;
const paddedFlag = 0x08;

/** `flags`: those that it may have. `isOfStream` absent: either. `size` absent: any. */
type FrameType = Readonly<{ name: string; flags: number; isOfStream?: boolean; size?: (bytes: number) => boolean }>;

/** By their numbers. RFC 9113, section 6. */
const frameTypes: readonly FrameType[] = [
  { name: 'DATA', flags: 0x09, isOfStream: true },
  { name: 'HEADERS', flags: 0x2d, isOfStream: true },
  { name: 'PRIORITY', flags: 0, isOfStream: true, size: (bytes) => bytes === 5 },
  { name: 'RST_STREAM', flags: 0, isOfStream: true, size: (bytes) => bytes === 4 },
  { name: 'SETTINGS', flags: 0x01, isOfStream: false, size: (bytes) => bytes % 6 === 0 },
  { name: 'PUSH_PROMISE', flags: 0x0c, isOfStream: true },
  { name: 'PING', flags: 0x01, isOfStream: false, size: (bytes) => bytes === 8 },
  { name: 'GOAWAY', flags: 0, isOfStream: false, size: (bytes) => bytes >= 8 },
  { name: 'WINDOW_UPDATE', flags: 0, size: (bytes) => bytes === 4 },
  { name: 'CONTINUATION', flags: 0x04, isOfStream: true },
];

/** Whole frames of HTTP/2: the messages in DATA frames, and the names of the others. Null: the bytes are something else. */
export function decodeHttp2(data: Buffer): Decoded | null {
  const values: Value[] = [];
  let format = 'HTTP/2';
  let at = data.toString('latin1', 0, preface.length) === preface ? preface.length : 0;
  let isCertain = at > 0;
  while (at + headerBytes <= data.length) {
    const [size, type, flags] = [data.readUIntBE(at, 3), frameTypes[data.readUInt8(at + 3)], data.readUInt8(at + 4)];
    const isOfStream = data.readUInt32BE(at + 5) !== 0;
    const content = data.subarray(at + headerBytes, at + headerBytes + size);
    at += headerBytes + size;
    if (type === undefined || (flags & ~type.flags) !== 0 || at > data.length) return null;
    if (isOfStream !== (type.isOfStream ?? isOfStream) || type.size?.(size) === false) return null;
    isCertain ||= type.size !== undefined && size > 0;
    if (type.name !== 'DATA' || size === 0) {
      values.push(type.name);
      continue;
    }
    const body = (flags & paddedFlag) === 0 ? content : content.subarray(1, Math.max(1, size - content.readUInt8(0)));
    const decoded = grpcMessages(body) ?? decodeStream(body);
    if (decoded === null) return null;
    [format, isCertain] = [`${decoded.format} in HTTP/2`, true];
    values.push(...decoded.values);
  }
  return isCertain && at === data.length ? { format, values } : null;
}

/** The framing is evidence enough, so these messages may be tiny or empty. */
function grpcMessages(body: Buffer): Decoded | null {
  const values: Value[] = [];
  let [format, at] = ['Protocol Buffers', 0];
  while (at + grpcHeaderBytes <= body.length && body[at] === 0) {
    const end = at + grpcHeaderBytes + body.readUInt32BE(at + 1);
    const message = body.subarray(at + grpcHeaderBytes, end);
    const json = readJsonMessage(message);
    const reading = json ?? readProtocolBuffer(message);
    if (reading === null) return null;
    if (json !== null) format = 'JSON';
    values.push(...reading.values);
    at = end;
  }
  return at === body.length ? { format: `${format} of gRPC`, values } : null;
}
