import { constants, inflateRawSync } from 'node:zlib';
import { maskSecrets, orElse, type Secrets } from '#foundation';
import type { CaptureEvent } from './capture-events.ts';

const http2 = { preface: 'PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n', headBytes: 9, headerTypes: [1, 9] } as const;
/** The header of gzip without a name, as libraries write it. */
const gzip = { start: Buffer.from([0x1f, 0x8b, 8, 0]), headBytes: 10, contentBytesMax: 2 ** 26 } as const;

/** The events of a whole capture with `*` in place of secrets. One may be spread over several packets of a connection. */
export function maskedEvents(events: readonly CaptureEvent[], secrets: Secrets): readonly CaptureEvent[] {
  const masked = events.map((event) => {
    if (event.is !== 'message') return event;
    const bytes = Buffer.from(event.text);
    return maskSecrets(bytes, secrets) ? { ...event, text: bytes.toString() } : event;
  });
  const packets = events.flatMap((event, at) => (event.is === 'packet' && event.data !== '' ? { event, at } : []));
  for (const stream of Map.groupBy(packets, ({ event, at }) => event.end ?? -1 - at).values()) {
    const bytes = Buffer.concat(stream.map(({ event }) => Buffer.from(event.data, 'base64')));
    if (
      ![maskHeaders(bytes), maskLogins(bytes), maskCompressed(bytes, secrets), maskSecrets(bytes, secrets)].includes(
        true,
      )
    )
      continue;
    let to = 0;
    for (const { event, at } of stream) {
      const from = to;
      to += Buffer.byteLength(event.data, 'base64');
      masked[at] = { ...event, data: bytes.toString('base64', from, to) };
    }
  }
  return masked;
}

/** The headers of an HTTP/2 client are compressed, so no search finds a token in them. Returns whether the bytes are of such a client. */
function maskHeaders(bytes: Buffer): boolean {
  const { preface, headBytes, headerTypes } = http2;
  if (bytes.toString('latin1', 0, preface.length) !== preface) return false;
  for (let at: number = preface.length; at + headBytes <= bytes.length; ) {
    const end = Math.min(bytes.length, at + headBytes + bytes.readUIntBE(at, 3));
    if (headerTypes.some((type) => type === bytes[at + 3])) bytes.fill('*', at + headBytes, end);
    at = end;
  }
  return true;
}

/** A client gets tokens and cookies for its password, which no search knows. Returns whether the bytes have such a header of HTTP. */
function maskLogins(bytes: Buffer): boolean {
  const header = /(\r\n(?:(?:proxy-)?authorization: *(?:\w+ )?|(?:set-)?cookie: *))([^\r\n]+)/gi;
  const found = [...bytes.toString('latin1').matchAll(header)];
  for (const { index, 0: whole, 1: name = '' } of found) bytes.fill('*', index + name.length, index + whole.length);
  return found.length > 0;
}

/** Masks each part in gzip that has a secret as a whole. Returns whether there was one. */
function maskCompressed(bytes: Buffer, secrets: Secrets): boolean {
  const options = { info: true, finishFlush: constants.Z_SYNC_FLUSH, maxOutputLength: gzip.contentBytesMax };
  type Inflated = Readonly<{ buffer: Buffer; engine: Readonly<{ bytesWritten: number }> }>;
  let hasMasked = false;
  for (let at = bytes.indexOf(gzip.start); at >= 0; at = bytes.indexOf(gzip.start, at + 1)) {
    const from = at + gzip.headBytes;
    const part = orElse(() => inflateRawSync(bytes.subarray(from), options) as unknown as Inflated, null);
    if (part === null || !maskSecrets(part.buffer, secrets)) continue;
    // The checksum follows.
    bytes.fill('*', from, Math.min(bytes.length, from + part.engine.bytesWritten + 4));
    hasMasked = true;
  }
  return hasMasked;
}
