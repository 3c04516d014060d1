import { warnOnce } from '#foundation';
import type { YamlValue } from '#harness/plan';
import type { YamlRequest } from '../schema/key-types.ts';
import type { HttpClient } from './http-client.ts';
import { namesIn, type YamlSource } from './node-fields.ts';
import { contentType, type RequestLine } from './request-line.ts';
import { textsIn } from './template.ts';

/** A write that sends the version of its key. `names`: the placeholders for that; `first`: the request for a key without a version. */
export type VersionedWrite = Readonly<{ names: readonly string[]; first: RequestLine }>;

/** `{version}`, or `{version:0}` with the text for a new key. */
const placeholder = /(?<![$\\])\{(version(?::([^{}|]*))?)(?:\|base64)?\}/g;

/** Reads `write` of a register. @throws UsageError */
export function writeField(
  source: YamlSource,
  given: YamlRequest,
  parse: HttpClient['parse'],
): Readonly<{ write: RequestLine; versioned: VersionedWrite | null }> {
  const place = source.file.at('register', 'write');
  const names = versionNames(source, given, place);
  const write = parse(given, place, ['key', 'value', ...names]);
  if (names.length === 0) return { write, versioned: null };
  if (names.includes('version') && namesIn(source.keys).includes('version')) {
    throw place.error(
      '{version} could be the version of the key, or the setting "version". Rename the setting, or write {version:} for the version of the key.',
    );
  }
  const first = firstWrite(write, names);
  if (first !== null) return { write, versioned: { names, first } };
  throw place.error(
    'a new key has no version, and this request cannot leave it out; write what it sends then, as in {version:0}.',
  );
}

/** The same for `cas`. `first` null: it cannot leave out the version. `isStated`: the definition says what it sends for a missing key. */
export type VersionedCas = Readonly<{ names: readonly string[]; first: RequestLine | null; isStated: boolean }>;

/** Null: the request sends no version. */
export function versionedCas(cas: RequestLine, names: readonly string[]): VersionedCas | null {
  if (names.length === 0) return null;
  return { names, first: firstWrite(cas, names), isStated: names.every((name) => /:./.test(name)) };
}

/** The placeholders for the version of the key in a request. @throws UsageError if nothing says where a read has it */
export function versionNames({ keys }: YamlSource, given: YamlRequest, place: YamlValue): readonly string[] {
  const namesOf = (request: unknown): readonly string[] =>
    textsIn(request).flatMap((text) => Array.from(text.matchAll(placeholder), ([, name = '']) => name));
  const names = namesOf(given);
  if (names.length === 0 || keys.register?.version !== undefined) return names;
  const remedy =
    'add "version" to "register", with the part of the response to a read that has it, such as "version: rev".';
  if (!namesIn(keys).includes('version') || names.some((name) => name !== 'version'))
    throw place.error(`{version} is the version of the key; ${remedy}`);
  // A read knows no version of its key, so it shows that the author means the setting.
  if (namesOf(keys.register?.read).length === 0)
    warnOnce(
      place.place,
      `{version} is the setting "version" here. For the version of the key, rename the setting and ${remedy}`,
    );
  return [];
}

/** It has the text after the colon of each placeholder. Without such a text, the parameter, header or field is left out. Null: that is impossible. */
function firstWrite(write: RequestLine, names: readonly string[]): RequestLine | null {
  const marked = (text: string): string =>
    text.replaceAll(placeholder, (whole: string, name: string, first = '') =>
      !names.includes(name) ? whole : first === '' ? '\0' : whole.endsWith('|base64}') ? btoa(first) : first,
    );
  const withoutPairs = (text: string): string =>
    text
      .split('&')
      .filter((pair) => !/^[^=]+=[^=]*\0/.test(pair))
      .join('&');
  const withoutFields = (text: string): string =>
    text.replaceAll(/"[^"]*"\s*:\s*("?)\0\1\s*,\s*|(?:,\s*)?"[^"]*"\s*:\s*("?)\0\2(?=\s*\})/g, '');
  const target = marked(write.target).replace(/\?(.*)/s, (_, query: string) =>
    `?${withoutPairs(query)}`.replace(/^\?$/, ''),
  );
  const isForm = contentType(write.body ?? '').endsWith('urlencoded');
  const body = write.body === null ? null : (isForm ? withoutPairs : withoutFields)(marked(write.body));
  if (`${target}${body}`.includes('\0')) return null;
  const headers = Object.entries(write.headers).map(([name, text]) => [name, marked(text)] as const);
  return { ...write, target, body, headers: Object.fromEntries(headers.filter(([, text]) => !text.includes('\0'))) };
}
