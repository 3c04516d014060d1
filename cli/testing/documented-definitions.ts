import { cpSync, globSync, mkdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';

/** A code block of the manual that defines a system, or a part of one. */
export type DocumentedDefinition = Readonly<{
  /** The page and the line. */
  place: string;
  format: 'data' | 'module';
  text: string;
  /** Whether it has both nodes and clients. Otherwise it is a fragment. */
  isComplete: boolean;
  /** The lines of the next code block in the same section, if that block has no language. */
  commands: readonly string[];
  /** The first `./FILE` in these commands; null: none. */
  file: string | null;
}>;

const root = join(import.meta.dirname, '../..');
export const exampleSystems: string = join(root, 'examples/systems');

/** The text of each page of the manual, by its path. */
export const manual: ReadonlyMap<string, string> = new Map(
  globSync(['README.md', '{docs,examples,systems}/**/*.md'], { cwd: root })
    .toSorted()
    .map((page) => [page, readFileSync(join(root, page), 'utf8')]),
);

/** The definitions on a page. Each YAML block is one, except suites, test files, Compose files and the jobs of a CI. */
export function documentedDefinitions(page: string, content: string): readonly DocumentedDefinition[] {
  const parts = Array.from(content.matchAll(/^( *)```(?<language>\w*)\n(?<code>[^]*?)^\1```$|^#+ /gm));
  return parts.flatMap(({ index, groups = {}, 1: indent = '' }, at) => {
    const text = (groups['code'] ?? '').replaceAll(new RegExp(`^${indent}`, 'gm'), '');
    const kind = definitionKind(groups['language'] ?? '', text);
    if (kind === null) return [];
    const next = parts[at + 1]?.groups;
    const script = next?.['language'] === '' ? (next['code'] ?? '') : '';
    const commands = script.split('\n').flatMap((line) => line.trim() || []);
    const place = `${page}:${content.slice(0, index).split('\n').length}`;
    return [{ place, ...kind, text, commands, file: / \.\/(\S+\.\w+)/.exec(script)?.[1] ?? null }];
  });
}

const nodeKeys = ['packages', 'image', 'dockerfile', 'process', 'compose', 'containers', 'roles'];
const clientKeys = ['register', 'client', 'leases', 'operations', 'marks'];

/** `language`: that of a code block, or the extension of a file. Returns null if the text is no definition. */
export function definitionKind(
  language: string,
  text: string,
): Pick<DocumentedDefinition, 'format' | 'isComplete'> | null {
  if (/^(?:m?[jt]s|typescript|javascript)$/.test(language)) {
    if (!text.includes('ballotproof/system')) return null;
    return { format: 'module', isComplete: text.includes('defineSystem(') };
  }
  if (!/^(?:ya?ml|json)$/.test(language)) return null;
  const hasKey = (key: string): boolean => new RegExp(`^(?:${key}|[{ ]*"${key}"):`, 'm').test(text);
  const isComplete = nodeKeys.some(hasKey) && clientKeys.some(hasKey);
  if (isComplete) return { format: 'data', isComplete };
  if (language === 'json' || ['tests', 'steps', 'scene', 'reached'].some(hasKey) || text.includes('OWNER/ballotproof'))
    return null;
  const { services = [] } = parse(text) as Readonly<{ services?: unknown }>;
  return Array.isArray(services) ? { format: 'data', isComplete } : null;
}

/** Fills a folder with the files of `examples/systems`, and links this checkout as its installed Ballotproof. */
export function makeExampleProject(folder: string): void {
  cpSync(exampleSystems, folder, { recursive: true });
  mkdirSync(join(folder, 'node_modules/.bin'), { recursive: true });
  symlinkSync(root, join(folder, 'node_modules/ballotproof'));
  symlinkSync(join(root, 'bin/ballotproof.mjs'), join(folder, 'node_modules/.bin/ballotproof'));
}
