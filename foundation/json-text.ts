import { parse } from 'lossless-json';

/**
 * Parses JSON written by a person. It refuses a key with two different values, of which `JSON.parse` would silently use the last.
 * @throws SyntaxError with the line, or RangeError if the JSON is nested too deeply
 */
export function parseJsonText(text: string): unknown {
  // An argument such as "$(cat FILE)" still has the byte order mark of its file.
  const json = text.replace(/^\uFEFF/, '');
  try {
    return parse(json, null, { parseNumber: Number });
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    const inLine = (_: string, offset: string): string => `in line ${json.slice(0, Number(offset)).split('\n').length}`;
    throw new SyntaxError(error.message.replace(/at position (\d+)$/, inLine));
  }
}
