import type { JournalEntry } from './journal.ts';
import type { SyncRequest } from './page-cache.ts';

/** A change of one name, or of two in a rename. `folders`: the inodes of the folders that have them. */
export type NameChange = JournalEntry & Readonly<{ paths: readonly string[]; folders: readonly number[] }>;

/** Each change may keep a replaced file in memory, so the oldest ones reach the disk by themselves. */
const changesMax = 1024;

/** The changes of names on a disk that saves them only when their folder is synced. POSIX promises no more than that. */
export class UnsyncedNames {
  #changes: NameChange[] = [];

  add(change: NameChange): void {
    if (this.#changes.push(change) > changesMax) this.save(this.#changes.slice(0, 1));
  }

  /** Returns the function that saves what the sync covers. A rename is atomic, so either of its folders is enough. */
  beginSync(request: SyncRequest): () => void {
    const covered = this.#changes.filter(
      ({ folders }) => request === 'everything' || request.parts.some(({ inode }) => folders.includes(inode)),
    );
    return () => this.save(covered);
  }

  /** Saves these changes, and the earlier ones that they build on. */
  save(wanted: readonly NameChange[]): void {
    const due: NameChange[] = [];
    for (const change of this.#changes.toReversed())
      if (wanted.includes(change) || due.some((later) => buildsOn(later, change))) due.unshift(change);
    this.#changes = this.#changes.filter((change) => !due.includes(change));
    for (const { commit } of due) commit?.();
  }

  undoAll(): void {
    for (const { undo } of this.#changes.splice(0).toReversed()) undo?.();
  }
}

/** A name in a new folder does not save that folder. A file that is moved there does, because it must keep one of its names. */
function buildsOn(later: NameChange, earlier: NameChange): boolean {
  const needsFolder = earlier.paths.length > 1 || new Set(later.folders).size > 1;
  return later.paths.some((path) =>
    earlier.paths.some(
      (old) => old === path || old.startsWith(`${path}/`) || (needsFolder && path.startsWith(`${old}/`)),
    ),
  );
}
