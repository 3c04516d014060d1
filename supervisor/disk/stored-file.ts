import { closeSync, fstatSync, ftruncateSync, openSync, readSync, writeSync } from 'node:fs';
import { syscall } from '#tracer';
import { CALL } from '../linux.ts';
import { type FileContent, inPages, pageBytes, type Range } from './file-content.ts';

const SEEK = { DATA: 3, HOLE: 4 } as const;
const lastRead = Buffer.alloc(pageBytes);

/** A file in the memory file system of a node. */
export class StoredFile implements FileContent {
  readonly #file: number;

  constructor(path: string) {
    this.#file = openSync(path, 'r'); // a file that is open for writing cannot be executed
  }

  get size(): number {
    return fstatSync(this.#file).size;
  }

  get isDeleted(): boolean {
    return fstatSync(this.#file).nlink === 0;
  }

  *pagesIn(range: Range): Generator<number> {
    const { from, to } = inPages(range);
    for (let page = from; page < to; ) {
      page = syscall(CALL.lseek, this.#file, page, SEEK.DATA);
      if (page < 0 || page >= to) return;
      // The search for a hole takes as long as the file is.
      const end = to - page <= 64 * pageBytes ? page + 1 : syscall(CALL.lseek, this.#file, page, SEEK.HOLE);
      for (; page < Math.min(end, to); page += pageBytes) yield page;
    }
  }

  peek(page: number): Buffer {
    const length = readSync(this.#file, lastRead, 0, pageBytes, page);
    return length === pageBytes ? lastRead : lastRead.fill(0, length);
  }

  replace(pages: ReadonlyMap<number, Buffer>, size: number): void {
    const file = openSync(`/proc/self/fd/${this.#file}`, 'r+');
    for (const [page, bytes] of pages) if (page < size) writeSync(file, bytes, 0, pageBytes, page);
    ftruncateSync(file, size);
    closeSync(file);
  }

  close(): void {
    closeSync(this.#file);
  }
}
