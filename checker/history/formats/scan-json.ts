import { endOfJson, parseExactJson } from './exact-json.ts';
import { EndOfFile, MalformedForm, type Parsed, TextEnds } from './form-scanner.ts';

const space = /[\s]/;

/** The start of the first token at or after `from`; -1 if there is none. */
export function startOfToken(text: string, from: number): number {
  let at = from;
  while (at < text.length && space.test(text[at] ?? '')) at += 1;
  return at < text.length ? at : -1;
}

/**
 * The JSON object at or after `from`. Its end is found first, by counting brackets outside of strings.
 * @throws TextEnds if the text ends inside the object and more may come, MalformedForm if it is invalid or unsupported
 *   JSON
 */
export function parseJsonObject(text: string, from: number, isComplete: boolean): Parsed<unknown> {
  const start = Math.max(from, startOfToken(text, from));
  if (text[start] !== '{') throw new MalformedForm(start, 'an event object', text.slice(start, start + 20));
  const end = endOfJson(text, start);
  if (end < 0 && !isComplete) throw new TextEnds();
  if (end < 0) throw new EndOfFile(text.length, 'the end of an object');
  const source = text.slice(start, end);
  try {
    return { form: parseExactJson(source), start, end };
  } catch (error) {
    if (error instanceof MalformedForm) throw new MalformedForm(start + error.at, error.expected, error.found);
    throw new MalformedForm(start + positionOf(error, source), 'JSON', source);
  }
}

/** The position in `source` that a SyntaxError from JSON.parse reports; the end of `source` if it reports none. */
export function positionOf(error: unknown, source: string): number {
  const [, position] = (error instanceof Error && /at position (\d+)/.exec(error.message)) || [];
  return position === undefined ? source.length : Number(position);
}
