import { invariant } from '#foundation';

/** A change of a name or of the blocks of a file. `inode`: the file whose data cannot be read without it. */
export type JournalEntry = Readonly<{ inode?: number; commit?: () => void; undo?: () => void }>;

/** The changes that reach the disk in order, as in ext4. It also numbers the moments of all changes and syncs of a disk. */
export class Journal {
  #entries: (JournalEntry & Readonly<{ at: number }>)[] = [];
  #now = 0;
  readonly #onFirstEntry: () => void;

  constructor(onFirstEntry: () => void) {
    this.#onFirstEntry = onFirstEntry;
  }

  /** The moment of each change that is not on the disk yet. */
  get moments(): readonly number[] {
    return this.#entries.map(({ at }) => at);
  }

  /** A moment after all earlier ones. */
  tick(): number {
    return ++this.#now;
  }

  add(entry: JournalEntry, at: number = this.tick()): void {
    invariant(at > (this.#entries.at(-1)?.at ?? 0), 'the journal is in the order of its moments');
    if (this.#entries.push({ ...entry, at }) === 1) this.#onFirstEntry();
  }

  hasEntryOf(inode: number): boolean {
    return this.#entries.some((entry) => entry.inode === inode);
  }

  commitBefore(moment: number): void {
    if (this.#entries.length === 0) return;
    const due = this.#entries.filter(({ at }) => at < moment);
    this.#entries = this.#entries.slice(due.length);
    for (const { commit } of due) commit?.();
  }

  undoAll(): void {
    for (const { undo } of this.#entries.splice(0).toReversed()) undo?.();
  }
}
