import { isUtf8 } from 'node:buffer';

/** The bytes as a text. Null: they are not UTF-8, or have control characters other than tabs and line ends. */
export function printableText(data: Buffer): string | null {
  const text = isUtf8(data) ? data.toString() : null;
  return text === null || /[^\P{Cc}\t\n\r]/u.test(text) ? null : text;
}
