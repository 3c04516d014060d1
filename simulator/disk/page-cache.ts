/**
 * The page cache of a node. Programs read and write real files in memory, which always have the latest content. For each file with changes, an
 * `UnsyncedFile` keeps the older versions that the disk may still have. A sync forgets those from before its beginning, and only at its end. Names,
 * new blocks and set sizes reach the disk in the order of the journal. A power failure keeps a prefix of the journal, and picks among the
 * versions of each page. So what a finished sync has covered is never lost. It does not cover the pages of an earlier sync that failed.
 */
import { invariant } from '#foundation';
import { type FileContent, type Range, wholeFile } from './file-content.ts';
import type { Journal } from './journal.ts';
import type { PowerLoss } from './power-loss.ts';
import { UnsyncedFile } from './unsynced-file.ts';

/** What a sync is asked for. `isDataOnly`: as with `fdatasync`, which writes the journal only if the data needs it. */
export type SyncRequest =
  | Readonly<{ parts: readonly Readonly<{ inode: number; range: Range }>[]; isDataOnly: boolean }>
  | 'everything';

const spareMax = 16;

/** All that a disk has not written yet: the changes to its files, and its journal. */
export class PageCache {
  readonly #journal: Journal;
  readonly #files = new Map<number, UnsyncedFile>();
  /** Files that were synced since the last commit. They stay open, because a log is written again at once. */
  readonly #spare = new Map<number, FileContent>();

  constructor(journal: Journal) {
    this.#journal = journal;
  }

  /** Call it before each change to a file. */
  file(inode: number, open: () => FileContent): UnsyncedFile {
    const known = this.#files.get(inode);
    if (known !== undefined) return known;
    const file = new UnsyncedFile(this.#spare.get(inode) ?? open(), inode, this.#journal);
    this.#spare.delete(inode);
    this.#files.set(inode, file);
    return file;
  }

  /** Returns the function that ends the sync. Nothing is durable before that, or if the sync is not done. */
  beginSync(request: SyncRequest): (isDone: boolean) => void {
    const { parts, isDataOnly } =
      request === 'everything'
        ? { parts: Array.from(this.#files.keys(), (inode) => ({ inode, range: wholeFile })), isDataOnly: false }
        : request;
    const syncs = parts
      .map(({ inode, range }) => this.#files.get(inode)?.beginSync(range))
      .filter((sync) => sync !== undefined);
    const needsJournal =
      !isDataOnly ||
      syncs.some((sync) => sync.needsJournal) ||
      parts.some(({ inode }) => this.#journal.hasEntryOf(inode));
    const at = this.#journal.tick();
    return (isDone) => {
      if (isDone && needsJournal) this.#journal.commitBefore(at);
      for (const { end } of syncs) end(isDone);
      this.#putSettledAside();
    };
  }

  /** Call it when a sync of a file returns an error. Returns whether it had pages to write. */
  failSync(inode: number, range: Range): boolean {
    return this.#files.get(inode)?.failSync(range) === true;
  }

  /** Call it when no program is left that could have a mapping. */
  unmapAll(): void {
    for (const file of this.#files.values()) file.unmap();
  }

  commit(): void {
    this.#journal.commitBefore(this.#journal.tick());
    this.#putSettledAside();
    this.#closeSpare();
  }

  losePower(loss: PowerLoss): void {
    const { moments } = this.#journal;
    const lostFrom = moments[loss.entries(moments.length)] ?? Number.POSITIVE_INFINITY;
    this.#journal.commitBefore(lostFrom);
    const left = new Map(Array.from(this.#files.values(), (file) => [file, new Map<number, Buffer>()]));
    const dirty = [...left]
      .flatMap(([file, pages]) => file.dirtyPages(lostFrom).map((page) => ({ ...page, pages })))
      .toSorted((a, b) => a.changedAt - b.changedAt || a.page - b.page);
    const contents = loss.pages(dirty);
    invariant(contents.length === dirty.length, 'a power failure decides about each dirty page');
    dirty.forEach(({ page, pages }, index) => pages.set(page, contents[index] as Buffer));
    for (const [file, pages] of left) file.restore(pages, loss.size(file.sizes(lostFrom)));
    this.#journal.undoAll();
    this.#putSettledAside();
    this.#closeSpare();
  }

  #putSettledAside(): void {
    for (const [inode, file] of this.#files) {
      if (!file.isSettled && !file.content.isDeleted) continue;
      invariant(!this.#spare.has(inode), 'the page cache has each file once');
      this.#spare.set(inode, file.content);
      this.#files.delete(inode);
    }
    if (this.#spare.size > spareMax) this.#closeSpare();
  }

  #closeSpare(): void {
    for (const content of this.#spare.values()) content.close();
    this.#spare.clear();
  }
}
