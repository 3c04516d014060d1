import { linkSync, lstatSync, mkdirSync, renameSync, rmSync, type Stats } from 'node:fs';
import { dirname } from 'node:path';
import { orElse } from '#foundation';
import type { Journal, JournalEntry } from './journal.ts';
import type { UnsyncedNames } from './unsynced-names.ts';

/** Puts the changes to names in the journal of a disk, with the means to undo them. */
export class NameJournal {
  readonly #data: string;
  readonly #own: string;
  readonly #journal: Journal;
  readonly #unsynced: UnsyncedNames | null;
  /** For each inode, the links that keep it while it may get a lost name back. */
  readonly #keptLinks = new Map<number, number>();

  /** `own`: a directory on the same mount as `own/data`, which programs see as `data`. With `unsynced`, new names wait there. */
  constructor(data: string, own: string, journal: Journal, unsynced: UnsyncedNames | null) {
    this.#unsynced = unsynced;
    this.#data = data;
    this.#own = own;
    this.#journal = journal;
  }

  has(path: string): boolean {
    return path.startsWith(`${this.#data}/`);
  }

  /** How many links of the inode are those of the supervisor. */
  keptLinks(inode: number): number {
    return this.#keptLinks.get(inode) ?? 0;
  }

  /** Runs `change`, which makes, removes or replaces the name `path`, and returns whether it succeeded. `from`: its source in a rename. */
  record(path: string, from: string | null, change: () => boolean): void {
    const target = this.#real(path);
    const before = statusAt(target);
    const kept = before === undefined || before.isDirectory() ? null : this.#keep(target, before.ino);
    if (!change()) return kept?.release();
    const undo = (): void => {
      if (from !== null && this.has(from)) renameSync(target, this.#real(from));
      else rmSync(target, { recursive: true, force: true });
      if (before?.isDirectory() === true && from !== path) mkdirSync(target, { mode: before.mode });
      if (kept !== null) renameSync(kept.path, target);
      kept?.release();
    };
    this.#add(
      { commit: () => kept?.release(), undo },
      from !== null && this.has(from) ? [target, this.#real(from)] : [target],
    );
  }

  /** Call it when `open` has made a file. */
  recordNewFile(path: string, inode: number): void {
    this.#add({ inode, undo: () => rmSync(this.#real(path), { force: true }) }, [this.#real(path)]);
  }

  /** Call it when two names have changed places. */
  recordExchange(path: string, other: string): void {
    const one = this.#real(path);
    const two = this.#real(other);
    const spare = `${this.#own}/exchanged`;
    const undo = (): void => {
      renameSync(one, spare);
      renameSync(two, one);
      renameSync(spare, two);
    };
    if (path !== other) this.#add({ undo }, [one, two]);
  }

  #add(entry: JournalEntry, paths: readonly string[]): void {
    const unsynced = this.#unsynced;
    if (unsynced === null) return this.#journal.add(entry);
    const change = { ...entry, paths, folders: paths.flatMap((path) => statusAt(dirname(path))?.ino ?? []) };
    unsynced.add(change);
    // A removal makes no new name, so the journal saves it as usual.
    if (paths.every((path) => statusAt(path) === undefined))
      this.#journal.add({ commit: () => unsynced.save([change]) });
  }

  #keep(target: string, inode: number): Readonly<{ path: string; release: () => void }> {
    const path = `${this.#own}/kept-${this.#journal.tick()}`;
    linkSync(target, path);
    this.#keptLinks.set(inode, this.keptLinks(inode) + 1);
    const release = (): void => {
      rmSync(path, { force: true });
      if (this.keptLinks(inode) === 1) this.#keptLinks.delete(inode);
      else this.#keptLinks.set(inode, this.keptLinks(inode) - 1);
    };
    return { path, release };
  }

  #real(path: string): string {
    return `${this.#own}/data${path.slice(this.#data.length)}`;
  }
}

/** Undefined: the path leads nowhere, for whatever reason. The program's own call will say which. */
export function statusAt(path: string): Stats | undefined {
  return orElse(() => lstatSync(path, { throwIfNoEntry: false }), undefined);
}
