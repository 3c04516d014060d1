import type { Answer } from '#definitions';

export const newline = '\r\n';

/** The first message; the answer to a request has the subject that the request named. Null: it is not complete yet. */
export function messageIn(received: Buffer): Answer<string> | null {
  const lineEnd = received.indexOf(newline);
  if (lineEnd < 0) return null;
  const line = received.toString('utf8', 0, lineEnd);
  const start = lineEnd + newline.length;
  const [kind = '', subject = '', ...sizes] = line.split(' ');
  if (kind === '-ERR') throw new Error(line);
  if (kind !== 'MSG' && kind !== 'HMSG') return { id: kind, answer: line, bytes: start };
  const end = start + Number(sizes.at(-1));
  if (received.length < end + newline.length) return null;
  return { id: subject, answer: received.toString('utf8', start, end), bytes: end + newline.length };
}

export function withoutHeaders(text: string): string {
  return text.replace(/^NATS\/1\.0.*?\r\n\r\n/s, '');
}
