import { unescape } from 'node:querystring';
import { type PastedRequest, pathOf } from './curl-line.ts';

/** A value in a request. Only its span is ever replaced, so all other bytes stay as the user has pasted them. */
export type Field = Readonly<{
  /** `:target`, `:body`, `:login`, or the name of a header. */
  part: string;
  from: number;
  /** As it is written. */
  text: string;
  /** Empty for a plain body and for a segment of the path. */
  name: string;
  kind: 'text' | 'encoded' | 'number' | 'segment';
}>;

/** The values in the body and the query of a request, and then the segments of its path. */
export function requestFields({ target, body, headers, without }: PastedRequest): readonly Field[] {
  const path = pathOf(target);
  return [
    ...(body === null
      ? []
      : bodyFields(body, headers['content-type'] ?? (without?.includes('content-type') ? '' : 'urlencoded'))),
    ...matched(target, /[?&](?<name>[^=&]{1,500})=(?<text>[^&]*)/dg, ':target', 'encoded'),
    ...matched(path, /\/(?<text>[^/]+)/dg, ':target', 'segment'),
  ];
}

/** The fields that the groups `name` and `text` of a pattern find. */
export function matched(whole: string, pattern: RegExp, part: string, kind: Field['kind'] = 'text'): readonly Field[] {
  return Array.from(whole.matchAll(pattern), ({ groups: { name = '', text = '' } = {}, indices }) => ({
    part,
    from: indices?.groups?.['text']?.[0] ?? 0,
    text,
    name: unescape(name),
    kind,
  }));
}

/** The texts of a request, by the `part` of a field. */
export function partsOf({ target, body, login, headers }: PastedRequest): Readonly<Record<string, string>> {
  return {
    ...headers,
    ':target': target,
    ...(body !== null && { ':body': body }),
    ...(login !== null && { ':login': login }),
  };
}

/** A request with other texts in some fields, which must not overlap. */
export function withFields(
  request: PastedRequest,
  fields: readonly Field[],
  textOf: (field: Field) => string,
): PastedRequest {
  const parts = { ...partsOf(request) };
  const ends = new Map<string, number>();
  const wholes = partsOf(request);
  for (const field of fields.toSorted((one, other) => other.from - one.from)) {
    const [whole = '', end] = [wholes[field.part], ends.get(field.part)];
    const after = whole.slice(field.from + field.text.length, end) + (end === undefined ? '' : parts[field.part]);
    parts[field.part] = textOf(field) + after;
    ends.set(field.part, field.from);
  }
  for (const [part, end] of ends) parts[part] = `${wholes[part]?.slice(0, end) ?? ''}${parts[part]}`;
  const { ':target': target = '', ':body': body = null, ':login': login = null, ...headers } = parts;
  return { ...request, target, body, login, headers };
}

/** The places of a literal text in a request. */
export function occurrences(request: PastedRequest, text: string): readonly Field[] {
  return Object.entries(partsOf(request)).flatMap(([part, whole]) => {
    const fields: Field[] = [];
    for (let from = text === '' ? -1 : whole.indexOf(text); from >= 0; from = whole.indexOf(text, from + text.length))
      fields.push({ part, from, text, name: '', kind: 'text' });
    return fields;
  });
}

/** Many lines send JSON without saying so, so the body decides before its type does. */
function bodyFields(body: string, type: string): readonly Field[] {
  if (type.startsWith('multipart/'))
    return [
      ...matched(body, /; name="(?<name>[^"]*)"[^]*?\r\n\r\n(?<text>[^]*?)\r\n--/dg, ':body'),
      ...matched(body, /; (?<name>filename)="(?<text>[^"]+)"/dg, ':body'),
    ];
  if (/^\s*(?:\{\s*["}]|[["])/.test(body)) return jsonFields(body);
  if (/^\s*</.test(body)) return matched(body, /<(?<name>[\w:-]{1,100})[^<>]*>(?<text>[^<]+)<\/\1/dg, ':body');
  if (type.includes('urlencoded') && /^[^\s=&]+=/.test(body))
    return matched(body, /(?<![^=&])(?<name>[^=&]+)=(?<text>[^&]*)/dg, ':body', 'encoded');
  return matched(body, /^(?<text>[^]+)/dg, ':body');
}

function jsonFields(body: string): readonly Field[] {
  const fields: Field[] = [];
  let name = '';
  for (const { 0: all, 1: text, 2: colon, index } of body.matchAll(/"((?:\\.|[^"\\])*)"?(\s*:)?|-?\d[\d.eE+-]*/g)) {
    if (text === undefined) fields.push({ part: ':body', from: index, text: all, name, kind: 'number' });
    else if (colon !== undefined) name = text;
    else if (name === 'query' && /^(?:\s|\\n)*(?:mutation\b|query\b|\{)/.test(text)) {
      // The values of GraphQL are inside its query.
      const inner = matched(text, /\b(?<name>\w+)\s*:\s*\\"(?<text>[^"\\]*)\\"/dg, ':body');
      for (const field of inner) fields.push({ ...field, from: field.from + index + 1 });
    } else fields.push({ part: ':body', from: index + 1, text, name, kind: 'text' });
  }
  return fields;
}
