import { unicodeEscape, visibleText } from './visible-text.ts';

/**
 * Quotes the text as one word for pasting into a POSIX shell. Invisible characters are
 * written as escapes, which bash and zsh understand.
 *
 * ```ts
 * console.log(shellQuoted("it's $(here)")); // → 'it'\''s $(here)'
 * ```
 */
export function shellQuoted(text: string): string {
  if (/^[\w@%+=:,./-]+$/.test(text)) return text;
  if (visibleText(text) === text && !/[\n\t]/.test(text)) return scriptQuoted(text);
  const quoted = text.replaceAll(/[\\']/g, String.raw`\$&`).replaceAll(/[\n\t]/g, unicodeEscape);
  return `$'${visibleText(quoted)}'`;
}

/** Quotes the text as one word for an `sh` script. Unlike bash, `sh` has no such escapes, so line breaks are kept. */
export function scriptQuoted(text: string): string {
  return `'${text.replaceAll("'", String.raw`'\''`)}'`;
}
