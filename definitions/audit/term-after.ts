import { stripVTControlCharacters } from 'node:util';
import { exactCount, type SeenLeader } from '#checker';

/** A number after the signs that loggers put between a name and its value. Of `7.2` or `7:2`, nobody knows which part is the term. */
const numberAhead = /^[\s=:#"'\\]*(0x[\da-f]+|\d+)(?!\w|[.:/-]\d)/i;

/** The term after `text` in a line of a log; null: the line does not have the text. */
export function termAfter(text: string, line: string): Pick<SeenLeader, 'term'> | null {
  const rest = line.split(text)[1] ?? stripVTControlCharacters(line).split(text)[1];
  if (rest === undefined) return null;
  const digits = numberAhead.exec(stripVTControlCharacters(rest))?.[1];
  return { term: digits === undefined ? null : exactCount(BigInt(digits)) };
}
