import { warnOnce } from '#foundation';
import type { YamlValue } from '#harness/plan';
import { checkPlaceholders } from './check-placeholders.ts';
import { fileText } from './file-text.ts';
import type { YamlSource } from './node-fields.ts';
import { filled, malformedIn, namesFile, type Placeholders, placeholdersIn, unknownText } from './template.ts';

/** The key `files`. */
export type FilesField = Readonly<{
  /** The texts that may have placeholders, also those of `template` files. */
  templates: readonly string[];
  /** Whether the definition has a {file:NAME}. Only then does a local process get the files. */
  areNamed: boolean;
  /** The text of each file, by its name. */
  textsFor(values: Placeholders): Readonly<Record<string, string>>;
}>;

/** `template` is the text of a file, or else the path of one to copy. */
type Entry = Readonly<{ name: string; place: YamlValue; template: string; isCopy: boolean }>;

/** Reads `files`. `known`: the placeholders of a node. @throws UsageError */
export function filesField(source: YamlSource, known: readonly string[]): FilesField {
  const { keys, folder } = source;
  const areNamed = namesFile(keys);
  const entries = Object.keys(keys.files ?? {}).map((name) => entryOf(name, source, areNamed));
  for (const entry of entries) check(entry, known);
  const textOf = ({ place, template, isCopy }: Entry, values: Placeholders): string =>
    isCopy ? fileText(place, folder, filled(template, values)) : filled(template, values, { isFile: true });
  return {
    templates: entries.map(({ template }) => template),
    areNamed,
    textsFor: (values) => Object.fromEntries(entries.map((entry) => [entry.name, textOf(entry, values)])),
  };
}

function entryOf(name: string, { keys, file, folder }: YamlSource, areNamed: boolean): Entry {
  const place = file.at('files', name);
  const content = keys.files?.[name] ?? '';
  if (areNamed && /(^|\/)\.\.(\/|$)|(^|\/)\.?$|[{}|]/.test(name))
    throw place.error(`"${name}" cannot be the name of a file; write one such as node.conf or /etc/store/node.conf.`);
  // Many programs need the newline at the end, which only the text in the YAML file has.
  if (typeof content === 'string') return { name, place, template: place.text ?? content, isCopy: false };
  const { from, template } = content;
  if (from !== undefined && template === undefined)
    return { name, place: place.at('from'), template: from, isCopy: true };
  if (template !== undefined && from === undefined)
    return { name, place, template: fileText(place.at('template'), folder, template), isCopy: false };
  throw place.error('a file needs a text, or either "from" or "template", such as "template: node.conf".');
}

/** Many formats have braces of their own, so an unknown name stays as it is. It may still be a mistake. */
function check({ place, template, isCopy }: Entry, known: readonly string[]): void {
  const reserved = [...known, 'occasion', ...(namesFile(template) ? ['file'] : [])];
  const names = [...placeholdersIn(template, known), ...malformedIn(template, known).map(({ name }) => name)];
  const unknown = isCopy ? [] : names.filter((name) => !reserved.includes(name));
  checkPlaceholders(place, template, known, unknown);
  const [word, ...others] = new Set(unknown.filter((name) => !/^\d/.test(name)));
  const also = others.length === 0 ? '' : ` The file also keeps ${others.map((name) => `{${name}}`).join(', ')}.`;
  if (word !== undefined) warnOnce(place.place, `the file keeps the ${unknownText(word, undefined, known)}${also}`);
}
