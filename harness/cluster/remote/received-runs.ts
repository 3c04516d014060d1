import { randomUUID } from 'node:crypto';
import { existsSync, lstatSync, renameSync, rmSync, symlinkSync, utimesSync } from 'node:fs';
import { basename, dirname, join, relative, resolve, sep } from 'node:path';
import type { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { createGunzip } from 'node:zlib';
import { type Extract, extract } from 'tar-stream';
import { makeFolder, orElse } from '#foundation';
import { makeStore, pointLatest, runFiles, storeStream, triesFolder } from '#harness/stored';
import { ownedFileName } from '../left-overs/owned-processes.ts';
import { refused } from './refused.ts';

type Entry = Extract extends AsyncIterable<infer Part> ? Part : never;

/** The next night runs the commands that it finds in `nights`, and the next hunt goes on from `memory`. */
const reserved = /^(?:\.|index\.|latest$|nights$|memory$)/i;

/**
 * The part of the store that one pod may write: new folders, and the files in them. So it cannot change an earlier run or night, and no name
 * or link leads out of the store.
 */
export class ReceivedRuns {
  readonly store: string;
  /** The folders that copies from this pod have created. */
  readonly #own = new Set<string>();
  #latest: string | null = null;

  constructor(store: string) {
    this.store = resolve(store);
  }

  /** The path of a folder that the pod has named, relative to the store. @throws OperatingError POD_REFUSED */
  entryOf(directory: string): string {
    const path = resolve(this.store, directory);
    const entry = relative(this.store, path);
    if (entry === '' || !this.#mayHold(path) || (exists(path) && !this.#own.has(path)))
      throw refused(`the folder ${directory}, which is not a new one in the store`);
    return entry;
  }

  /** Unpacks a gzipped archive of `entries`; `.` is the whole store. @throws OperatingError POD_REFUSED, or the error of a stream */
  async unpack(archive: Readable, entries: readonly string[]): Promise<void> {
    const roots = entries.map((entry) => resolve(this.store, entry));
    const fresh = roots.filter((root) => root !== this.store && !exists(root));
    const folders = new Set<string>();
    const links = new Map<string, string>();
    const parts = extract();
    const reading = pipeline(archive, createGunzip(), parts);
    reading.catch(() => null); // the loop fails too
    makeStore(this.store);
    try {
      for await (const part of parts) {
        const { name, type, linkname } = part.header;
        const path = resolve(this.store, name);
        if (!roots.some((root) => isWithin(path, root))) throw refused(`the file ${name}, which nobody has asked for`);
        if (type === 'directory' && this.#makeFolder(path)) folders.add(path);
        if (type === 'symlink') links.set(path, resolve(dirname(path), linkname ?? ''));
        if (type === 'file' && this.#takesFile(path)) await writeFile(path, part);
        else part.resume();
      }
      await reading;
      const absent = fresh.find((root) => !this.#own.has(root));
      if (absent !== undefined) throw refused(`an archive without ${absent}`);
    } catch (error) {
      for (const root of fresh) this.#remove(root);
      throw error;
    }
    // A hunt removes most of its failing runs again.
    if (roots.includes(this.store)) for (const run of this.#runs()) if (!folders.has(run)) this.#remove(run);
    for (const [path, target] of links) if (this.#own.has(target)) this.#link(path, target);
  }

  /** Adds the runs to the lists of the store. Call it once, after the last copy. */
  list(addToIndex: (directory: string) => void): void {
    for (const directory of this.#runs()) addToIndex(directory);
    const latest = this.#latest ?? this.#runs().at(-1);
    if (latest !== undefined) pointLatest(this.store, latest);
  }

  #runs(): readonly string[] {
    const depthOfRun = (path: string): number => (relative(this.store, path).startsWith(triesFolder + sep) ? 3 : 2);
    return [...this.#own].filter(
      (path) => relative(this.store, path).split(sep).length === depthOfRun(path) && isRun(path),
    );
  }

  /** Whether only plain folders of the store lead to `path`, and no run of somebody else. */
  #mayHold(path: string): boolean {
    const [first = '', second = ''] = relative(this.store, path).split(sep);
    if (first === '' || reserved.test(first) || second.startsWith('.')) return false;
    for (let folder = dirname(path); folder !== this.store; folder = dirname(folder)) {
      const status = lstatSync(folder, { throwIfNoEntry: false });
      if (status !== undefined && !(status.isDirectory() && (this.#own.has(folder) || !isRun(folder)))) return false;
    }
    return true;
  }

  /** Whether the folder is one of this pod now. */
  #makeFolder(path: string): boolean {
    if (!exists(path) && orElse(() => this.#mayHold(path), false)) {
      makeFolder(path);
      this.#own.add(path);
    }
    return this.#own.has(path);
  }

  /** `clean` kills the processes that an `ownedFileName` lists. The lists of runs are made here. */
  #takesFile(path: string): boolean {
    const name = basename(path).toLowerCase();
    return this.#own.has(dirname(path)) && name !== ownedFileName && name !== 'index.jsonl';
  }

  #link(path: string, target: string): void {
    if (path === join(this.store, 'latest')) this.#latest = target;
    else if (!exists(path) && this.#mayHold(path) && exists(dirname(path)))
      symlinkSync(relative(dirname(path), target), path);
  }

  #remove(root: string): void {
    if (!this.#own.has(root)) return;
    rmSync(root, { recursive: true, force: true });
    for (const path of this.#own) if (isWithin(path, root)) this.#own.delete(path);
  }
}

/** A copy that breaks off leaves the earlier one whole. */
async function writeFile(path: string, part: Entry): Promise<void> {
  const { mode, mtime } = part.header;
  const partial = join(dirname(path), `.${randomUUID()}`);
  try {
    await storeStream(partial, part as AsyncIterable<Buffer>, {
      flag: 'wx',
      mode: (mode & 0o755) | 0o600,
      isExact: true,
    });
    utimesSync(partial, mtime, mtime);
    renameSync(partial, path);
  } finally {
    rmSync(partial, { force: true });
  }
}

function isRun(folder: string): boolean {
  return existsSync(runFiles(folder).plan);
}

function isWithin(path: string, root: string): boolean {
  return path === root || path.startsWith(root + sep);
}

/** A link counts, wherever it leads. */
function exists(path: string): boolean {
  return orElse(() => Boolean(lstatSync(path)), false);
}
