/** JSON that keeps numbers of 64 bits, such as identifiers and nanoseconds. In between, they are strings with a mark. */
import { canonicalJson } from '#checker';
import { jsonOrNull } from '#foundation';

const mark = String.raw`\u0000#`;

/** Null: the text is not JSON. */
export function parseExactly(text: string): unknown {
  if (!/\d{16}/.test(text)) return jsonOrNull(text);
  const marked = (token: string): string =>
    /^-?\d+$/.test(token) && !Number.isSafeInteger(Number(token)) ? `"${mark}${token}"` : token;
  return jsonOrNull(text.replaceAll(/"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g, marked));
}

export function printExactly(value: unknown): string {
  return withoutMarks(JSON.stringify(value ?? null));
}

/** Equal values have equal texts, whatever the order of their fields. */
export function canonicalText(value: unknown): string {
  return withoutMarks(canonicalJson(value ?? null));
}

function withoutMarks(text: string): string {
  return text.replaceAll(/"\\u0000#(-?\d+)"/g, '$1');
}
