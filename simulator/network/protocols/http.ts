/** HTTP/1.0 and HTTP/1.1. A head is recognized wherever a write begins with it, so the connection need not be known. */

/** `line`: such as `PUT /kv/r1` or `200 OK`. `body`: as far as it has come, without the sizes of chunks. */
export type HttpMessage = Readonly<{ line: string; body: Buffer }>;

/** `target`: without a scheme and a host, which may have a password. `length`: of the text up to the end of the target. */
type RequestStart = Readonly<{ method: string; target: string; length: number }>;

const headBytesMax = 16_384;
const sizeLineBytesMax = 256;
/** Trailers may follow the last chunk. They are left out, as headers are. */
const chunkEnd = /^(?:[\w-]+:[^\r\n]*\r\n)*\r\n/;
const requestStart = /^([A-Z]{3,9}) (?:https?:\/\/[^/\s]*)?(\S*)/;
const statusLine = /^HTTP\/1\.\d (\d{3}[ -~]*)\r\n/;
/** The end of the headers may come with a later write. */
const headerLines = /^(?:[\w-]+:[^\r\n]*\r\n)*(?:\r\n|[\w-]*(?::[^\r\n]*)?\r?$)/;

/** How a request begins. Other protocols may begin like that too. Null: it does not. */
export function httpRequestStart(text: string): RequestStart | null {
  const [all, method = '', target = ''] = requestStart.exec(text) ?? [];
  return all === undefined ? null : { method, target, length: all.length };
}

/** The requests or answers in what a program wrote at once, without their headers. Null: it begins with none. */
export function httpMessagesIn(data: Buffer): readonly HttpMessage[] | null {
  const messages: HttpMessage[] = [];
  let rest = data;
  for (let head = headOf(rest); head !== null; ) {
    const after = rest.subarray(head.length);
    const { content, length } = head.isChunked
      ? chunksOf(after)
      : { content: after.subarray(0, head.bodyBytes), length: head.bodyBytes };
    rest = after.subarray(length);
    const next = headOf(rest);
    // Bytes that are no further message stay with this one.
    messages.push({ line: head.line, body: next === null && rest.length > 0 ? after : content });
    head = next;
  }
  return messages.length === 0 ? null : messages;
}

/** The content of some chunks of a body. Null: the bytes are not whole chunks. */
export function withoutChunks(data: Buffer): Buffer | null {
  const { content, length } = chunksOf(data);
  return length === data.length ? content : null;
}

type Head = Readonly<{ line: string; length: number; bodyBytes: number; isChunked: boolean }>;

function headOf(data: Buffer): Head | null {
  if (!/^[A-Z]{3}/.test(data.toString('latin1', 0, 3))) return null;
  const text = data.toString('latin1', 0, headBytesMax);
  const first = firstLine(text);
  const [headers] = (first && headerLines.exec(text.slice(first.length))) ?? [];
  if (first === null || headers === undefined) return null;
  return {
    line: first.line,
    length: first.length + headers.length,
    bodyBytes: Number(/^content-length: *(\d+)/im.exec(headers)?.[1] ?? 0),
    isChunked: /^transfer-encoding:.*chunked/im.test(headers),
  };
}

function firstLine(text: string): Readonly<{ line: string; length: number }> | null {
  const [all, status = ''] = statusLine.exec(text) ?? [];
  if (all !== undefined) return { line: status.trim(), length: all.length };
  const start = httpRequestStart(text);
  const [version] = (start && /^ HTTP\/1\.\d\r\n/.exec(text.slice(start.length))) ?? [];
  if (start === null || version === undefined) return null;
  return { line: `${start.method} ${start.target || '/'}`, length: start.length + version.length };
}

/** The whole chunks at the start of the bytes, up to the last one of a body. `length`: the bytes that they take. */
function chunksOf(data: Buffer): Readonly<{ content: Buffer; length: number }> {
  const chunks: Buffer[] = [];
  let at = 0;
  while (chunks.at(-1)?.length !== 0) {
    const [line, digits = ''] =
      /^([\da-f]{1,8})(?:;[ -~]*)?\r\n/i.exec(data.toString('latin1', at, at + sizeLineBytesMax)) ?? [];
    if (line === undefined) break;
    const end = at + line.length + Number.parseInt(digits, 16);
    const isLast = end === at + line.length;
    const [after] = chunkEnd.exec(data.toString('latin1', end, end + (isLast ? headBytesMax : 2))) ?? [];
    if (after === undefined) break;
    chunks.push(data.subarray(at + line.length, end));
    at = end + after.length;
  }
  return { content: Buffer.concat(chunks), length: at };
}
