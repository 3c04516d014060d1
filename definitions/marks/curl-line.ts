import { readFileSync, statSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { unescape } from 'node:querystring';
import { orElse, UsageError } from '#foundation';
import { type CurlOption, curlOptions } from './curl-options.ts';
import { lineWords, type Variables } from './line-words.ts';

/** A request as curl would send it. */
export type PastedRequest = Readonly<{
  method: string;
  /** Such as `http://localhost:8080`. */
  origin: string;
  /** Path and query. */
  target: string;
  /** The names are in lower case. */
  headers: Readonly<Record<string, string>>;
  /** `user:password`. */
  login: string | null;
  body: string | null;
}>;

/** `folder`: where the files of `@FILE` are. */
export type LineContext = Readonly<{ variables: Variables; folder: string }>;

/** The client sets these itself, or they would give it an answer that is compressed, partial or cached. */
const droppedHeader =
  /^(?:content-length|transfer-encoding|connection|accept-encoding|expect|te|range|if-modified-since|priority|sec-ch-.*)$/;
const headerOfOption: Readonly<Record<string, string>> = {
  header: '',
  cookie: 'cookie: ',
  'user-agent': 'user-agent: ',
  referer: 'referer: ',
  'oauth2-bearer': 'authorization: Bearer ',
};
const boundary = 'ballotproof-boundary';
const fileBytesMax = 2 ** 16;

/** Reads a curl command, as manuals and browsers write it. @throws UsageError with the rest of a sentence */
export function curlLine(line: string, { variables, folder }: LineContext): PastedRequest {
  const [program = '', ...words] = lineWords(line, variables);
  if (!/(?:^|\/)curl(?:\.exe)?$/.test(program))
    throw new UsageError('the line has to begin with "curl", as in "curl localhost:8080/notes -d text=hello".');
  const options = curlOptions(words);
  const all = (wanted: RegExp): readonly CurlOption[] => options.filter(([name]) => wanted.test(name));
  const last = (wanted: string): string | undefined => options.findLast(([name]) => name === wanted)?.[1];
  const url = urlOf(all(/^url$/));
  const [isGet, isJson, upload] = [last('get') !== undefined, last('json') !== undefined, last('upload-file')];
  const data = all(/^data|^json$/).map((option) => dataOf(option, folder));
  const parts = all(/^form/).map((option) => formPart(option, folder));
  const bodies = [
    ...(data.length === 0 || isGet ? [] : [data.join(isJson ? '' : '&')]),
    ...(parts.length === 0 ? [] : [`${parts.join('')}--${boundary}--\r\n`]),
    ...(upload === undefined ? [] : [fileText(upload, folder)]),
  ];
  if (bodies.length > 1) throw new UsageError('-d, -F and -T cannot be combined; keep one of them.');
  const [body = null] = bodies;
  const method = last('request')?.toUpperCase() ?? (upload === undefined ? (body === null ? 'GET' : 'POST') : 'PUT');
  if (!/^[A-Z]+$/.test(method)) throw new UsageError('-X needs a method, such as POST.');
  const query = [url.search.slice(1), ...(isGet ? data : []), ...all(/^url-query$/).map((one) => dataOf(one, folder))];
  url.search = query.filter((part) => part !== '').join('&');
  if (upload !== undefined && url.pathname.endsWith('/')) url.pathname += basename(upload);
  const headers = {
    ...(isJson && { 'content-type': 'application/json', accept: 'application/json' }),
    ...(upload !== undefined && { 'content-type': 'application/octet-stream' }),
    ...headersOf(options),
    ...(parts.length > 0 && { 'content-type': `multipart/form-data; boundary=${boundary}` }),
  };
  const login =
    last('user') ?? (url.username + url.password === '' ? null : unescape(`${url.username}:${url.password}`));
  if (login?.includes(':') === false) throw new UsageError('-u has no password; write it as "-u USER:PASSWORD".');
  return { method, origin: url.origin, target: withBraces(url.pathname + url.search), headers, login, body };
}

/** The host and the port that a request names. */
export function addressOf({ origin }: Pick<PastedRequest, 'origin'>): Readonly<{ host: string; port: number }> {
  const { hostname, port, protocol } = new URL(origin);
  return {
    host: hostname.endsWith('.localhost') ? 'localhost' : hostname,
    port: Number(port || (protocol === 'https:' ? 443 : 80)),
  };
}

export function pathOf(target: string): string {
  return target.replace(/\?.*/s, '');
}

function urlOf(given: readonly CurlOption[]): URL {
  const [text, ...others] = given.map(([, value]) => value);
  if (text === undefined) throw new UsageError('the line has no address; add one, such as localhost:8080/notes.');
  if (others.length > 0)
    throw new UsageError('the line has several addresses; keep one, and put quotes around each value with spaces.');
  const whole = /^\w+:\/\//.test(text) ? text : `http://${text}`;
  if (/^https?:\/\/[^/]/i.test(whole) && URL.canParse(whole)) return new URL(whole);
  throw new UsageError('the address is not one of HTTP; write it like http://localhost:8080/notes.');
}

function headersOf(options: readonly CurlOption[]): PastedRequest['headers'] {
  const headers = new Map<string, string>();
  for (const [option, text] of options.filter(([name]) => name in headerOfOption)) {
    if (option === 'cookie' && !text.includes('='))
      throw new UsageError('-b names a file; write the cookies themselves, as in "-b session=VALUE".');
    const [, given, rest = ''] =
      /^([\w!#$%&'*+.^`|~-]+)(?::([\t -~\u0080-\uffff]*)|;)$/.exec(headerOfOption[option] + text) ?? [];
    if (given === undefined) throw new UsageError('a header is not valid; write it as -H "Name: value".');
    const [name, value] = [given.toLowerCase(), rest.trim()];
    if (value === '' || droppedHeader.test(name) || (name === 'if-none-match' && value !== '*')) continue;
    const earlier = headers.get(name) ?? value;
    headers.set(name, earlier === value ? value : `${earlier}${name === 'cookie' ? ';' : ','} ${value}`);
  }
  return Object.fromEntries(headers);
}

function dataOf([option, text]: CurlOption, folder: string): string {
  if (option === 'data-urlencode' || option === 'url-query') {
    const [, name = '', sign, value = text] = /^([^=]*)(=)(.*)/s.exec(text) ?? /^([^@]*)(@)(.*)/s.exec(text) ?? [];
    const encoded = withBraces(encodeURIComponent(sign === '@' ? fileText(value, folder) : value));
    return name === '' ? encoded : `${name}=${encoded}`;
  }
  if (option === 'data-raw' || !text.startsWith('@')) return text;
  const content = fileText(text.slice(1), folder);
  return option === 'data-binary' || option === 'json' ? content : content.replaceAll(/[\r\n]/g, '');
}

function formPart([option, text]: CurlOption, folder: string): string {
  const [, name, given = ''] = /^([^="\r\n]+)=(.*)/s.exec(text) ?? [];
  if (name === undefined) throw new UsageError('-F has no name; write it as "-F name=value".');
  const [, sign = '', quoted, plain = given, details = ''] =
    (option === 'form' && /^([@<]?)(?:"(.*?)"|(.*?))((?:;\s*(?:type|filename)=[^;]*)*)$/s.exec(given)) || [];
  const value = quoted?.replaceAll(/\\(["\\])/g, '$1') ?? plain;
  const file = /filename="?([^;"]*)/.exec(details)?.[1] ?? (sign === '@' ? basename(value) : undefined);
  const type = /type=([^;]*)/.exec(details)?.[1] ?? (sign === '@' ? 'text/plain' : undefined);
  return [
    `--${boundary}`,
    `Content-Disposition: form-data; name="${name}"${file === undefined ? '' : `; filename="${file}"`}`,
    ...(type === undefined ? [] : [`Content-Type: ${type}`]),
    '',
    sign === '' ? value : fileText(value, folder),
    '',
  ].join('\r\n');
}

function fileText(name: string, folder: string): string {
  const path = resolve(folder, name);
  const isSmall = (): boolean => statSync(path).isFile() && statSync(path).size <= fileBytesMax;
  const text = orElse(() => (isSmall() ? readFileSync(path, 'utf8') : null), null);
  if (text !== null && !text.includes('\ufffd') && !text.includes('\0')) return text;
  throw new UsageError(`"${name}" is not a text file of at most 64 KiB; write the data into the line.`);
}

function withBraces(encoded: string): string {
  return encoded.replaceAll(/%7B(mark|id)%7D/g, '{$1}');
}
