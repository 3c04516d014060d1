export type HttpRequest = Readonly<{
  host: string;
  port: number;
  method: string;
  /** Path and query. */
  target: string;
  headers: Readonly<Record<string, string>>;
  body: string | null;
}>;

/** `hostHeader`: the value of `Host`. `isLast`: it asks the server to close the connection. */
export type EncodedRequest = Readonly<{ bytes: Buffer; hostHeader: string; isLast: boolean }>;

const methodsWithBody: readonly string[] = ['PUT', 'POST', 'PATCH'];

/** A request in HTTP/1.1. `usualPort` is left out of `Host`. @throws Error for a character that would change its meaning */
export function encodedRequest(request: HttpRequest, usualPort: number): EncodedRequest {
  const { host, port, method, target, headers, body } = request;
  if (/[^\x21-\xff]/.test(target)) throw new Error('the path of the request has a character that must be escaped');
  const fields = new Map<string, readonly [name: string, value: string]>();
  const set = (name: string, value: string): unknown => fields.set(name.toLowerCase(), [name, value]);
  set('Host', `${host.includes(':') ? `[${host}]` : host}${port === usualPort ? '' : `:${port}`}`);
  set('Connection', 'keep-alive');
  for (const [name, value] of Object.entries(headers)) {
    if (!/^[\w!#$%&'*+.^`|~-]+$/.test(name) || /[^\t\x20-\x7e\x80-\xff]/.test(value))
      throw new Error(`the header "${name}" has an invalid character`);
    set(name, value);
  }
  const bodyBytes = Buffer.byteLength(body ?? '');
  if (body !== null || methodsWithBody.includes(method)) set('Content-Length', String(bodyBytes));
  let head = `${method} ${target} HTTP/1.1\r\n`;
  for (const field of fields.values()) head += `${field[0]}: ${field[1]}\r\n`;
  const bytes = Buffer.allocUnsafe(head.length + 2 + bodyBytes);
  const headBytes = bytes.write(`${head}\r\n`, 'latin1');
  if (body !== null) bytes.write(body, headBytes);
  const isLast = /\bclose\b/i.test(fields.get('connection')?.[1] ?? '');
  return { bytes, hostHeader: fields.get('host')?.[1] ?? host, isLast };
}
