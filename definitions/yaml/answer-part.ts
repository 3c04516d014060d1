import { orElse } from '#foundation';

/** The location of a value in a response: a header, the whole body, or a path in the body such as `0.Value`. */
export type AnswerPart = Readonly<{ header: string } | { path: readonly string[]; isBase64: boolean }>;

export type HttpAnswer = Readonly<{
  status: number;
  headers: Readonly<Record<string, string | readonly string[] | undefined>>;
  body: string;
}>;

/** Node 20 does not give a reviver the digits of a number, so they are found in the text. */
const stringOrNumber = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;

export const wholeBody: AnswerPart = { path: [], isBase64: false };

/** Reads `0.Value`, `kvs[0].value | base64`, `.` (the whole body) or `header ETag`; null: it is none of these. */
export function parseAnswerPart(text: string): AnswerPart | null {
  const header = /^header\s+([\w-]+)$/.exec(text)?.[1];
  if (header !== undefined) return { header: header.toLowerCase() };
  const [, path = '', base64] = /^([\w$.[\]-]+)\s*(?:\|?\s*(base64))?$/.exec(text) ?? [];
  if (path === '') return null;
  return { path: path.split(/[.[\]]+/).filter((step) => step !== ''), isBase64: base64 !== undefined };
}

/** The value in this part of an answer; null when there is none. Integer strings become numbers. */
export function valueIn(answer: HttpAnswer, part: AnswerPart): unknown {
  if ('header' in part) return answer.headers[part.header] ?? null;
  const found = part.path.reduce<unknown>(
    (value, step) => (isObject(value) && Object.hasOwn(value, step) ? value[step] : null),
    fromText(answer.body),
  );
  return part.isBase64 && typeof found === 'string'
    ? fromText(Buffer.from(found, 'base64').toString())
    : typeof found === 'string'
      ? fromText(found, found)
      : found;
}

/** The fields of a JSON object in the body that have content; none for any other body. */
export function filledFields({ body }: HttpAnswer): readonly string[] {
  const found = fromText(body);
  if (!isObject(found) || Array.isArray(found)) return [];
  return Object.keys(found).filter((name) => !['null', '""', '[]', '{}'].includes(JSON.stringify(found[name])));
}

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null;
}

/** Parses the text as JSON if possible. Empty text is null. The newline at the end of a body is dropped, but spaces are data. */
function fromText(text: string, otherwise: string = text.replace(/[\r\n]+$/, '')): unknown {
  if (text.trim() === '') return null;
  return orElse(
    (): unknown => JSON.parse(/\d{16}/.test(text) ? text.replaceAll(stringOrNumber, withAllDigits) : text),
    otherwise,
  );
}

/** A whole number that a double would round stays a text, as revisions, terms and hashes of 64 bits have to. */
function withAllDigits(token: string): string {
  return /^-?[1-9]\d*$/.test(token) && !Number.isSafeInteger(Number(token)) ? `"${token}"` : token;
}
