import { unescape } from 'node:querystring';
import { UsageError } from '#foundation';
import type { CurlOption } from './curl-options.ts';

/** `query` has its question mark, or is empty. `login`: `user:password`. */
export type CurlAddress = Readonly<{ origin: string; path: string; query: string; login: string | null }>;

/** curl fails on other brackets, so they can only mean themselves. `{mark}` and `{id}` are placeholders. */
const glob = /\\([[\]{}])|\{(?!(?:mark|id)\})[^{}]*\}|\[(?:\d+-\d+|[a-z]-[a-z])(?::\d+)?\]/gi;

/** The address of a line. `URL` reads only its origin, because it encodes characters that curl sends as they are. @throws UsageError */
export function curlAddress(options: readonly CurlOption[]): CurlAddress {
  const has = (wanted: string): boolean => options.some(([name]) => name === wanted);
  const [given, ...others] = options.flatMap(([name, value]) => (name === 'url' ? value : []));
  if (given === undefined) throw new UsageError('the line has no address; add one, such as localhost:8080/notes.');
  if (others.length > 0)
    throw new UsageError('the line has several addresses; keep one, and put quotes around each value with spaces.');
  const text = has('globoff') ? given : given.replaceAll(glob, withoutBackslash);
  const [, scheme = 'http://', host = '', path = '', query = ''] =
    /^(\w+:\/\/)?([^/?#]*)([^?#]*)([^#]*)/.exec(text) ?? [];
  if (!/^https?:/i.test(scheme) || host.includes('\\') || !URL.canParse(scheme + host))
    throw new UsageError('the address is not one of HTTP; write it like http://localhost:8080/notes.');
  const { origin, username, password } = new URL(scheme + host);
  // curl reads the address a second time when it adds to it.
  const keepsDots = has('path-as-is') && !['url-query', 'get', 'upload-file'].some(has);
  return {
    origin,
    path: (keepsDots ? path : withoutDots(path)).replaceAll(/[^!-~]+/g, percentEncoded) || '/',
    query,
    login: username + password === '' ? null : unescape(`${username}:${password}`),
  };
}

/** Encodes each byte of the text. */
export function percentEncoded(text: string): string {
  return Buffer.from(text).toString('hex').toUpperCase().replaceAll(/../g, '%$&');
}

function withoutBackslash(_: string, sign: string | undefined): string {
  if (sign !== undefined) return sign;
  throw new UsageError('curl expands "{…}" and "[1-9]" in an address; add -g to send them as they are.');
}

function withoutDots(path: string): string {
  const kept: string[] = [];
  for (const segment of path
    .replace(/\/\.\.?$/, '$&/')
    .split('/')
    .slice(1)) {
    if (segment === '..') kept.pop();
    else if (segment !== '.') kept.push(segment);
  }
  return `/${kept.join('/')}`;
}
