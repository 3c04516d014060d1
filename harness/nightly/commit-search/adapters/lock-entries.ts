/** Reads the lock files of npm, pnpm and Yarn. */
import { basename, dirname, join } from 'node:path';
import { fileTextOrNull, isObject, jsonOrNull } from '#foundation';

/** What a lock file does not tell is empty. */
export type LockEntry = Readonly<{
  name: string;
  version: string;
  /** A commit, an archive or a patch. It is empty for a package as a registry has it, because mirrors have the same. */
  source: string;
  integrity: string;
}>;

export const lockNames: readonly string[] = ['package-lock.json', 'npm-shrinkwrap.json', 'pnpm-lock.yaml', 'yarn.lock'];

/** `isInstalled` prefers what the package manager has noted in `node_modules`, which may be older than the lock file. */
export function lockEntries(path: string, isInstalled: boolean): readonly LockEntry[] {
  const textOf = (note: string): string =>
    (isInstalled ? fileTextOrNull(join(dirname(path), 'node_modules', note)) : null) ?? fileTextOrNull(path) ?? '';
  if (basename(path) === 'yarn.lock') return (fileTextOrNull(path) ?? '').split(/^(?=\S)/m).flatMap(ofYarn);
  if (basename(path) === 'pnpm-lock.yaml')
    return textOf('.pnpm/lock.yaml')
      .split(/^(?= {0,2}\S)/m)
      .flatMap(ofPnpm);
  const json = jsonOrNull(textOf('.package-lock.json'));
  return isObject(json) ? ofNpm(json['packages'] ?? json['dependencies']) : [];
}

function ofNpm(packages: unknown): readonly LockEntry[] {
  return Object.entries(isObject(packages) ? packages : {}).flatMap(([key, value]) => {
    if (!isObject(value) || value['link'] === true) return [];
    const text = (field: string): string => (typeof value[field] === 'string' ? value[field] : '');
    // The first format has the source in place of the version.
    const isVersion = /^\d/.test(text('version'));
    const source = sourceOf(text('resolved') || (isVersion ? '' : text('version')));
    const name = key.replace(/^.*node_modules\//, '');
    const entry = {
      name,
      version: isVersion ? text('version') : '',
      source,
      integrity: integrityIn(text('integrity')),
    };
    return text('version') === '' && source === '' ? [] : [entry, ...ofNpm(value['dependencies'])];
  });
}

function ofYarn(block: string): readonly LockEntry[] {
  const name = /^"?((?:@[\w.-]+\/)?[\w.-]+)@/.exec(block)?.[1];
  const version = /^ {2}version:? "?([\w.+-]+)/m.exec(block)?.[1];
  if (name === undefined || version === undefined) return [];
  const resolved = /^ {2}(?:resolved|resolution:) "?([^"\r\n]*)/m.exec(block)?.[1] ?? '';
  // Yarn patches some packages by itself.
  const isPlain = /^@?[^@]+@(?:npm|workspace):|builtin<compat\//.test(resolved);
  return [{ name, version, source: isPlain ? '' : sourceOf(resolved), integrity: integrityIn(block) }];
}

function ofPnpm(block: string): readonly LockEntry[] {
  const field = (key: string): string | undefined => new RegExp(`^ {4}${key}: '?([^'\r\n]*)`, 'm').exec(block)?.[1];
  const published = /^ {2}['"]?\/?((?:@[\w.-]+\/)?[\w.-]+)[@/](\d+\.\d+\.\d+[\w.+-]*?)[(_'":]/.exec(block);
  const integrity = integrityIn(block);
  if (published !== null) {
    const [, name = '', version = ''] = published;
    return [{ name, version, source: /^.*?[@/][\w.+-]+\((patch_hash=\w+)/.exec(block)?.[1] ?? '', integrity }];
  }
  const name = field('name') ?? /^ {2}['"]?((?:@[\w.-]+\/)?[\w.-]+)@/.exec(block)?.[1];
  const source = /^ {4}resolution: (.*)/m.exec(block)?.[1];
  return name === undefined || source === undefined
    ? []
    : [{ name, version: field('version') ?? '', source, integrity }];
}

function sourceOf(resolved: string): string {
  return /^https?:.*\/(?:-\/.*\.tgz|download\/@.*)/.test(resolved) ? '' : resolved;
}

/** Hashes of other kinds cannot be compared with it. */
function integrityIn(text: string): string {
  return /sha512-[\w+/=]+/.exec(text)?.[0] ?? '';
}
