/** The entries of `alarms` and `allowedAlarms`: texts, or regular expressions between slashes. */

import { stripVTControlCharacters } from 'node:util';

/** Whether a line has the text, or matches the regular expression, with or without its colours. A text that only looks like one is found too. */
export function logPattern(entry: string): (line: string) => boolean {
  const expression = logPatternObjection(entry) === null ? expressionOf(entry) : null;
  const matches = (line: string): boolean => line.includes(entry) || expression?.test(line) === true;
  return (line) => matches(line) || (line.includes('\u001b') && matches(stripVTControlCharacters(line)));
}

/** The entry as a plan stores it. The group keeps `/word/` from being read as a path. */
export function logPatternText(entry: string | RegExp): string {
  return entry instanceof RegExp ? `/(?:${entry.source})/${entry.flags.replaceAll(/[dgy]/g, '')}` : String(entry);
}

/** Why an entry cannot be used as it is meant; null: it can. */
export function logPatternObjection(entry: string): string | null {
  try {
    const expression = expressionOf(entry);
    const matchesAll = entry === '' || (expression?.test('') === true && expression.test('x'));
    return matchesAll ? 'which matches every line; name words that the line must have.' : null;
  } catch (error) {
    const reason = (error as SyntaxError).message.split(': ').at(-1);
    return `which is no regular expression (${reason}); correct it, or put \\ before each special character.`;
  }
}

/** One word is a pattern, unless it is a usual folder or no plain word. */
const folderName = /^(?:bin|data|dev|etc|home|lib|mnt|opt|proc|root|run|srv|sys|tmp|usr|var|\w*[.+-][\w.+-]*)$/;

/** Null: a text. So is a path, such as `/data/` or `/var/lib/my db/`. @throws SyntaxError */
function expressionOf(entry: string): RegExp | null {
  const [, source, flags = ''] = /^\/(.+)\/([imsuv]*)$/s.exec(entry) ?? [];
  if (source === undefined) return null;
  const hasOperator = /[\\^$*?()[\]{}|]|\.\+/.test(source);
  const isPath = source.includes('/') || (flags !== 'i' && folderName.test(source));
  return hasOperator || !isPath ? new RegExp(source, flags) : null;
}
