import { InexactNumber } from '../inexact-number.ts';
import { exactNumber } from './exact-number.ts';
import { MalformedForm } from './form-scanner.ts';

/**
 * Only a text with one of these may have a number that a double does not hold, so nearly all texts take the fast path. One pattern with
 * `{16}` takes seven times as long, because V8 then cannot skip characters.
 */
const manyDigits = new RegExp('[0-9.]'.repeat(16));
const exponent = /\d[eE]/;

/** Numbers that Python writes into JSON, although they are not valid JSON. */
const notJson = /\b(?:NaN|Infinity)\b/;
const stringOrNotJson = /"(?:[^"\\]|\\.)*"|-?\b(?:NaN|Infinity)\b/g;
/** A prefix that does not occur in the strings of a history. */
const mark = '\u0000inexact ';

/** Deeper nesting would overflow the stack of code that walks the value, and JSON.parse ignores memory limits. */
const depthMax = 100;

/**
 * Parses JSON without rounding: whole numbers beyond 2^53 - 1 become bigint, and other numbers that would be rounded
 * `InexactNumber`.
 * @throws SyntaxError when the text is not JSON, MalformedForm when it is nested too deeply
 */
export function parseExactJson(text: string): unknown {
  if (text.length > 2 * depthMax) endOfJson(text, 0);
  if ((text.includes('NaN') || text.includes('Infinity')) && notJson.test(text)) return parseWithNotANumber(text);
  return parseNumbersExactly(text);
}

function parseNumbersExactly(text: string): unknown {
  if (!manyDigits.test(text) && !exponent.test(text)) return JSON.parse(text);
  return JSON.parse(text, (_name, value: unknown, context?: Readonly<{ source?: string }>) => {
    if (typeof value !== 'number' || context?.source === undefined) return value;
    return exactNumber(context.source) ?? new InexactNumber(context.source);
  });
}

function parseWithNotANumber(text: string): unknown {
  const marked = text.replaceAll(stringOrNotJson, (token) =>
    token.startsWith('"') ? token : JSON.stringify(mark + token),
  );
  const withInexact = (value: unknown): unknown => {
    if (typeof value === 'string' && value.startsWith(mark)) return new InexactNumber(value.slice(mark.length));
    if (typeof value !== 'object' || value === null || value instanceof InexactNumber) return value;
    if (Array.isArray(value)) return value.map(withInexact);
    return Object.fromEntries(Object.entries(value).map(([name, field]) => [name, withInexact(field)]));
  };
  return withInexact(parseNumbersExactly(marked));
}

/**
 * The end of the array or object that begins at `start`, found by counting brackets outside strings; -1 if the text
 * ends first.
 * @throws MalformedForm if it is nested too deeply
 */
export function endOfJson(text: string, start: number): number {
  let depth = 0;
  let isInString = false;
  for (let at = start; at < text.length; at += 1) {
    const code = text.charCodeAt(at);
    if (isInString) {
      if (code === backslash) at += 1;
      else if (code === quote) isInString = false;
    } else if (code === quote) isInString = true;
    else if (code === openBrace || code === openBracket) {
      depth += 1;
      if (depth > depthMax) throw new MalformedForm(at, `at most ${depthMax} levels of nesting`, 'one more');
    } else if (code === closeBrace || code === closeBracket) {
      depth -= 1;
      if (depth === 0) return at + 1;
    }
  }
  return -1;
}

const backslash = 0x5c;
const quote = 0x22;
const openBrace = 0x7b;
const closeBrace = 0x7d;
const openBracket = 0x5b;
const closeBracket = 0x5d;
