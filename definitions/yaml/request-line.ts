import { type AnswerPart, parseAnswerPart } from './answer-part.ts';

/** An operation as one line, such as `PUT /kv/{key}?prev={from} {to} -> done`. */
export type RequestLine = Readonly<{
  method: string;
  target: string;
  body: string | null;
  /** Null: nothing after `->`. */
  part: AnswerPart | null;
  /** The text after `==`, which the part has to equal; null: there is none. */
  expected: string | null;
  headers: Readonly<Record<string, string>>;
}>;

/** Reads a line of the form `METHOD PATH [BODY] [-> PART [== TEXT]]`. Returns an error message if it is invalid. */
export function parseRequestLine(line: string, headers: RequestLine['headers'] = {}): RequestLine | string {
  const [, before = '', after, , expected = null] =
    /^(.*?)(?:\s+->\s*([^"]*?)(?:\s*==\s*("?)([^"]+)\3)?)?$/s.exec(line) ?? [];
  const [, method, target = '', body = ''] =
    /^(GET|HEAD|PUT|POST|PATCH|DELETE)\s+(\/\S*)(?:\s+(.+))?$/s.exec(before) ?? [];
  if (method === undefined) return `"${line}" has to begin with a method and a path, such as "GET /kv/{key}".`;
  const request = { method, target, body: body === '' ? null : body, expected, headers };
  if (after === undefined) return { ...request, part: null };
  const part = parseAnswerPart(after.trim());
  if (part !== null) return { ...request, part };
  return `"${after}" is not a valid part of a response; write for example "-> node.value" or "-> 0.Value base64".`;
}

/** Whether a text is meant as a request. */
export function isRequestLine(text: string): boolean {
  return /^[A-Z]+\s+\//.test(text);
}

/** The content type of a body: JSON, a form such as `value=5`, or a text. */
export function contentType(body: string): string {
  if (/^\s*[{[]\s*["{[\]}]/.test(body)) return 'application/json';
  return /^[\w.-]+=/.test(body) ? 'application/x-www-form-urlencoded' : 'text/plain';
}
