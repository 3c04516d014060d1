import { editDistance, suggestion } from '#foundation';
import { keyNumber } from './key-number.ts';

/** The value of a placeholder. `form` is the text after its colon, as in `{port:raft}`. */
export type PlaceholderValue = string | ((form: string | null) => string) | NodeList;

export type Placeholders = Readonly<Record<string, PlaceholderValue>>;

/** The value of `{nodes}` or a similar list. It makes one text for each node. `fill` replaces the placeholders in a form. */
export type NodeList = Readonly<{
  texts(form: string | null, fill: (form: string, ofNode: Placeholders) => string): readonly string[];
}>;

/** `encode` escapes a value for its context, for example a URL. `isFile`: a list may become several lines. */
type Filling = Readonly<{ encode?: ((value: string) => string) | undefined; isFile?: boolean }>;

/** The groups of `placeholder`. `rest` is all after the name, if that is no plain form: it has more braces, or an unknown filter. */
type Part = Readonly<Partial<Record<'escape' | 'name' | 'form' | 'number' | 'base64' | 'rest', string>>>;

/** Tells whether a placeholder is a list of nodes. */
type ListTest = (name: string) => boolean;

/** Among the known placeholders, this entry says that the one with the name of a role is a list. */
export function asList(role: string): string {
  return `${role}:@`;
}

function listsAmong(known: readonly string[]): ListTest {
  return (name) => name === 'nodes' || name === 'peers' || known.includes(asList(name));
}

/** The placeholders that describe the listed node if they stand in the form of a list. */
const namesOfListed = ['node', 'number', 'index', 'host', 'address', 'port'];

/** Text whose braces are balanced, up to the depth of a small JSON object with placeholders in it. */
const balanced = [1, 2, 3, 4].reduce((inner) => String.raw`(?:[^{}]|\{${inner}\})*`, '[^{}]*');

/**
 * `{name}`, `{name:form}`, `{name|base64}` and `{key|number}`. `${name}` belongs to the shell, and JSON has quotes after its braces. One
 * backslash before it makes it plain text.
 */
const placeholder = new RegExp(
  String.raw`(?<escape>(?<!\\)\\)?(?<!\$)\{(?<name>\w[\w-]*)` +
    String.raw`(?:(?::(?<form>[^{}|]*))?(?<number>\|number)?(?<base64>\|base64)?\}|(?<rest>[:|](?:${balanced}\})?))`,
  'g',
);

/** Replaces the placeholders in `template`. A value under `name|base64` is used instead of encoding the one under `name`. */
export function filled(template: string, values: Placeholders, how: Filling = {}): string {
  let text = '';
  let end = 0;
  for (const found of foundIn(template)) {
    text += template.slice(end, found.start) + filledPart(template, found, values, how);
    end = found.start + found.text.length;
  }
  return text + template.slice(end);
}

function filledPart(template: string, found: Found, values: Placeholders, how: Filling): string {
  const { encode = (value: string): string => value, isFile = false } = how;
  const fill = (form: string, ofNode: Placeholders): string => filled(form, { ...values, ...ofNode });
  const isList: ListTest = (name) => Object.hasOwn(values, name) && typeof values[name] === 'object';
  const { text, start, part, nameWithForm } = found;
  const { escape, name = '', form = null, number, base64, rest } = part;
  const value = values[nameWithForm] ?? (Object.hasOwn(values, name) ? values[name] : undefined);
  if (isPlainText(part, isList)) return `${text.slice(0, 2)}${filled(text.slice(2), values, how)}`;
  if (rest !== undefined) {
    const nested = nestedForm(part, isList);
    if (nested === null || typeof value !== 'object') return `{${name}${filled(rest, values, how)}`;
    const indent = isFile ? indentIfAlone(template, start, start + text.length) : null;
    const texts = value.texts(nested, fill);
    return encode(indent === null ? listed(texts) : texts.join(`\n${indent}`));
  }
  if (escape !== undefined) return text.slice(1);
  const encoded = base64 === undefined ? undefined : values[`${name}|base64`];
  if (typeof encoded === 'string') return encode(encoded);
  if (value === undefined) return text;
  const given =
    typeof value === 'string' ? value : typeof value === 'function' ? value(form) : listed(value.texts(form, fill));
  const plain = number === undefined ? given : String(keyNumber(given));
  return encode(base64 === undefined ? plain : Buffer.from(plain).toString('base64'));
}

/** A match of `placeholder` in a template. */
type Found = Readonly<{ text: string; start: number; part: Part; nameWithForm: string }>;

/** Each operation fills the same few templates. */
const searched = new Map<string, readonly Found[]>();
const searchedMax = 1000;

function foundIn(template: string): readonly Found[] {
  const known = searched.get(template);
  if (known !== undefined) return known;
  const found = Array.from(template.matchAll(placeholder), ({ 0: text, index: start, groups }): Found => {
    const part: Part = { ...groups };
    return { text, start, part, nameWithForm: `${part.name}:${part.form ?? null}` };
  });
  if (searched.size === searchedMax) searched.clear();
  searched.set(template, found);
  return found;
}

/** Only the name of a role may have a hyphen. */
function isPlainText({ name = '' }: Part, isList: ListTest): boolean {
  return name.includes('-') && !isList(name);
}

