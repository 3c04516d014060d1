/** What the files `package.json` and the lock files of a checkout say. */
import { basename, dirname, join, relative, resolve } from 'node:path';
import { parse } from 'yaml';
import { fileTextOrNull, isObject, jsonOrNull, orElse } from '#foundation';

/** All folders are relative to the checkout. */
export type NodeProject = Readonly<{
  /** By their folders. */
  manifests: ReadonlyMap<string, Manifest>;
  /** The folders of the packages whose code is in the checkout, such as workspaces, by the names that import them. */
  own: ReadonlyMap<string, string>;
  /** The versions of each package that the lock files have. */
  locked: ReadonlyMap<string, ReadonlySet<string>>;
}>;

/** `needs`: the wanted version of each package that it loads. `all` adds those for its development. */
export type Manifest = Readonly<{
  name: string;
  version: string;
  needs: Ranges;
  all: Ranges;
  workspaces: readonly string[];
}>;
type Ranges = ReadonlyMap<string, string>;

const lockNames = ['package-lock.json', 'npm-shrinkwrap.json', 'pnpm-lock.yaml', 'yarn.lock'];

/** `files`: the paths of all files that Git has. */
export function nodeProject(root: string, files: readonly string[]): NodeProject {
  const paths = files.filter((path) => !path.split('/').includes('node_modules'));
  const folders = paths.filter((path) => basename(path) === 'package.json').map((path) => dirname(path));
  const manifests = new Map(folders.map((folder) => [folder, manifestIn(join(root, folder))]));
  const own = new Map<string, string>();
  for (const top of new Set(['.', ...folders])) {
    const ofPnpm: unknown = orElse(() => parse(fileTextOrNull(join(root, top, 'pnpm-workspace.yaml')) ?? ''), null);
    const patterns = [...(manifests.get(top)?.workspaces ?? []), ...patternsIn(ofPnpm)];
    for (const [folder, { name }] of patterns.length === 0 ? [] : manifests)
      if (isListed(relative(top, folder), patterns)) own.set(name || basename(folder), folder);
  }
  for (const [folder, { all }] of manifests)
    for (const [name, range] of all) {
      const path = /^(?:(?:file|link|portal):|(?=\.\.?\/))(.*)/.exec(range)?.[1];
      const target = path === undefined ? '' : relative(root, resolve(root, folder, path)) || '.';
      if (manifests.has(target)) own.set(name, target);
    }
  const locks = paths.filter((path) => lockNames.includes(basename(path)));
  const entries = Map.groupBy(
    locks.flatMap((path) => lockEntries(join(root, path))),
    ([name]) => name,
  );
  const locked = new Map(Array.from(entries, ([name, all]) => [name, new Set(all.map(([, version]) => version))]));
  return { manifests, own, locked };
}

/** A file that is missing or wrong counts as an empty one. */
export function manifestIn(folder: string): Manifest {
  const json = jsonOrNull(orElse(() => fileTextOrNull(join(folder, 'package.json')), null) ?? '');
  const field = (key: string): unknown => (isObject(json) ? json[key] : null);
  const text = (value: unknown): string => (typeof value === 'string' ? value : '');
  const ranges = (...keys: readonly string[]): Ranges =>
    new Map(
      keys
        .map(field)
        .flatMap((one) =>
          Object.entries(isObject(one) ? one : {}).map(([name, range]) => [name, text(range)] as const),
        ),
    );
  const needed = ['peerDependencies', 'optionalDependencies', 'dependencies'];
  return {
    name: text(field('name')),
    version: text(field('version')),
    needs: ranges(...needed),
    all: ranges('devDependencies', ...needed),
    workspaces: patternsIn(field('workspaces')),
  };
}

function patternsIn(value: unknown): readonly string[] {
  const list: unknown = Array.isArray(value) ? value : isObject(value) ? value['packages'] : null;
  return Array.isArray(list) ? list.filter((one) => typeof one === 'string') : [];
}

function isListed(folder: string, patterns: readonly string[]): boolean {
  const signs: Readonly<Record<string, string>> = {
    '**/': '(?:.*/)?',
    '**': '.*',
    '*': '[^/]*',
    '{': '(?:',
    ',': '|',
    '}': ')',
  };
  const fits = (pattern: string): boolean => {
    const source = pattern
      .replaceAll(/^!?(?:\.\/)?|\/$/g, '')
      .replaceAll(/\*\*\/?|[^\w/]/g, (sign) => signs[sign] ?? `\\${sign}`);
    return orElse(() => new RegExp(`^${source}$`).test(folder), false);
  };
  return !folder.startsWith('..') && patterns.findLast(fits)?.startsWith('!') === false;
}

/** Pairs of a name and a version. */
function lockEntries(path: string): readonly (readonly [string, string])[] {
  const patterns: Readonly<Record<string, RegExp>> = {
    'pnpm-lock.yaml': /^ {2}['"]?\/?((?:@[\w.-]+\/)?[\w.-]+)[@/](\d+\.\d+\.\d+[\w.+-]*?)[(_'":]/gm,
    'yarn.lock': /^"?((?:@[\w.-]+\/)?[\w.-]+)@.*:\r?\n {2}version:? "?([\w.+-]+)/gm,
  };
  const ofNpm =
    /"(?:[^"]*node_modules\/)?((?:@[\w.-]+\/)?[\w.-]+)":\s*\{\s*(?:"name":\s*"[^"]*",\s*)?"version":\s*"(\d[^"]*)"/g;
  const found = (fileTextOrNull(path) ?? '').matchAll(patterns[basename(path)] ?? ofNpm);
  return Array.from(found, ([, name = '', version = '']) => [name, version]);
}
