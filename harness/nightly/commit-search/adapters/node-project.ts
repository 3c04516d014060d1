/** What the files `package.json` and the lock files of a checkout say. */
import { hash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { parse } from 'yaml';
import { fileTextOrNull, isObject, jsonOrNull, orElse } from '#foundation';
import { lockEntries, lockNames } from './lock-entries.ts';

/** All folders are relative to the checkout. */
export type NodeProject = Readonly<{
  /** By their folders. */
  manifests: ReadonlyMap<string, Manifest>;
  /** The folders of the packages whose code is in the checkout, such as workspaces, by the names that import them. */
  own: ReadonlyMap<string, string>;
  /** The versions of each package that the lock files have. */
  locked: Sets;
  /** By name, what the lock files have in place of the packages of a registry. */
  lockedSources: Sets;
  /** By `name@version`. */
  integrities: Sets;
  /** By name, the addresses that the manifests have in place of versions, and the hashes of the archives and patches in Git. */
  sources: Sets;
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
type Sets = ReadonlyMap<string, ReadonlySet<string>>;

/** `files`: the paths of all files that Git has. `isInstalled`: it is the checkout that has the packages. */
export function nodeProject(
  root: string,
  files: readonly string[],
  { isInstalled = false }: Readonly<{ isInstalled?: boolean }> = {},
): NodeProject {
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
  const hashOf = (path: string): string => orElse(() => hash('sha256', readFileSync(join(root, path))), '');
  const sources = paths.flatMap((path) => patchedBy(path).map((name) => [name, hashOf(path)] as const));
  for (const [folder, { all }] of manifests)
    for (const [name, range] of all) {
      const path = /^(?:(?:file|link|portal):|(?=\.\.?\/))(.*)/.exec(range)?.[1];
      const target = path === undefined ? '' : relative(root, resolve(root, folder, path)) || '.';
      if (manifests.has(target)) own.set(name, target);
      else if (target !== '' && paths.includes(target)) sources.push([name, hashOf(target)]);
      else if (/^(?!catalog:|workspace:).*[:/]/.test(range))
        sources.push([name, target || range.replace(/^(npm:.[^@]*)@.*/, '$1')]);
    }
  const locks = paths.filter((path) => lockNames.includes(basename(path)));
  const entries = locks.flatMap((path) => lockEntries(join(root, path), isInstalled));
  return {
    manifests,
    own,
    locked: sets(entries.flatMap(({ name, version }) => (version === '' ? [] : [[name, version] as const]))),
    lockedSources: sets(entries.map(({ name, source }) => [name, source])),
    integrities: sets(entries.map(({ name, version, integrity }) => [`${name}@${version}`, integrity])),
    sources: sets(sources),
  };
}

/** Whether two checkouts get other code for the same version of a package. */
export function hasOtherSource(commit: NodeProject, today: NodeProject, name: string, version: string): boolean {
  const both = (field: 'sources' | 'lockedSources' | 'integrities', key: string): readonly string[] =>
    [commit, today].map((one) => [...(one[field].get(key) ?? [])].toSorted().join('\n'));
  const differ = ([wanted, installed]: readonly string[]): boolean => wanted !== installed;
  const integrities = both('integrities', `${name}@${version}`);
  return (
    differ(both('sources', name)) ||
    (commit.lockedSources.has(name) && today.lockedSources.has(name) && differ(both('lockedSources', name))) ||
    (!integrities.includes('') && differ(integrities))
  );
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

/** The name of the package that a file patches, as `patch-package`, pnpm, Bun and Yarn name such files. */
function patchedBy(path: string): readonly string[] {
  const file = /(?:^|\/)patches\/(?:[^/]*\+\+)?([^/]+)\.patch$/.exec(path)?.[1] ?? '';
  const [, scope, name] = /^(?:(@[\w.-]+?)(?:\+|__|%2F))?([\w.-]+?)(?:[+@]|-npm-|$)/.exec(file) ?? [];
  return name === undefined ? [] : [scope === undefined ? name : `${scope}/${name}`];
}

/** An empty value adds only its key. */
function sets(pairs: readonly (readonly [string, string])[]): Sets {
  const groups = Map.groupBy(pairs, ([key]) => key);
  return new Map(Array.from(groups, ([key, all]) => [key, new Set(all.flatMap(([, value]) => value || []))]));
}
