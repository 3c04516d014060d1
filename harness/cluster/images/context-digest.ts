import { createHash } from 'node:crypto';
import { readdirSync, readlinkSync } from 'node:fs';
import { join, resolve } from 'node:path';
import dockerignore from '@balena/dockerignore';
import { fileTextOrNull, orElse, type Secrets, storedHash } from '#foundation';

/**
 * The names and contents of what a build of `folder` may read, wherever that lies. Stored runs and `.git` do not count, nor
 * do the files and folders that `counts` refuses, nor the `secrets` in the others.
 */
export async function contextDigest(
  folder: string,
  store: string,
  counts: (path: string) => boolean = () => true,
  secrets: Secrets = {},
): Promise<string> {
  const rules = fileTextOrNull(join(folder, '.dockerignore')) ?? '';
  const ignored = dockerignore.default({ ignorecase: false }).add(rules);
  const hasExceptions = /^\s*!/m.test(rules);
  const digest = createHash('sha256');
  const visit = async (inside: string): Promise<void> => {
    const entries = orElse(() => readdirSync(join(folder, inside), { withFileTypes: true }), []);
    for (const entry of entries.toSorted((one, other) => (one.name < other.name ? -1 : 1))) {
      const name = join(inside, entry.name);
      const path = join(folder, inside, entry.name);
      if (name === '.git' || name === 'store' || path === resolve(store) || !counts(path)) continue;
      const isIgnored = name !== 'Dockerfile' && ignored.ignores(name);
      if (entry.isDirectory() && (!isIgnored || hasExceptions)) await visit(name);
      if (entry.isDirectory() || isIgnored) continue;
      digest.update(
        JSON.stringify([
          name,
          entry.isSymbolicLink() ? readlinkSync(path) : await storedHash(path, secrets).catch(() => null),
        ]),
      );
    }
  };
  await visit('');
  return digest.digest('hex');
}
