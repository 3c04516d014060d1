import { basename } from 'node:path';
import { UsageError } from '#foundation';
import { curlAddress, percentEncoded } from './curl-address.ts';
import { boundary, dataOf, fileText, formPart, urlEncoded, withBraces } from './curl-data.ts';
import { curlHeaders } from './curl-headers.ts';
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
  /** The usual headers that the request does not have, such as `accept`. */
  without?: readonly string[];
  /** `user:password`. */
  login: string | null;
  body: string | null;
}>;

/** `folder`: where the files of `@FILE` are. */
export type LineContext = Readonly<{ variables: Variables; folder: string }>;

/** Reads a curl command, as manuals and browsers write it. @throws UsageError with the rest of a sentence */
export function curlLine(line: string, { variables, folder }: LineContext): PastedRequest {
  const [program = '', ...words] = lineWords(line, variables);
  if (!/(?:^|\/)curl(?:\.exe)?$/.test(program))
    throw new UsageError('the line has to begin with "curl", as in "curl localhost:8080/notes -d text=hello".');
  const options = curlOptions(words);
  const all = (wanted: RegExp): readonly CurlOption[] => options.filter(([name]) => wanted.test(name));
  const last = (wanted: string): string | undefined => options.findLast(([name]) => name === wanted)?.[1];
  const url = curlAddress(options);
  const [isGet, upload] = [last('get') !== undefined, last('upload-file')];
  const data = all(/^data|^json$/).map(
    (option, at) => (at === 0 || option[0] === 'json' ? '' : '&') + dataOf(option, folder),
  );
  const parts = all(/^form/).map((option) => formPart(option, folder));
  const bodies = [
    ...(data.length === 0 || isGet ? [] : [data.join('')]),
    ...(parts.length === 0 ? [] : [`${parts.join('')}--${boundary}--\r\n`]),
    ...(upload === undefined ? [] : [fileText(upload, folder)]),
  ];
  if (bodies.length > 1) throw new UsageError('-d, -F and -T cannot be combined; keep one of them.');
  const [body = null] = bodies;
  if (body !== null && last('range') !== undefined)
    throw new UsageError('-r works only without data; write the header with -H.');
  const method = last('request') ?? (upload === undefined ? (body === null ? 'GET' : 'POST') : 'PUT');
  if (!/^[A-Z]+$/.test(method)) throw new UsageError('-X needs a method in capitals, such as POST.');
  // With -G, the data replaces each --url-query.
  const added = isGet && data.length > 0 ? [data.join('')] : all(/^url-query$/).map((one) => dataOf(one, folder));
  const query = added
    .filter((part) => part !== '')
    .reduce((all, part) => all + (all === '' || all.endsWith('&') ? '' : '&') + part, url.query.slice(1));
  const path = upload !== undefined && url.path.endsWith('/') ? url.path + urlEncoded(basename(upload)) : url.path;
  const target = withBraces(path + (query === '' ? url.query : `?${query}`));
  const headers = new Map([
    ...(last('json') === undefined
      ? []
      : ['content-type', 'accept'].map((name) => [name, 'application/json'] as const)),
    ...(upload === undefined ? [] : [['content-type', null] as const]),
    ...curlHeaders(options, folder),
  ]);
  if (parts.length > 0) headers.set('content-type', formType(headers.get('content-type')));
  const login = last('user') ?? url.login;
  if (login?.includes(':') === false) throw new UsageError('-u has no password; write it as "-u USER:PASSWORD".');
  return {
    method,
    origin: url.origin,
    target: target.replaceAll(/[^!"$-~\u0080-\uffff]/g, percentEncoded),
    headers: Object.fromEntries([...headers].flatMap(([name, value]) => (value === null ? [] : [[name, value]]))),
    without: [...headers.keys()].filter((name) => headers.get(name) === null),
    login,
    body,
  };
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

function formType(given: string | null = 'multipart/form-data'): string {
  if (given?.startsWith('multipart/form-data')) return `${given}; boundary=${boundary}`;
  throw new UsageError('-F sends multipart/form-data; leave out the header Content-Type.');
}
