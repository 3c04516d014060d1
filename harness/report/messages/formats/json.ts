import { printableText } from '#foundation';
import { depthMax, fieldName, type Reading, unlessMalformed, type Value } from './value.ts';

/** It also matches a string without an end, so that no text takes more than one pass. */
const string = String.raw`"(?:[^"\\]|\\.)*"?`;
const brackets = new RegExp(String.raw`${string}|[[\]{}]`, 'gs');
const scalars = new RegExp(String.raw`${string}|-?\d[\d.eE+-]*`, 'gs');

/** Objects or arrays, one after the other. Null: the bytes are something else. */
export function readJsonMessage(data: Buffer): Reading | null {
  const values = /^[[{]/.test(data.toString('latin1', 0, 1)) ? jsonValues(printableText(data) ?? '', 0) : null;
  return values === null ? null : { values, evidence: data.length > 3 ? 3 : 0 };
}

/** A string of another format. One that contains a JSON object shows its fields. */
export function textValue(text: string, depth: number): Value {
  const [only, other] = (text.startsWith('{"') ? jsonValues(text, depth) : null) ?? [];
  return only !== undefined && other === undefined ? only : JSON.stringify(text);
}

function jsonValues(text: string, depth: number): readonly Value[] | null {
  return unlessMalformed(() => {
    const values: Value[] = [];
    let [open, start] = [0, 0];
    for (const { 0: token, index } of text.matchAll(brackets)) {
      if (token.startsWith('"')) continue;
      open += token === '{' || token === '[' ? 1 : -1;
      if (depth + open > depthMax) return null;
      if (open > 0) continue;
      values.push(exactValue(text.slice(start, index + 1)));
      start = index + 1;
    }
    return values.length > 0 && text.slice(start).trim() === '' ? values : null;
  });
}

/** Strings and numbers get a letter that tells them apart. So large numbers keep their digits, and keys their order. */
function exactValue(text: string): Value {
  JSON.parse(text);
  const marked = text.replaceAll(scalars, (token) => (token.startsWith('"') ? `"s${token.slice(1)}` : `"n${token}"`));
  return valueOf(JSON.parse(marked));
}

function valueOf(parsed: unknown): Value {
  if (typeof parsed === 'string') return parsed.startsWith('n') ? parsed.slice(1) : JSON.stringify(parsed.slice(1));
  if (typeof parsed !== 'object' || parsed === null) return String(parsed);
  const isList = Array.isArray(parsed);
  return {
    isList,
    entries: Object.entries(parsed).map(([key, item]) => [isList ? null : fieldName(key.slice(1)), valueOf(item)]),
  };
}
