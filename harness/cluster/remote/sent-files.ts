/** The files of this machine that a command needs in a pod. Only what is named goes there, because a folder may hold anything. */

import { existsSync, lstatSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { dirname, join, resolve, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { fileTextOrNull, jsonOrNull, orElse, packageRoot, withLinks } from '#foundation';
import { definitionPlace } from '#harness/stored';
import { namedWords } from './named-words.ts';

const importedPackage = /(?:from|import|require)\s*\(?\s*['"]((?:@[\w.-]+\/)?\w[\w.-]*)[\w./-]*['"]/g;
const readBytesMax = 2 ** 20;

/** Absolute paths: Ballotproof, what the command line names, and what those files name in their project. `store` is not sent as a whole. */
export function sentFiles(args: readonly string[], store: string): readonly string[] {
  const files = new SentFiles();
  const own = resolve(fileURLToPath(packageRoot));
  for (const path of ownFiles(own)) files.add(path);
  files.addDependencies(own, ['dependencies', 'optionalDependencies', 'peerDependencies']);
  for (const word of args.flatMap((arg) => [arg, arg.slice(arg.indexOf('=') + 1)])) {
    const path = resolve(word);
    if (isFile(path)) files.addSource(path);
    else if (path !== resolve(store) && isFile(join(path, 'plan.json'))) files.addRun(path);
  }
  return [...files.paths];
}

class SentFiles {
  readonly paths = new Set<string>();
  readonly #searched = new Set<string>();

  /** With the links that lead to it. */
  add(path: string): void {
    for (const reached of withLinks(path)) this.paths.add(reached);
  }

  addRun(directory: string): void {
    this.add(directory);
    const plan = jsonOrNull(fileTextOrNull(join(directory, 'plan.json')) ?? '') as {
      system?: { source?: string };
    } | null;
    const definition = resolve(plan?.system?.source ?? '');
    if (isFile(definition)) this.addSource(definition);
  }

  /** A file, and the files of its project and the packages that it names. */
  addSource(path: string, project = definitionPlace(path)?.project ?? dirname(path)): void {
    if (this.#searched.has(path)) return;
    this.#searched.add(path);
    this.add(path);
    const text = statSync(path).size > readBytesMax ? '' : readFileSync(path, 'utf8');
    const { code, words } = namedWords(path, text);
    const folder = dirname(path);
    const named = [...new Set(words)].flatMap((word) =>
      [folder, process.cwd()].flatMap((from) => [resolve(from, word), resolve(from, word, 'Dockerfile')]),
    );
    const isInProject = (other: string): boolean =>
      [project, folder, process.cwd()].some((root) => root !== sep && other.startsWith(root + sep));
    for (const other of named.filter((one) => isInProject(one) && isFile(one))) this.addSource(other, project);
    if (!/\.[cm]?[jt]s$/.test(path)) return;
    const manifest = lookUp(folder, 'package.json');
    if (manifest !== null) this.add(manifest);
    for (const [, name = ''] of code.matchAll(importedPackage)) this.#addPackage(name, folder);
  }

  addDependencies(folder: string, keys: readonly string[]): void {
    const manifest = jsonOrNull(fileTextOrNull(join(folder, 'package.json')) ?? '') as Record<
      string,
      object | undefined
    > | null;
    for (const name of keys.flatMap((key) => Object.keys(manifest?.[key] ?? {})))
      if (name !== 'vitest') this.#addPackage(name, folder);
  }

  #addPackage(name: string, from: string): void {
    const folder = lookUp(from, join('node_modules', name));
    if (folder === null || this.#searched.has(folder)) return;
    this.#searched.add(folder);
    // Of Ballotproof, only the link is missing.
    if (name === 'ballotproof') return void (lstatSync(folder).isSymbolicLink() && this.paths.add(folder));
    this.add(folder);
    this.addDependencies(realpathSync(folder), ['dependencies', 'optionalDependencies']);
  }
}

/** The bundles, without types and without those of earlier builds. */
function ownFiles(root: string): readonly string[] {
  const dist = join(root, 'dist');
  const stale = new Set(fileTextOrNull(join(dist, '.npmignore'))?.split('\n'));
  const bundles = readdirSync(dist, { recursive: true, encoding: 'utf8' }).filter(
    (path) => /\.js(?:on)?$/.test(path) && !stale.has(`/${path}`),
  );
  return [join(root, 'package.json'), join(root, 'bin/ballotproof.mjs'), ...bundles.map((path) => join(dist, path))];
}

function lookUp(folder: string, name: string): string | null {
  if (existsSync(join(folder, name))) return join(folder, name);
  return folder === dirname(folder) ? null : lookUp(dirname(folder), name);
}

function isFile(path: string): boolean {
  return orElse(() => statSync(path).isFile(), false);
}
