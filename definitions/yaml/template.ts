import { suggestion } from '#foundation';
import { keyNumber } from './key-number.ts';

/** The value of a placeholder. `form` is the text after its colon, as in `{peers:http://@:80}`. */
export type PlaceholderValue = string | ((form: string | null) => string);

/**
 * `{name}`, `{name:form}`, `{name|base64}` and `{key|number}`. `${name}` belongs to the shell, and JSON has quotes after its braces. One
 * backslash before it makes it plain text.
 */
const placeholder =
  /(?<escape>(?<!\\)\\)?(?<!\$)\{(?<name>\w+)(?::(?<form>[^{}|]*))?(?<number>\|number)?(?<base64>\|base64)?\}/g;

/**
 * Replaces the placeholders in `template`. `encode` escapes a value for its context, for example a URL. A value under `name|base64` is
 * used instead of encoding the one under `name`.
 */
export function filled(
  template: string,
  values: Readonly<Record<string, PlaceholderValue>>,
  encode: (value: string) => string = (value) => value,
): string {
  return template.replaceAll(placeholder, (text, ...rest: readonly unknown[]) => {
    const { escape, name = '', form, number, base64 } = rest.at(-1) as Readonly<Record<string, string | undefined>>;
    if (escape !== undefined) return text.slice(1);
    const encoded = values[`${name}|base64`];
    if (base64 !== undefined && typeof encoded === 'string') return encode(encoded);
    const value = values[`${name}:${form}`] ?? (Object.hasOwn(values, name) ? values[name] : undefined);
    if (value === undefined) return text;
    const given = typeof value === 'string' ? value : value(form ?? null);
    const plain = number === undefined ? given : String(keyNumber(given));
    return encode(base64 === undefined ? plain : Buffer.from(plain).toString('base64'));
  });
}

/** The names of the placeholders in `template`. */
export function placeholdersIn(template: string): readonly string[] {
  return partsIn(template).map(({ name = '' }) => name);
}

/** All texts in a value of a definition. */
export function textsIn(value: unknown): readonly string[] {
  if (typeof value === 'string') return [value];
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(textsIn) : [];
}

/** Whether a text in `value` has the path of one of the `files`. */
export function namesFile(value: unknown): boolean {
  return textsIn(value)
    .flatMap(partsIn)
    .some(({ name, form }) => name === 'file' && form !== undefined);
}

function partsIn(template: string): readonly Readonly<Record<string, string | undefined>>[] {
  return Array.from(template.matchAll(placeholder), ({ groups = {} }) => groups).filter(
    ({ escape }) => escape === undefined,
  );
}

/** The error in the placeholders of `template`; null if there is none. The names in `plain` are no placeholders. */
export function placeholderObjection(
  template: string,
  known: readonly string[],
  plain: readonly string[] = [],
): string | null {
  for (const { name = '', form, number } of partsIn(template)) {
    if (plain.includes(name)) continue;
    if (!known.includes(name) && !known.includes(`${name}:${form}`)) return unknownText(name, form, known);
    if (number !== undefined && name !== 'key') return `only {key} takes "|number"; write {${name}}.`;
    if (form === undefined || known.includes(`${name}:${form}`)) continue;
    const ports = known.filter((other) => other.startsWith('port:')).map((other) => other.slice('port:'.length));
    const isList = name === 'nodes' || name === 'peers';
    const [port = ''] = form.split(':');
    const namesPort = isList ? !form.includes('@') && !ports.includes(port) : name === 'port' || name === 'address';
    if (namesPort && ports.length > 0)
      return `"ports" has no port "${isList ? port : form}"; ${suggestion(port, ports)}`;
    if (!isList) return `only {nodes} and {peers} take a format; remove ":${form}" from {${name}:${form}}.`;
  }
  return null;
}

/** What to say about a placeholder that is not among `known`. */
export function unknownText(name: string, form: string | undefined, known: readonly string[]): string {
  const given = name === 'file' && form !== undefined ? `file:${form}` : name;
  const advice = suggestion(given, [...new Set(known)]);
  return `unknown placeholder {${given}}; ${advice} For plain text, write \\{${form === undefined ? name : `${name}:${form}`}}.`;
}

/** One text for each name: `form` with `@` replaced. */
export function eachName(names: readonly string[], form: string): string {
  return listed(
    names.map((name) => form.replaceAll('@', name)),
    form,
  );
}

/** Joins texts that were made from `form`. Options are separated by spaces, all else by commas. */
export function listed(texts: readonly string[], form: string): string {
  return texts.join(form.startsWith('-') ? ' ' : ',');
}
