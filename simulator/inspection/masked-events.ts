import { maskSecrets, type Secrets } from '#foundation';
import type { CaptureEvent } from './capture-events.ts';

const http2 = { preface: 'PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n', headBytes: 9, headerTypes: [1, 9] } as const;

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
    if (![maskHeaders(bytes), maskSecrets(bytes, secrets)].includes(true)) continue;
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
