import {
  chmodSync,
  constants,
  copyFileSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readlinkSync,
  rmSync,
  type Stats,
  symlinkSync,
  utimesSync,
} from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { errorLine, foldersUp, orElse, UsageError } from '#foundation';
import { isWithin } from '#harness/cluster';

/**
 * Copies of the user's folders `node_modules`, into which a build may write, as `prisma generate` does. They keep their places relative to each
 * other, so a package finds the same packages as before.
 */
export class PackageCopies {
  readonly #root: string;
  readonly #folder: string;
  readonly #lent: (target: string) => string;
  readonly #originals = new Set<string>();
  /** Of each file, right after it was copied. */
  readonly #stamps = new Map<string, string>();

  /** `root`: the user's checkout. `folder` gets the copies. `lent` tells where the copy of a link has to lead. */
  constructor(root: string, folder: string, lent: (target: string) => string) {
    this.#root = root;
    this.#folder = folder;
    this.#lent = lent;
  }

  /** Where `path` is after the next `renew`. One that lies in no `node_modules` is not copied. */
  placeOf(path: string): string {
    const isModules = (one: string): boolean =>
      one.endsWith('/node_modules') && !isWithin(this.#root, one) && !isWithin(this.#folder, one);
    const original = foldersUp(path).findLast(isModules);
    if (original === undefined) return path;
    this.#originals.add(original);
    return join(this.#folder, path);
  }

  /** Copies only what is missing or changed, and removes what a build has added. @throws UsageError */
  async renew(signal: AbortSignal): Promise<void> {
    // Links may add to the set meanwhile.
    for (const original of this.#originals)
      await this.#renewFolder(original, signal).catch((error: unknown) => {
        throw new UsageError(`${original} cannot be copied for the build: ${errorLine(error)}`);
      });
  }

  async #renewFolder(folder: string, signal: AbortSignal): Promise<void> {
    await setImmediate(undefined, { signal });
    const copy = join(this.#folder, folder);
    if (statusOf(copy)?.isDirectory() !== true) remove(copy);
    mkdirSync(copy, { recursive: true });
    chmodSync(copy, 0o755);
    // The caches of tools are large, and hold today's code.
    const isCache = (name: string): boolean => name === '.cache' && folder.endsWith('/node_modules');
    const entries = orElse(() => readdirSync(folder, { withFileTypes: true }), []).filter(({ name }) => !isCache(name));
    const names = new Set(entries.map(({ name }) => name));
    for (const name of readdirSync(copy)) if (!names.has(name)) remove(join(copy, name));
    for (const entry of entries) {
      const [from, to] = [join(folder, entry.name), join(copy, entry.name)];
      if (entry.isDirectory()) await this.#renewFolder(from, signal);
      else if (this.#stamps.get(to) !== stampOf(to)) {
        remove(to);
        if (entry.isSymbolicLink()) symlinkSync(this.#lent(resolve(dirname(from), readlinkSync(from))), to);
        else if (entry.isFile()) {
          copyFileSync(from, to, constants.COPYFILE_FICLONE);
          // With its old time, even a write within the same tick of the clock changes the stamp.
          const { atime, mtime } = lstatSync(from);
          utimesSync(to, atime, mtime);
        }
        this.#stamps.set(to, stampOf(to));
      }
    }
  }
}

function stampOf(path: string): string {
  const status = statusOf(path);
  return status === undefined ? '' : [status.ino, status.mode, status.size, status.mtimeMs, status.ctimeMs].join(' ');
}

function statusOf(path: string): Stats | undefined {
  return lstatSync(path, { throwIfNoEntry: false });
}

function remove(path: string): void {
  if (statusOf(path) !== undefined) rmSync(path, { recursive: true, force: true });
}
