import {
  cpSync,
  existsSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { foldersUp, orElse } from '#foundation';
import { isWithin } from '#harness/cluster';
import { hasOtherSource, type Manifest, manifestIn, type NodeProject } from './node-project.ts';
import { PackageCopies } from './package-copies.ts';

export type Lending = Readonly<{
  /** The user's checkout, and what Git has there. */
  root: string;
  today: NodeProject;
  tree: string;
  /** The folder of the definition, relative to both. */
  project: string;
  /** Whether the nodes run images. Then the tree may be the context of a build, and gets no links. */
  runsImages: boolean;
  hasBuild: boolean;
  /** Whether the build installs the packages of the commit. */
  installs: boolean;
}>;

/** An installed package, by its real path. */
type Installed = Readonly<{ manifest: Manifest; needs: readonly string[] }>;

/**
 * Lends the packages that the user has installed to a temporary checkout. Each gets a link, but none leads back to the code of the user's
 * checkout: a workspace is that of the commit. With a build, the links lead to copies. The outermost `node_modules` lies above the
 * tree, and also in it unless the build installs its own.
 */
export class LentPackages {
  readonly #lending: Lending;
  readonly #installed = new Map<string, Installed>();
  /** Null: there is no build that could write to the packages. */
  readonly #copies: PackageCopies | null;

  constructor(lending: Lending) {
    const { root, tree, hasBuild } = lending;
    this.#lending = lending;
    this.#copies = hasBuild ? new PackageCopies(root, join(dirname(tree), 'copies'), (path) => this.#lent(path)) : null;
  }

  /** Call it after each checkout. Returns the names of the packages that it has kept back, because the commit needs another version. @throws UsageError */
  async lendTo(commit: NodeProject, signal: AbortSignal): Promise<readonly string[]> {
    const { root, tree, project, today, runsImages, installs } = this.#lending;
    const outer = join(dirname(tree), 'node_modules');
    rmSync(outer, { recursive: true, force: true });
    const kept = this.#fill(outer, foldersUp(runsImages ? join(root, project) : root), commit, [...commit.own.keys()]);
    const inner = join(tree, 'node_modules');
    // A definition may name `node_modules/.bin/TOOL`.
    if (!runsImages && !installs && !isTaken(inner)) this.#fill(inner, [root], commit, [...commit.own.keys()]);
    const onTheWay = foldersUp(join(root, project)).map((folder) => relative(root, folder));
    const nested = [...today.manifests.keys(), ...onTheWay].filter((one) => !/^(?:\.?|\.\.(?:\/.*)?)$/.test(one));
    for (const folder of runsImages ? [] : new Set(nested)) {
      const [name = ''] = [...today.own].find(([, path]) => path === folder) ?? [];
      const modules = join(tree, commit.own.get(name) ?? folder, 'node_modules');
      // A link of the commit could lead out of the tree.
      const isInTree = orElse(() => isWithin(realpathSync(dirname(modules)), tree), false);
      if (isInTree && !isTaken(modules)) kept.push(...this.#fill(modules, [join(root, folder)], commit, []));
    }
    await this.#copies?.renew(signal);
    return [...new Set(kept)];
  }

  /** The first of `folders` that has a package lends it. `added`: own packages that the user need not have. */
  #fill(modules: string, folders: readonly string[], commit: NodeProject, added: readonly string[]): string[] {
    const { root, tree, today } = this.#lending;
    const kept: string[] = [];
    const link = (name: string, target: string): void => symlinkSync(target, withParent(join(modules, name)));
    for (const name of added) if (isName(name)) link(name, join(tree, commit.own.get(name) ?? ''));
    for (const lender of folders.map((folder) => join(folder, 'node_modules'))) {
      for (const name of packagesIn(lender)) {
        if (isTaken(join(modules, name))) continue;
        const real = realPath(join(lender, name));
        // Some package managers install a copy of an own package. But a workspace may also ask for a published version of another.
        const range = today.manifests.get(relative(root, dirname(lender)))?.all.get(name) ?? '';
        const isPublished = today.own.has(name) && !this.#isOwn(real) && /^(?:[\d^~<>=]|npm:)/.test(range);
        const own = isPublished ? undefined : commit.own.get(name);
        if (own !== undefined) link(name, join(tree, own));
        else if ((today.own.has(name) && !isPublished) || this.#isOwn(real))
          link(name, this.#inTree(real, today.own.get(name)));
        else if (this.#isOtherVersion(name, real, commit)) kept.push(keptBack(name, modules));
        // Node resolves the imports of a package from its real path, where it would find the own packages of today.
        else if (this.#loadsOwn(real)) cpSync(real, withParent(join(modules, name)), { recursive: true });
        else link(name, this.#lent(real));
      }
      this.#lendCommands(lender, modules);
    }
    return kept;
  }

  /** npm and Yarn make a link for each command, and pnpm a script. */
  #lendCommands(lender: string, modules: string): void {
    const commands = join(lender, '.bin');
    const moved = (text: string): string => {
      const path = resolve(commands, text);
      if (isWithin(path, lender) && !relative(lender, path).startsWith('.'))
        return join(modules, relative(lender, path));
      return this.#lent(path);
    };
    for (const entry of orElse(() => readdirSync(commands, { withFileTypes: true }), [])) {
      const [from, to] = [join(commands, entry.name), join(modules, '.bin', entry.name)];
      if (isTaken(to)) continue;
      if (entry.isSymbolicLink()) symlinkSync(moved(readlinkSync(from)), withParent(to));
      else if (entry.isFile()) {
        const script = readFileSync(from, 'utf8').replaceAll(/(?<=NODE_PATH=")[^"]*/g, (paths) =>
          paths.replaceAll(/(?<=^|:)\/[^:]*/g, (path) => this.#copies?.placeOf(path) ?? path),
        );
        const own = (): string => script.replaceAll(/\.\.\/[^'"\n]*/g, (path) => relative(dirname(to), moved(path)));
        if (script.startsWith('#!') && script.includes('$basedir'))
          writeFileSync(withParent(to), own(), { mode: 0o755 });
        else symlinkSync(this.#lent(from), withParent(to));
      }
    }
  }

  /** Tools for development, and the packages of clients, may be those of today. */
  #isOtherVersion(name: string, real: string, commit: NodeProject): boolean {
    const { today, runsImages, hasBuild } = this.#lending;
    const rangesIn = ({ manifests }: NodeProject, key: 'needs' | 'all'): readonly string[] =>
      [...manifests.values()].flatMap((manifest) => manifest[key].get(name) ?? []);
    const wanted = rangesIn(commit, 'needs');
    if (wanted.length === 0 || (runsImages && !hasBuild)) return false;
    const isOther = (path: string): boolean => {
      const { name: own, version } = this.#read(path).manifest;
      if (this.#isOwn(path)) return false;
      // A package may be installed under another name than its own.
      const names = [own, path === real ? name : path.replace(/^.*\/node_modules\//, '')];
      return (
        commit.locked.get(own)?.has(version) === false ||
        names.some((one) => hasOtherSource(commit, today, one, version))
      );
    };
    if (this.#withNeeds(real).some(isOther)) return true;
    if (commit.locked.get(name)?.size === 1) return false;
    const { version } = this.#read(real).manifest;
    const installed = rangesIn(today, 'all');
    return wanted.some(
      (range) => !installed.includes(range) && range !== '*' && range.replace(/^[=^~]/, '') !== version,
    );
  }

  #loadsOwn(real: string): boolean {
    const { own } = this.#lending.today;
    const isOwn = (path: string): boolean => this.#isOwn(path) || own.has(this.#read(path).manifest.name);
    return own.size > 0 && this.#withNeeds(real).slice(1).some(isOwn);
  }

  /** The real paths of a package, and of all that it loads. */
  #withNeeds(real: string): readonly string[] {
    const all = new Set([real]);
    for (const path of all) if (!this.#isOwn(path)) for (const needed of this.#read(path).needs) all.add(needed);
    return [...all];
  }

  #read(real: string): Installed {
    const known = this.#installed.get(real);
    if (known !== undefined) return known;
    const manifest = manifestIn(real);
    const places = (name: string): readonly string[] => foldersUp(real).map((one) => join(one, 'node_modules', name));
    const needs = [...manifest.needs.keys()].flatMap((name) => places(name).find((one) => existsSync(one)) ?? []);
    const installed = { manifest, needs: needs.map(realPath) };
    this.#installed.set(real, installed);
    return installed;
  }

  /** What a commit gets in place of a path of the user. */
  #lent(path: string): string {
    return this.#isOwn(path) ? this.#inTree(path) : (this.#copies?.placeOf(path) ?? path);
  }

  #isOwn(path: string): boolean {
    const { root } = this.#lending;
    // pnpm and Yarn may keep packages in hidden folders.
    return isWithin(path, root) && !/(?:^|\/)(?:node_modules|\.yarn|\.pnpm[^/]*)(?:\/|$)/.test(relative(root, path));
  }

  #inTree(path: string, folder: string = relative(this.#lending.root, path)): string {
    return join(this.#lending.tree, folder);
  }
}

/** Writes a package that fails when it is loaded. Without one, Node would go on to another version in an outer folder. Returns `name`. */
function keptBack(name: string, modules: string): string {
  const manifest = { name, version: '0.0.0-missing', exports: { '.': './index.js', './*': './index.js' } };
  writeFileSync(withParent(join(modules, name, 'package.json')), JSON.stringify(manifest));
  const message = `this commit needs another version of ${name} than the installed one`;
  writeFileSync(join(modules, name, 'index.js'), `throw new Error(${JSON.stringify(message)});\n`);
  return name;
}

function packagesIn(modules: string): readonly string[] {
  const namesIn = (folder: string): readonly string[] =>
    orElse(() => readdirSync(folder), []).filter((name) => !name.startsWith('.'));
  return namesIn(modules).flatMap((name) =>
    name.startsWith('@') ? namesIn(join(modules, name)).map((inner) => `${name}/${inner}`) : name,
  );
}

function isName(name: string): boolean {
  return /^(?:@[\w.-]+\/)?\w[\w.-]*$/.test(name);
}

/** A link counts, even if it leads nowhere. */
function isTaken(path: string): boolean {
  return orElse(() => lstatSync(path, { throwIfNoEntry: false }), undefined) !== undefined;
}

/** A link that leads nowhere today may lead to a folder of an old commit. */
function realPath(path: string): string {
  return orElse(() => realpathSync(path), null) ?? orElse(() => resolve(dirname(path), readlinkSync(path)), path);
}

function withParent(path: string): string {
  mkdirSync(dirname(path), { recursive: true });
  return path;
}
