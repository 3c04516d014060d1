import { type Decoded, decodeStream } from './decode-stream.ts';
import { decodeHttp2 } from './http2.ts';

/** Larger payloads are snapshots and files. */
export const payloadBytesMax = 65_536;
const headMax = 8192;

/** The fields of what a program wrote at once. Null: it has no known format, or is only a part of a message. */
export function decodePayload(data: Buffer): Decoded | null {
  if (data.length > payloadBytesMax) return null;
  const start = data.toString('latin1', 0, headMax);
  const head = /^(?:HTTP\/1\.\d ([ -~]+)|([A-Z]+ [!-~]+) HTTP\/1\.\d)\r\n(?:[\w-]+:[^\r\n]*\r\n)*\r\n/.exec(start);
  if (head === null) return decodeHttp2(data) ?? decodeStream(withoutChunks(data) ?? data);
  const body = data.subarray(head[0].length);
  const decoded = decodeStream(withoutChunks(body) ?? body);
  return decoded && { format: `${decoded.format} in HTTP`, values: [head[1] ?? head[2] ?? '', ...decoded.values] };
}

/** The content of the chunks of an HTTP body. Null: the bytes are not whole chunks. */
function withoutChunks(data: Buffer): Buffer | null {
  const chunks: Buffer[] = [];
  for (let at = 0; at < data.length; ) {
    const [line, digits = ''] = /^([\da-f]{1,8})\r\n/i.exec(data.toString('latin1', at, at + 10)) ?? [];
    if (line === undefined) return null;
    const end = at + line.length + Number.parseInt(digits, 16);
    if (end + 2 > data.length || data.toString('latin1', end, end + 2) !== '\r\n') return null;
    chunks.push(data.subarray(at + line.length, end));
    at = end + 2;
  }
  return Buffer.concat(chunks);
}
