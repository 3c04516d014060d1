import { unicodeEscape, visibleText } from './visible-text.ts';

/**
 * The text as one word of a command line that is pasted into a POSIX shell. Characters that a terminal does not show are
 * written as escapes, which bash and zsh read.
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

/** The text as one word of a script that `sh` runs. Unlike bash, it reads no escapes, so line breaks stay as they are. */
export function scriptQuoted(text: string): string {
  return `'${text.replaceAll("'", String.raw`'\''`)}'`;
}
