import { unescape } from 'node:querystring';
import { isCredential, isRequestId } from './credentials.ts';
import type { PastedRequest } from './curl-line.ts';
import { type Field, matched, occurrences, requestFields, withFields } from './request-fields.ts';

/** The fields that get another value in each write, besides `{mark}`. */
export type Marking = readonly Field[];

const markingsMax = 12;
const ofText = /title|text|content|body|message|name|note|description|comment|subject|value|^$/i;
const ofUnique = /mail|slug|url|name|title|login|handle|sku|code|key|path|^_?(?:uu|gu|u)?id$/i;
const ofChoice =
  /(?:type|kind|status|state|visibility|role|priority|format|lang|language|method|action|currency|.id)$/i;
const uuid = /^[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$/i;
/** Numbers, dates, colours and switches have no room for a mark. */
const noText = /^(?:[\d\s:.,+TZ/-]*|#[\da-f]+|true|false|null|on|off)$/i;
/** A list may show only the beginning of a longer text. */
const shortTextMax = 20;

/** The ways to mark a write, the likeliest first. Names only decide the order, and the proof shows which way works. */
export function markings(write: PastedRequest): readonly Marking[] {
  const fields = requestFields(write).filter((field) => !isCredential(field) && !field.text.includes('{mark}'));
  const values = fields.filter(({ kind }) => kind !== 'segment');
  const texts = values.filter(takesMark).toSorted((one, other) => rank(other) - rank(one));
  const ids = values.filter((field) => /^_?(?:uu|gu|u)?id$|^key$/i.test(field.name) && isNumbered(field));
  const best = texts.slice(0, 1);
  const free = texts.filter((field) => rank(field) >= 0);
  const usual = [...best, ...free.filter((field) => ofUnique.test(field.name) || isAddress(field)), ...ids];
  const inPath = fields
    .filter(({ kind }) => kind === 'segment')
    .slice(-1)
    .map((last) => [...usual, last]);
  const isChosen = occurrences(write, '{mark}').length > 0;
  const all = [
    ...(isChosen ? [[]] : write.method === 'PUT' ? inPath : []),
    usual,
    best,
    [...free, ...ids],
    ...(isChosen ? [] : inPath),
    [...free, ...values.filter(isNumbered)],
    ...texts.slice(0, markingsMax).flatMap((field) => [[field], [...texts.filter((other) => other !== field), ...ids]]),
  ]
    .map((some: Marking) => new Set(some))
    .map((some) => fields.filter((field) => some.has(field)));
  const possible = all.filter((marking) => isChosen || marking.some(takesMark));
  return [...new Map(possible.map((marking) => [JSON.stringify(marking), marking])).values()].slice(0, markingsMax);
}

/** A mark has only small letters and digits, so it is valid in most values, and no encoding changes it. */
export function markText(serial: number): string {
  return `zq${String(serial).padStart(5, '0')}x`;
}

/** The serial numbers of the marks in a text, in their order and with repeats. */
export function marksIn(text: string): readonly number[] {
  return Array.from(text.matchAll(/zq(\d{5,})x/gi), ([, digits]) => Number(digits));
}

/** The request with the mark of this serial number. */
export function marked(request: PastedRequest, marking: Marking, serial: number): PastedRequest {
  const requestIds = Object.entries(request.headers).flatMap(([name, value]) =>
    isRequestId(name) ? matched(value, /^"?(?<text>[^"]+)/dg, name) : [],
  );
  const changed = withFields(request, [...marking, ...requestIds], (field) => {
    const text = markedValue(field, serial);
    return field.kind === 'encoded' ? encodeURIComponent(text) : text;
  });
  return withFields(changed, occurrences(changed, '{mark}'), () => markText(serial));
}

export function valueOf({ text, kind }: Field): string {
  return kind === 'encoded' ? unescape(text.replaceAll('+', ' ')) : text;
}

/** The value keeps its form: a number, a UUID, an e-mail address, a URL, a file name, a word or a sentence. */
export function markedValue(field: Field, serial: number): string {
  const [value, mark] = [valueOf(field), markText(serial)];
  if (uuid.test(value)) return value.slice(0, -8) + String(serial).padStart(8, '0');
  if (isNumbered(field)) return String(BigInt(value) + BigInt(1000 + serial));
  if (/^https?:\S+$/.test(value)) return value.replace(/#|$/, `${/^[^#]*\?/.test(value) ? '&' : '?'}m=${mark}$&`);
  if (!/\s/.test(value)) return value.replace(/(?<=.)@|\.[a-z]\w{1,3}$|$/, `${mark}$&`);
  return value.length > shortTextMax ? `${mark} ${value}` : `${value} ${mark}`;
}

function takesMark(field: Field): boolean {
  return field.kind !== 'number' && !isNumbered(field) && !noText.test(valueOf(field));
}

function isNumbered({ text }: Field): boolean {
  return /^\d+$/.test(text) || uuid.test(text);
}

function isAddress(field: Field): boolean {
  return /^https?:\S+$|^\S+@\S+$/.test(valueOf(field));
}

/** Below 0, the value seems to be one of a fixed list, or to refer to another object. */
function rank(field: Field): number {
  const value = valueOf(field);
  if (ofChoice.test(field.name) || /^[A-Z_]+$/.test(value) || field.name === 'operationName') return -1;
  return 4 * Number(field.part === ':body') + 2 * Number(ofText.test(field.name)) + Number(/\s/.test(value));
}
