import { createHash } from 'node:crypto';
import { readdirSync, readlinkSync } from 'node:fs';
import { join, resolve } from 'node:path';
import dockerignore from '@balena/dockerignore';
import { fileTextOrNull, orElse, type Secrets, storedHash } from '#foundation';

/**
 * `store`: where runs are stored. `counts`: whether a file or folder does (default: all do). `dockerfile`: its path, because it may have
 * rules of its own beside it (default: it has none).
 */
export type ContextChoice = Readonly<{ store: string; counts?: (path: string) => boolean; dockerfile?: string | null }>;

/** The names and contents of the `contextFiles` of `folder`, wherever that lies, without the `secrets` in them. */
export async function contextDigest(folder: string, choice: ContextChoice, secrets: Secrets = {}): Promise<string> {
  const digest = createHash('sha256');
  for (const name of contextFiles(folder, choice)) {
    const path = join(folder, name);
    const content = orElse(() => readlinkSync(path), null) ?? (await storedHash(path, secrets).catch(() => null));
    digest.update(JSON.stringify([name, content]));
  }
  return digest.digest('hex');
}

/** The names of the files and links that a build of `folder` may read, in a fixed order. Stored runs and `.git` are left out. */
export function contextFiles(
  folder: string,
  { store, counts = () => true, dockerfile = null }: ContextChoice,
): readonly string[] {
  const own = dockerfile === null ? null : fileTextOrNull(`${dockerfile}.dockerignore`);
  const rules = own ?? fileTextOrNull(join(folder, '.dockerignore')) ?? '';
  const ignored = dockerignore.default({ ignorecase: false }).add(rules);
  const hasExceptions = /^\s*!/m.test(rules);
  // A store ignores itself in Git. Any other folder of that name may have sources.
  const isStore = (name: string, path: string): boolean =>
    path === resolve(store) || (name === 'store' && fileTextOrNull(join(path, '.gitignore')) === '*\n');
  const filesIn = (inside: string): readonly string[] =>
    orElse(() => readdirSync(join(folder, inside), { withFileTypes: true }), [])
      .toSorted((one, other) => (one.name < other.name ? -1 : 1))
      .flatMap((entry) => {
        const name = join(inside, entry.name);
        const path = join(folder, name);
        if (name === '.git' || isStore(name, path) || !counts(path)) return [];
        const isIgnored = name !== 'Dockerfile' && ignored.ignores(name);
        if (entry.isDirectory()) return !isIgnored || hasExceptions ? filesIn(name) : [];
        return isIgnored ? [] : name;
      });
  return filesIn('');
}
