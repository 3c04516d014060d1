import { httpMessagesIn, withoutChunks } from '#simulator';
import { type Decoded, decodeStream } from './decode-stream.ts';
import { decodeHttp2 } from './http2.ts';

/** Larger payloads are snapshots and files. */
export const payloadBytesMax = 65_536;

/** The fields of what a program wrote at once. Null: it has no known format, or is only a part of a message. */
export function decodePayload(data: Buffer): Decoded | null {
  if (data.length > payloadBytesMax) return null;
  const [message, ...others] = httpMessagesIn(data) ?? [];
  if (message === undefined) return decodeHttp2(data) ?? decodeStream(withoutChunks(data) ?? data);
  const decoded = others.length === 0 ? decodeStream(message.body) : null;
  return decoded && { format: `${decoded.format} in HTTP`, values: [message.line, ...decoded.values] };
}