/**
 * The form of a list that has placeholders in it; null if the part is no such list. A form has to mention the listed node. Otherwise the
 * outer braces belong to the format of a file, as in `{peers:[{peers}]}`.
 */
function nestedForm({ escape, name = '', rest = '' }: Part, isList: ListTest): string | null {
  if (escape !== undefined || !isList(name) || !/^:.*\{.*\}$/s.test(rest)) return null;
  const form = rest.slice(1, -1);
  const inner = placeholdersIn(form);
  if (inner.some(isList)) return null;
  return form.includes('@') || inner.some((each) => namesOfListed.includes(each)) ? form : null;
}

/** The indentation of the text from `start` to `end`, if nothing else is on its lines; otherwise null. */
function indentIfAlone(template: string, start: number, end: number): string | null {
  const before = template.slice(0, start).split('\n').at(-1) ?? '';
  return /^[ \t]*$/.test(before) && /^[ \t\r]*(\n|$)/.test(template.slice(end)) ? before : null;
}

/** Options are separated by spaces, all else by commas. */
function listed(texts: readonly string[]): string {
  return texts.join(texts[0]?.startsWith('-') === true ? ' ' : ',');
}

/** The names of the placeholders in `template`. */
export function placeholdersIn(template: string, known: readonly string[] = []): readonly string[] {
  return partsIn(template, listsAmong(known)).map(({ name = '' }) => name);
}

/** All texts in a value of a definition. */
export function textsIn(value: unknown): readonly string[] {
  if (typeof value === 'string') return [value];
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(textsIn) : [];
}

/** Whether a text in `value` has the path of one of the `files`. */
export function namesFile(value: unknown): boolean {
  return textsIn(value)
    .flatMap((text) => partsIn(text, listsAmong([])))
    .some(({ name, form }) => name === 'file' && form !== undefined);
}

/** The placeholders of `template`, including those in the forms of lists. `{host}` exists only there, so it is left out. */
function partsIn(template: string, isList: ListTest): readonly Part[] {
  return matchesIn(template).flatMap((part) => {
    if (isPlainText(part, isList)) return partsIn(part.rest ?? '', isList);
    if (part.rest === undefined) return part.escape === undefined ? [part] : [];
    const form = nestedForm(part, isList);
    if (form === null) return partsIn(part.rest, isList);
    return [{ name: part.name ?? '', rest: part.rest }, ...partsIn(form, isList).filter(({ name }) => name !== 'host')];
  });
}

function matchesIn(template: string): readonly Part[] {
  return foundIn(template).map(({ part }) => part);
}

/** The texts that begin like placeholders, but are none because of what follows their names. */
export function malformedIn(
  template: string,
  known: readonly string[],
): readonly Readonly<{ name: string; text: string }>[] {
  return matchesIn(template).flatMap((part) => {
    const { escape, name = '', rest } = part;
    if (rest === undefined) return [];
    const isMeant =
      escape !== undefined ||
      /^\d|-/.test(name) ||
      (nestedForm(part, listsAmong(known)) !== null && known.includes(name));
    return [...(isMeant ? [] : [{ name, text: `{${name}${rest}` }]), ...malformedIn(rest, known)];
  });
}

/** The error in the placeholders of `template`; null if there is none. The names in `plain` are no placeholders. */
export function placeholderObjection(
  template: string,
  known: readonly string[],
  plain: readonly string[] = [],
): string | null {
  for (const { name = '', form, number, rest } of partsIn(template, listsAmong(known))) {
    if (plain.includes(name) || rest !== undefined) continue;
    if (!known.includes(name) && !known.includes(`${name}:${form}`)) return unknownText(name, form, known);
    if (number !== undefined && name !== 'key') return `only {key} takes "|number"; write {${name}}.`;
    if (form === undefined || known.includes(`${name}:${form}`)) continue;
    const ports = known.filter((other) => other.startsWith('port:')).map((other) => other.slice('port:'.length));
    const isList = listsAmong(known)(name);
    const [port = ''] = form.split(':');
    const namesPort = isList
      ? !/@|^(host|port)$/.test(form) && !ports.includes(port)
      : name === 'port' || name === 'address';
    if (namesPort && ports.length > 0)
      return `"ports" has no port "${isList ? port : form}"; ${suggestion(port, ports)}`;
    if (!isList) return `only {nodes} and {peers} take a format; remove ":${form}" from {${name}:${form}}.`;
  }
  return null;
}

/** What to say about a placeholder that is not among `known`. */
export function unknownText(name: string, form: string | undefined, known: readonly string[]): string {
  const given = name === 'file' && form !== undefined ? `file:${form}` : name;
  const names = [...new Set(known)].filter((one) => !one.endsWith(asList('')));
  // The nearest name of all may have another meaning, as {port} has for {dir}.
  const isTypo = names.some((one) => editDistance(given, one) <= 2 || one.startsWith(given) || given.startsWith(one));
  const advice = isTypo ? suggestion(given, names) : `the known ones are ${names.join(', ')}.`;
  return `unknown placeholder {${given}}; ${advice} For plain text, write \\{${form === undefined ? name : `${name}:${form}`}}.`;
}
