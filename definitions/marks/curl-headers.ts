import { UsageError } from '#foundation';
import { fileText } from './curl-data.ts';
import type { CurlOption } from './curl-options.ts';

/** The client sets these itself, or they would give it an answer that is compressed or cached. */
const droppedHeader = /^(?:content-length|transfer-encoding|connection|accept-encoding|expect|te|if-modified-since)$/;
/** These cannot be a list. */
const singleHeader = /^(?:host|content-type|authorization)$/;

/** The headers that the options set, by their names in lower case. Null: curl leaves out its own header of this name. @throws UsageError */
export function curlHeaders(options: readonly CurlOption[], folder: string): ReadonlyMap<string, string | null> {
  const all = (wanted: string): readonly string[] => options.flatMap(([name, text]) => (name === wanted ? text : []));
  if (all('cookie').some((text) => !text.includes('=')))
    throw new UsageError('-b names a file; write the cookies themselves, as in "-b session=VALUE".');
  const ofOptions = [
    ...all('user-agent').map((text) => `user-agent: ${text}`),
    ...all('referer').map((text) => `referer: ${text.replace(/;auto.*/, '')}`),
    ...all('oauth2-bearer').map((text) => `authorization: Bearer ${text}`),
    ...all('range').map((text) => `range: bytes=${text.includes('-') ? text : `${text}-`}`),
    ...(all('cookie').length === 0 ? [] : [`cookie: ${all('cookie').join(';')}`]),
  ];
  const lines = all('header').flatMap((text) =>
    text.startsWith('@') ? (fileText(text.slice(1), folder).match(/[^\r\n]+/g) ?? []) : text,
  );
  const given = new Map<string, Set<string | null>>();
  for (const [name, value] of lines.map(headerOf)) {
    if (droppedHeader.test(name) || (name === 'if-none-match' && value !== '*')) continue;
    const values = given.get(name) ?? new Set();
    given.set(name, values.add(value));
    if ((name === 'host' && !value) || (singleHeader.test(name) && values.size > 1))
      throw new UsageError(`the header ${name} needs exactly one value; correct its -H.`);
  }
  const joined = Array.from(given, ([name, values]): [string, string | null] => [
    name,
    values.size === 1 && values.has(null) ? null : [...values].filter(Boolean).join(name === 'cookie' ? '; ' : ', '),
  ]);
  return new Map([...ofOptions.map(headerOf), ...joined]);
}

/** `Name:` removes a header, and `Name;` sends an empty one. */
function headerOf(line: string): readonly [name: string, value: string | null] {
  const [, name, value] = /^([\w!#$%&'*+.^`|~-]+)(?::([\t -~\u0080-\uffff]*)|;)$/.exec(line) ?? [];
  if (name === undefined) throw new UsageError('a header is not valid; write it as -H "Name: value".');
  return [name.toLowerCase(), value === undefined ? '' : value.trim() || null];
}
