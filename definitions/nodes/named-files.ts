/** Finds the files that a definition names, because nodes print their configuration. */
import { readdirSync } from 'node:fs';
import { basename, dirname, extname, join, resolve } from 'node:path';
import { orElse, type SecretSources, type Variable } from '#foundation';
import { isProgram, searchedText } from './searched-text.ts';

export type FileSources = Required<Pick<SecretSources, 'variables' | 'configurations' | 'programs'>>;

/** The values that a placeholder in a path may have, by its name. */
type Placeholders = Readonly<Record<string, readonly string[]>>;

const configuration = /\.(?:conf|cnf|cfg|ini|toml|properties|xml|acl|env|ya?ml|json)$/i;
/** Folders of the machine, and documents. */
const foreign = /^\/(?:usr|s?bin|lib\w*|proc|sys|dev)\/|^\/etc\/passwd$|\.(?:md|html)$|[/.-]lock(?:\.\w+)?$/;
const saysPassword = /(?:pass(?:wo?r?d)?|pwd?|secret|token|api.?key)(?:.?(?:file|path))?$/i;
const saysSettings = /conf|cfg|setting|secret|\betc\b/i;
/** A script may name a configuration, which includes another one. */
const depthMax = 3;

/** The contents of the text files that a word of `texts` names, relative to `folder`, and of those that these name. `known`: paths to leave out. */
export function namedFiles(
  texts: readonly string[],
  folder: string,
  { placeholders = {}, known = [] }: Readonly<{ placeholders?: Placeholders; known?: readonly string[] }> = {},
): FileSources {
  const [variables, configurations, programs]: [Variable[], string[], string[]] = [[], [], []];
  const seen = new Set(known.map((path) => resolve(path)));
  const search = (text: string, depth: number, folders: readonly string[]): void => {
    const words = text.match(/(?:[\p{L}\d_./@+~-]|\{[\w-]+\})+/gu) ?? [];
    const withSpaces = Array.from(text.matchAll(/["']([^"'\n]{1,200}\.\w+)["']/g), ([, path = '']) => path);
    for (const [at, word] of [...words, ...withSpaces].entries()) {
      // Data has too many words to look for each.
      if (depth > 1 && !/[./]\p{L}/u.test(word)) continue;
      // A path may begin with a variable for the folder.
      for (const path of filled(word, placeholders).flatMap((one) => [one, one.replace(/^(?:\{\w+\}|[A-Z_]*)\//, '')]))
        for (const from of folders) read(resolve(from, path), words[at - 1] ?? '', depth);
    }
  };
  const read = (path: string, wordBefore: string, depth: number): void => {
    const content = seen.has(path) || foreign.test(path) ? '' : searchedText(path);
    // The project itself has the definition and its tests, which are no settings of a node.
    const isOwnFolder = depth === 1 && !seen.has(path) && path.startsWith(join(resolve(folder), '/'));
    seen.add(path);
    if (isOwnFolder && saysSettings.test(`${wordBefore} ${basename(path)}`))
      configurations.push(...configurationsIn(path));
    if (isOwnFolder && content === '') configurations.push(searchedText(join(path, 'Dockerfile')));
    if (content === '') return;
    if (isProgram(path, content)) return void programs.push(content);
    configurations.push(content);
    const name = [basename(path, extname(path)), wordBefore].find((one) => saysPassword.test(one));
    if (name !== undefined && /^\S+\s*$/.test(content))
      variables.push([name.replace(/^[.-]+|.?(?:file|path)$/gi, ''), content.trim()]);
    if (depth < depthMax) search(content, depth + 1, [...new Set([folder, dirname(path)])]);
  };
  for (const text of texts) search(text, 1, [folder]);
  return { variables, configurations, programs };
}

/** The texts of the configurations directly in a folder that a service mounts. */
export function configurationsIn(folder: string): readonly string[] {
  const names = orElse(() => readdirSync(folder), []).filter((name) => configuration.test(name) && !foreign.test(name));
  return names.toSorted().map((name) => searchedText(join(folder, name)));
}

function filled(word: string, placeholders: Placeholders): readonly string[] {
  return Object.entries(placeholders).reduce(
    (words, [name, values]) =>
      word.includes(`{${name}}`) ? words.flatMap((one) => values.map((by) => one.split(`{${name}}`).join(by))) : words,
    [word],
  );
}
