import { invariant } from '#foundation';
import { blankPage, type FileContent, inPages, pageBytes, type Range, wholeFile } from './file-content.ts';
import type { Journal } from './journal.ts';

/** What a page held until a moment. `needsJournal`: the change at that moment took or freed a block. */
type Version = { readonly bytes: Buffer; until: number; needsJournal: boolean };

/** A page that the disk may have in any of several versions. The first is synced, and the last was made at `changedAt`. */
export type DirtyPage = Readonly<{ page: number; changedAt: number; versions: readonly Buffer[] }>;

/** A sync of one file that has begun. `needsJournal`: its data cannot be read without a new size or new blocks. */
export type FileSync = Readonly<{ needsJournal: boolean; end: (isDone: boolean) => void }>;

/** A page that is never synced must not fill the memory. It keeps its synced version and the latest ones. */
const versionsMax = 4;

/** A file with changes that are not synced. It keeps what they replaced, which is what the disk may still have. */
export class UnsyncedFile {
  readonly content: FileContent;
  readonly #inode: number;
  readonly #journal: Journal;
  readonly #pages = new Map<number, Version[]>();
  /** The pages that a failed sync has marked clean, with its moment. Only a new change makes them dirty again. */
  readonly #dropped = new Map<number, number>();
  #syncedSize: number;
  /** The sizes that writes have given it since. */
  #sizes: Readonly<{ at: number; size: number }>[] = [];
  /** The moments whose state is on its way to the disk, in order. */
  readonly #awaited: number[] = [];
  /** Writes through a mapping make no call. They show in a comparison with this copy, which leaves out holes. Null: not mapped. */
  #seen: Map<number, Buffer> | null = null;

  /** Call it before the first change. */
  constructor(content: FileContent, inode: number, journal: Journal) {
    this.content = content;
    this.#inode = inode;
    this.#journal = journal;
    this.#syncedSize = content.size;
  }

  /** Whether a power failure cannot change it, now or before its next call. */
  get isSettled(): boolean {
    return this.#pages.size + this.#sizes.length + this.#awaited.length === 0 && this.#seen === null;
  }

