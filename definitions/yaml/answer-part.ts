import type { ErrorKind } from '#checker';
import { orElse } from '#foundation';
import { jsonWithDigits } from './json-with-digits.ts';

/** The location of a value in a response: a header, the whole body, or a path in the body such as `0.Value`. */
export type AnswerPart = Readonly<{ header: string } | { path: readonly string[]; isBase64: boolean }>;

export type HttpAnswer = Readonly<{
  status: number;
  headers: Readonly<Record<string, string | readonly string[] | undefined>>;
  body: string;
  /** The meaning of a redirect that was not followed. */
  errorKind?: ErrorKind;
  /** The key of the request, for which the step `{key}` of a path stands. */
  key?: string | undefined;
}>;

const mayBeJson = /^\s*(?:[-\d"[{]|true|false|null)/;

export const wholeBody: AnswerPart = { path: [], isBase64: false };

/** Reads `0.Value`, `data.{key}`, `kvs[0].value | base64`, `.` (the whole body) or `header ETag`; null: it is none of these. */
export function parseAnswerPart(text: string): AnswerPart | null {
  const header = /^header\s+([\w-]+)$/.exec(text)?.[1];
  if (header !== undefined) return { header: header.toLowerCase() };
  const [, path = '', base64] =
    /^((?:[\w$.[\]-]|(?<![\w$-])\{key\}(?![\w${-]))+)\s*(?:\|?\s*(base64))?$/.exec(text) ?? [];
  if (path === '') return null;
  return { path: path.split(/[.[\]]+/).filter((step) => step !== ''), isBase64: base64 !== undefined };
}

/** The value in this part of an answer; null when there is none. Clients write values as JSON, so a text is parsed: `"5"` is 5. */
export function valueIn(answer: HttpAnswer, part: AnswerPart): unknown {
  const found = foundIn(answer, part);
  if ('header' in part || typeof found !== 'string') return found;
  return part.isBase64 ? fromText(decoded(found)) : fromText(found, found);
}

/** A hash, offset, revision or version in this part of an answer; null when there is none. A text stays that text, also `1e3` and `007`. */
export function literalIn(answer: HttpAnswer, part: AnswerPart): unknown {
  const found = foundIn(answer, part);
  if ('header' in part) return found;
  if (typeof found === 'string') return part.isBase64 ? decoded(found) : found;
  // A body need not be JSON, so it is a number only if it is spelled like that number.
  const text = answer.body.trim();
  return part.path.length === 0 && typeof found === 'number' && String(found) !== text ? text : found;
}

/** This part of an answer, as it is compared with the text after `==`. */
export function textIn(answer: HttpAnswer, part: AnswerPart): string {
  const said = literalIn(answer, part);
  return typeof said === 'string' ? said.trim() : JSON.stringify(said);
}

/** The fields of a JSON object in the body that have content, except one that is named after the key; none for any other body. */
export function filledFields({ body, key }: HttpAnswer): readonly string[] {
  const found = body.includes('{') ? fromText(body) : null;
  if (!isObject(found) || Array.isArray(found)) return [];
  return Object.keys(found).filter(
    (name) => name !== key && !['null', '""', '[]', '{}'].includes(JSON.stringify(found[name])),
  );
}

function foundIn(answer: HttpAnswer, part: AnswerPart): unknown {
  if ('header' in part) return answer.headers[part.header] ?? null;
  return part.path.reduce<unknown>((value, step) => {
    const name = step === '{key}' ? (answer.key ?? step) : step;
    return isObject(value) && Object.hasOwn(value, name) ? value[name] : null;
  }, fromText(answer.body));
}

function decoded(base64: string): string {
  return Buffer.from(base64, 'base64').toString();
}

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null;
}

/** Parses the text as JSON if possible. Empty text is null. The newline at the end of a body is dropped, but spaces are data. */
function fromText(text: string, otherwise?: string): unknown {
  if (text.trim() === '') return null;
  // An exception of the parser is expensive, and many servers answer a write with "OK".
  const parsed = mayBeJson.test(text) ? orElse(() => jsonWithDigits(text), undefined) : undefined;
  return parsed === undefined ? (otherwise ?? text.replace(/[\r\n]+$/, '')) : parsed;
}
