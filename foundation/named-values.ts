/** The values that texts give to names, in the notations of commands, configurations and programs. Pure. */
import { jsonOrNull } from './json-value.ts';

export type Variable = readonly [name: string, value: string];

const name = String.raw`(?<![\w.-])(?<name>-{0,2}[a-z_][\w.-]{0,200})`;
const quoted = String.raw`(?:"(?<double>(?:[^"\\\n]|\\.){1,4096})"|'(?<single>(?:[^'\n]|''){1,4096})')`;
const lineStart = String.raw`^[ \t]*(?:- +|export +)?["']?`;
const lineEnd = String.raw`,?(?:[ \t]+[#;].*)?[ \t\r]*$`;
/** In YAML, the other characters begin a list, a map, an alias, a tag or a block. */
const yamlStart = String.raw`[^\s"'[{*&!|>#]`;

/** As flags, assignments, quoted fields, lines of a configuration and headers have it. */
const inWords = [
  /(?<![\w-])--?(?<name>[a-z][\w.-]{0,200}) +["']?(?<plain>[^\s"'`;&|-][^\s"'`;&|]*)/gi,
  /(?<![\w.])(?<name>[a-z][\w.-]{0,200})=["']?(?<plain>[^\s"'`;&,)]+)/gi,
  /(?<![\w.-])(?<name>[a-z][\w.-]{0,200})["']?: *["'](?<plain>[^\s"']+)["']/gi,
  /^[ \t]*(?<name>[a-z][\w.-]{0,200})[ \t]+(?<plain>[^\s=:]+)(?:[ \t]+[#;].*)?[ \t\r]*$/gim,
  /\b(?<name>X-[\w-]+): *(?<plain>[^\s"',}]+)/gi,
];

/** `name = "value"`, `"name": "value"`, and `"--name", "value"`. */
const inQuotes = patterns(
  String.raw`${name}["']?\]?[ \t]*(?::=?|=>?)[ \t]*${quoted}`,
  String.raw`["']--(?<name>[a-z][\w.-]{0,200})["'],\s*${quoted}`,
);

const inSettings = patterns(
  // INI, TOML, properties and the variables of a shell, where a command may follow.
  String.raw`${lineStart}${name}(?:[ \t]+=[ \t]*|=[ \t]+)(?<plain>[^\s"'[{]\S*(?: [^\s#;]\S*){0,20}?)${lineEnd}`,
  String.raw`${lineStart}${name}=(?<plain>[^\s"']+)${lineEnd}`,
  // YAML, in lines, in braces and as a block.
  String.raw`${lineStart}${name}["']?[ \t]*:[ \t]*(?:&\w+ )?(?<plain>${yamlStart}\S*?(?: [^\s#]\S*?){0,20}?)${lineEnd}`,
  String.raw`[{,][ \t]*["']?${name}["']?: +(?<plain>${yamlStart}[^\s,}]*)(?=[ \t]*[,}])`,
  String.raw`${lineStart}${name}: *[|>]-?\r?\n[ \t]+(?<plain>\S+)\r?$`,
  // A directive or a flag with quotes, and SQL.
  String.raw`(?:${lineStart}|(?<= )(?=--))${name}[ \t]+${quoted}`,
  String.raw`\b(?<name>password|identified(?: with \w+)? by) +${quoted}`,
  // The logins of .netrc.
  String.raw`\blogin[ \t]+\S+\s+(?<name>password)[ \t]+(?<plain>[^\s"]+)`,
  // XML, and pairs of a name and a value in XML and YAML.
  String.raw`<(?:\w+:)?${name}(?: [^<>]{0,200})?>\s*(?:<!\[CDATA\[)?(?<plain>[^\s<][^<\n]{0,4096}?)(?:\]\]>)?\s*</`,
  String.raw`<name>${name}</name>\s*<value>(?<plain>[^<\n]+)<`,
  String.raw`\b(?:name|key)=["']${name}["'](?:\s+value=${quoted}|>(?<plain>[^<\n]+)<)`,
  String.raw`\bname: ["']?${name}["']?,?\s+value: (?:${quoted}|(?<plain>${yamlStart}[^\s,}]*))`,
);

const entities: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'" };

/** The values of one word, as any text may have them. */
export function wordValues(text: string): readonly Variable[] {
  // A text may also compute a value.
  return matchesOf(inWords, text).filter(([, value]) => !/^\$|[{(]/.test(value));
}

/** The values in quotes. In a program, any other value is the name of a variable. */
export function quotedValues(text: string): readonly Variable[] {
  return matchesOf(inQuotes, text).filter(isLiteral);
}

/** The values of a configuration or a shell script, with spaces and signs. One with escapes is listed as it is written, and as it is meant. */
export function settingValues(text: string): readonly Variable[] {
  return matchesOf([...inQuotes, ...inSettings], text).filter(isLiteral);
}

function isLiteral([, value]: Variable): boolean {
  return !/^\$\w+$|\$[{(]|\{(?:[a-z_][a-z_.-]*(?:[A-Z][a-z]+)*\d*(?:[:|][\w:|. -]*)?| [\w:|. -]*|[A-Z_]*|\d)\}|^[\w.]+\(.*\)$|^`|^%\w+%?$|^<.*>$/.test(
    value,
  );
}

function matchesOf(all: readonly RegExp[], text: string): readonly Variable[] {
  return all
    .flatMap((pattern) => [...text.matchAll(pattern)])
    .flatMap(({ 0: whole, groups = {} }) => {
      const { name: given = '', plain, double, single } = groups;
      const written = plain ?? double ?? single ?? '';
      const meant = /<\/?$|\bvalue=/.test(whole)
        ? written.replaceAll(/&(\w+);/g, (entity: string, word: string) => entities[word] ?? entity)
        : (single?.replaceAll("''", "'") ?? (double === undefined ? null : jsonOrNull(`"${double}"`)));
      const key = /^identified/i.test(given) ? 'password' : given.replace(/^-+/, '');
      return Array.from(new Set([typeof meant === 'string' ? meant : written, written]), (one): Variable => [key, one]);
    });
}

function patterns(...sources: readonly string[]): readonly RegExp[] {
  return sources.map((source) => new RegExp(source, 'gim'));
}
