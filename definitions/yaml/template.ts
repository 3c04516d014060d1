import { suggestion } from '#foundation';
import { keyNumber } from './key-number.ts';

/** The value of a placeholder. `form` is the text after its colon, as in `{peers:http://@:80}`. */
export type PlaceholderValue = string | ((form: string | null) => string);

/** `{name}`, `{name:form}`, `{name|base64}` and `{key|number}`. `${name}` belongs to the shell, and JSON has quotes after its braces. */
const placeholder = /(?<!\$)\{(?<name>\w+)(?::(?<form>[^{}|]*))?(?<number>\|number)?(?<base64>\|base64)?\}/g;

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
    const { name = '', form, number, base64 } = rest.at(-1) as Readonly<Record<string, string | undefined>>;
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
  return Array.from(template.matchAll(placeholder), ({ groups }) => groups?.['name'] ?? '');
}

/** The error in the placeholders of `template`; null if there is none. */
export function placeholderObjection(template: string, known: readonly string[]): string | null {
  for (const { groups } of template.matchAll(placeholder)) {
    const name = groups?.['name'] ?? '';
    if (!known.includes(name) && !known.includes(`${name}:${groups?.['form']}`))
      return `unknown placeholder {${name}}; ${suggestion(name, known)}`;
    if (groups?.['number'] !== undefined && name !== 'key') return `only {key} takes "|number"; write {${name}}.`;
    const form = groups?.['form'];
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