  get #size(): number {
    return this.#sizes.at(-1)?.size ?? this.#syncedSize;
  }

  /** Call it before a program can write to the file through a mapping. */
  map(): void {
    if (this.#seen !== null) return;
    this.#seen = new Map();
    this.#dropped.clear();
    this.#see(wholeFile);
  }

  unmap(): void {
    this.#noticeChanges(wholeFile);
    this.#seen = null;
  }

  /** `run` makes the write, and returns the number of bytes or a negative error. */
  write(range: Range, run: () => number): number {
    const before = this.#read(range);
    const written = run();
    if (written <= 0) return written;
    const at = this.#journal.tick();
    const { from, to } = inPages({ from: range.from, to: range.from + written });
    for (let page = from; page < to; page += pageBytes) this.#keep(page, before.get(page) ?? blankPage, at, false);
    const size = range.from + written;
    if (size > this.#size) this.#sizes.push({ at, size });
    this.#see({ from, to });
    return written;
  }

  /** `run` gives the file this size, and returns 0 or a negative error. */
  resize(size: number, run: () => number): number {
    return this.#free({ from: size, to: this.content.size }, size, run);
  }

  /** `run` makes a hole, and returns 0 or a negative error. */
  punch(range: Range, run: () => number): number {
    return this.#free(range, null, run);
  }

  /** The sync covers the pages of the range as they are now, whatever is written before its end. */
  beginSync(range: Range): FileSync {
    this.#noticeChanges(range);
    const { from, to } = inPages(range);
    const at = this.#journal.tick();
    const isGrown = to > this.#syncedSize && this.#sizes.length > 0;
    const hasNewBlocks = this.#pagesIn(range).some(([, versions]) => versions.some((old) => old.needsJournal));
    this.#awaited.push(at);
    return {
      needsJournal: isGrown || hasNewBlocks,
      end: (isDone) => {
        this.#stopAwaiting(at);
        if (!isDone) return;
        this.#forgetVersions(range, at);
        const size = this.#sizes.findLast((grown) => grown.at < at)?.size ?? 0;
        if (from < size) this.#syncedSize = Math.max(this.#syncedSize, Math.min(size, to));
        this.#sizes = this.#sizes.filter((grown) => grown.at > at || grown.size > this.#syncedSize);
      },
    };
  }

  /**
   * Linux marks a page clean before it writes it, and does not undo that after an error. So reads still see the page, but no later sync saves
   * it. A mapped file is spared, because a program could write the same bytes again without our notice. Returns whether a page was dirty.
   */
  failSync(range: Range): boolean {
    const dirty = this.#pagesIn(range).filter(([page]) => !this.#dropped.has(page));
    if (this.#seen === null) {
      const at = this.#journal.tick();
      for (const [page] of dirty) this.#dropped.set(page, at);
    }
    return dirty.length > 0;
  }

  /** What the disk may have, if the journal is lost from the moment `lostFrom` on. An overwrite does not wait for the journal. */
  dirtyPages(lostFrom: number): readonly DirtyPage[] {
    this.#noticeChanges(wholeFile);
    return Array.from(this.#pages, ([page, olds]) => {
      const blocked = this.#dropped.has(page)
        ? 0
        : olds.findIndex(({ until, needsJournal }) => needsJournal && until >= lostFrom);
      const versions = [...olds.map(({ bytes }) => bytes), this.#copyPage(page)];
      const changedAt = olds.at(-1)?.until ?? 0;
      return { page, changedAt, versions: blocked < 0 ? versions : versions.slice(0, blocked + 1) };
    });
  }

  /** The sizes that the disk may have, from the synced one up. */
  sizes(lostFrom: number): readonly number[] {
    return [this.#syncedSize, ...this.#sizes.filter(({ at }) => at < lostFrom).map(({ size }) => size)];
  }

  /** Gives the file the state that a power failure has left. */
  restore(pages: ReadonlyMap<number, Buffer>, size: number): void {
    this.content.replace(pages, size);
    this.#pages.clear();
    this.#dropped.clear();
    [this.#syncedSize, this.#sizes] = [size, []];
    this.#seen?.clear();
    this.#see(wholeFile);
  }

  /** Freed blocks and a set size reach the disk with the journal, also if the data before them does not. */
  #free(range: Range, size: number | null, run: () => number): number {
    const before = this.#read(range);
    const result = run();
    if (result < 0) return result;
    const at = this.#journal.tick();
    for (const [page, bytes] of before) this.#keep(page, bytes, at, true);
    for (const page of before.keys()) this.#seen?.set(page, this.#copyPage(page));
    if (size !== null) this.#sizes.push({ at, size });
    this.#awaited.push(at);
    const commit = (): void => {
      this.#stopAwaiting(at);
      this.#forgetVersions(range, at);
      if (size === null) return;
      this.#syncedSize = size;
      this.#sizes = this.#sizes.filter((grown) => grown.at > at);
    };
    this.#journal.add({ inode: this.#inode, commit, undo: () => this.#stopAwaiting(at) }, at);
    return result;
  }

  #read(range: Range): ReadonlyMap<number, Buffer> {
    this.#noticeChanges(range);
    const pages = new Map<number, Buffer>();
    for (const [page, bytes] of this.content.pagesIn(range)) pages.set(page, copyOf(bytes));
    return pages;
  }

  #copyPage(page: number): Buffer {
    const [found] = this.content.pagesIn({ from: page, to: page + 1 });
    return found === undefined ? blankPage : copyOf(found[1]);
  }

  /** A blank page may be a hole, so it counts as one. */
  #keep(page: number, bytes: Buffer, until: number, isFreed: boolean): void {
    const versions = this.#pages.get(page) ?? [];
    invariant(until >= (versions.at(-1)?.until ?? 0), 'the versions of a page are in order');
    this.#pages.set(page, versions);
    this.#dropped.delete(page);
    versions.push({ bytes, until, needsJournal: isFreed || bytes === blankPage });
    if (versions.length <= versionsMax) return;
    const [earlier, spare] = versions.slice(-versionsMax - 1) as [Version, Version];
    if ((this.#awaited.findLast((at) => at < spare.until) ?? -1) >= earlier.until) return;
    earlier.until = spare.until;
    earlier.needsJournal ||= spare.needsJournal;
    versions.splice(-versionsMax, 1);
  }

  #forgetVersions(range: Range, upTo: number): void {
    for (const [page, versions] of this.#pagesIn(range)) {
      if ((this.#dropped.get(page) ?? upTo) < upTo) continue;
      const first = versions.findIndex(({ until }) => until > upTo);
      if (first < 0) this.#pages.delete(page);
      else versions.splice(0, first);
    }
  }

  #pagesIn(range: Range): readonly (readonly [number, Version[]])[] {
    const { from, to } = inPages(range);
    return [...this.#pages].filter(([page]) => page >= from && page < to);
  }

  #stopAwaiting(at: number): void {
    const place = this.#awaited.indexOf(at);
    invariant(place >= 0, 'a sync or a journal entry ends once');
    this.#awaited.splice(place, 1);
  }

  /** Of those without a call. A size that it does not know was set by a fault, directly on the disk. */
  #noticeChanges(range: Range): void {
    const { size } = this.content;
    if (size !== this.#size) [this.#syncedSize, this.#sizes] = [size, []];
    if (this.#seen === null) return;
    const at = this.#journal.tick();
    for (const [page, now] of this.content.pagesIn(range)) {
      const old = this.#seen.get(page) ?? blankPage;
      if (old.equals(now)) continue;
      this.#keep(page, old, at, false);
      this.#seen.set(page, copyOf(now));
    }
  }

  #see(range: Range): void {
    if (this.#seen === null) return;
    for (const [page, bytes] of this.content.pagesIn(range)) this.#seen.set(page, copyOf(bytes));
  }
}

function copyOf(page: Buffer): Buffer {
  return page.equals(blankPage) ? blankPage : Buffer.from(page);
}
