/** The values of the options of curl that carry data. Each function throws UsageError. */
import { readFileSync, statSync } from 'node:fs';
import { basename, extname, resolve } from 'node:path';
import { orElse, UsageError } from '#foundation';
import { percentEncoded } from './curl-address.ts';
import type { CurlOption } from './curl-options.ts';

export const boundary: string = 'ballotproof-boundary';
const fileBytesMax = 2 ** 16;
/** A value of `-F`, with or without quotes. */
const formWord = String.raw`(?:"(?:\\.|[^"\\])*"[^;]*|[^;]*)`;
/** A type includes its parameters, such as `; charset=utf-8`. */
const formDetail = String.raw`;\s*(?:type=([\w.+-]+/[^;]+(?:;(?!\s*(?:filename|headers|encoder|type)=)[^;]*)*)|filename=(${formWord}))`;
/** curl knows only these. */
const typeOfExtension: Readonly<Record<string, string>> = {
  '.gif': 'image/gif',
  '.jpg': 'image/jpeg',
  '.jpeg': 'image/jpeg',
  '.png': 'image/png',
  '.svg': 'image/svg+xml',
  '.txt': 'text/plain',
  '.htm': 'text/html',
  '.html': 'text/html',
  '.pdf': 'application/pdf',
  '.xml': 'application/xml',
};

/** The text of `-d`, `--json` or a similar option. */
export function dataOf([option, text]: CurlOption, folder: string): string {
  if (option === 'url-query' && text.startsWith('+')) return text.slice(1);
  if (option === 'data-urlencode' || option === 'url-query') {
    const [, name = '', sign, value = text] = /^([^=]*)(=)(.*)/s.exec(text) ?? /^([^@]*)(@)(.*)/s.exec(text) ?? [];
    const encoded = withBraces(urlEncoded(sign === '@' ? fileText(value, folder) : value)).replaceAll('%20', '+');
    return name === '' ? encoded : `${name}=${encoded}`;
  }
  if (option === 'data-raw' || !text.startsWith('@')) return text;
  const content = fileText(text.slice(1), folder);
  return option === 'data-binary' || option === 'json' ? content : content.replaceAll(/[\r\n]/g, '');
}

/** The part of a multipart body for `-F` or `--form-string`. */
export function formPart([option, text]: CurlOption, folder: string): string {
  const [, name, given = ''] = /^([^="\r\n]+)=(.*)/s.exec(text) ?? [];
  if (name === undefined) throw new UsageError('-F has no name; write it as "-F name=value".');
  const { content, file, type } = option === 'form' ? formValue(given, folder) : { content: given };
  const ofFile = file === undefined ? '' : `; filename="${file.replaceAll(/["\r\n]/g, percentEncoded)}"`;
  const ofType = type === undefined ? '' : `Content-Type: ${type}\r\n`;
  return `--${boundary}\r\nContent-Disposition: form-data; name="${name}"${ofFile}\r\n${ofType}\r\n${content}\r\n`;
}

function formValue(
  given: string,
  folder: string,
): Readonly<{ content: string; file?: string | undefined; type?: string | undefined }> {
  const [, sign = '', word = '', rest = ''] =
    new RegExp(String.raw`^([@<]?)\s*(${formWord})(.*)`, 's').exec(given) ?? [];
  const details = Array.from(rest.matchAll(new RegExp(formDetail, 'gsy')));
  if (details.map(([all]) => all).join('') !== rest || /^\(|^@[^"]*,/.test(sign + word))
    throw new UsageError('-F takes one value, with ";type=" and ";filename="; for any other text, use --form-string.');
  const detail = (at: number): string | undefined => details.findLast((one) => one[at] !== undefined)?.[at]?.trim();
  const value = withoutQuotes(word);
  const named = detail(2);
  const file = named === undefined ? (sign === '@' ? basename(value) : undefined) : withoutQuotes(named);
  const ofName = typeOf(file ?? '') ?? (sign === '' ? undefined : typeOf(value));
  const ofFile = ofName ?? (sign === '' ? undefined : 'application/octet-stream');
  const known = file === undefined ? (ofName === 'text/plain' ? undefined : ofName) : ofFile;
  return { content: sign === '' ? value : fileText(value, folder), file, type: detail(1) ?? known };
}

function withoutQuotes(word: string): string {
  return /^"((?:\\.|[^"\\])*)"/s.exec(word)?.[1]?.replaceAll(/\\(["\\])/g, '$1') ?? word.trim();
}

function typeOf(file: string): string | undefined {
  return typeOfExtension[extname(file).toLowerCase()];
}

export function fileText(name: string, folder: string): string {
  const path = resolve(folder, name);
  const isSmall = (): boolean => statSync(path).isFile() && statSync(path).size <= fileBytesMax;
  const text = orElse(() => (isSmall() ? readFileSync(path, 'utf8') : null), null);
  if (text !== null && !text.includes('\ufffd') && !text.includes('\0')) return text;
  throw new UsageError(`"${name.slice(0, 80)}" is not a text file of at most 64 KiB; write the data into the line.`);
}

export function urlEncoded(text: string): string {
  return text.replaceAll(/[^\w.~-]+/g, percentEncoded);
}

/** Restores the placeholders in an encoded text. */
export function withBraces(encoded: string): string {
  return encoded.replaceAll(/%7B(mark|id)%7D/g, '{$1}');
}
