import { closeSync, ftruncateSync, openSync, readSync, writeSync } from 'node:fs';
import { NativeBuffer, syscall } from '#simulator/tracer';
import { SEEK_DATA, SEEK_END, SEEK_HOLE, SYS } from '#simulator/tracer/constants';
import { stat } from '#simulator/tracer/structures';
import { type FileContent, inPages, pageBytes, type Range } from './file-content.ts';

const status = new NativeBuffer(stat.sizeof);
const chunk = Buffer.alloc(64 * pageBytes);
const chunkPages = Array.from({ length: 64 }, (_, index) => chunk.subarray(index * pageBytes, (index + 1) * pageBytes));

/** A file in the memory file system of a node. */
export class StoredFile implements FileContent {
  readonly #file: number;

  constructor(path: string) {
    this.#file = openSync(path, 'r'); // a file that is open for writing cannot be executed
  }

  get size(): number {
    return syscall(SYS.lseek, this.#file, 0, SEEK_END);
  }

  get isDeleted(): boolean {
    syscall(SYS.fstat, this.#file, status.address);
    return stat.st_nlink.get(status.bytes) === 0;
  }

  *pagesIn(range: Range): Generator<readonly [number, Buffer]> {
    const { from, to } = inPages(range);
    for (let page = from; page < to; ) {
      page = syscall(SYS.lseek, this.#file, page, SEEK_DATA);
      if (page < 0 || page >= to) return;
      // The search for a hole takes as long as the file is, so a short range goes page by page.
      const hole = to - page <= chunk.length ? page + 1 : syscall(SYS.lseek, this.#file, page, SEEK_HOLE);
      const end = inPages({ from: page, to: Math.min(hole, to) }).to;
      while (page < end) {
        const length = Math.min(chunk.length, end - page);
        chunk.fill(0, readSync(this.#file, chunk, 0, length, page), length);
        for (const bytes of chunkPages.slice(0, length / pageBytes)) {
          yield [page, bytes];
          page += pageBytes;
        }
      }
    }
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
