export const pageBytes = 4096;
/** A disk writes a sector completely or not at all. */
export const sectorBytes = 512;
export const blankPage: Buffer = Buffer.alloc(pageBytes);

/** The bytes of a file from `from` up to `to`, which is not included. */
export type Range = Readonly<{ from: number; to: number }>;

export const wholeFile: Range = { from: 0, to: Number.POSITIVE_INFINITY };

/** A file as programs see it now. A page is named by its offset. */
export interface FileContent {
  readonly size: number;
  readonly isDeleted: boolean;
  /** The pages that touch the range and are not holes. Zeros follow the end of the file. The next page may overwrite the bytes. */
  pagesIn(range: Range): Iterable<readonly [page: number, bytes: Buffer]>;
  replace(pages: ReadonlyMap<number, Buffer>, size: number): void;
  close(): void;
}

/** The pages that the range touches. */
export function inPages({ from, to }: Range): Range {
  const start = from - (from % pageBytes);
  return { from: start, to: to > from ? Math.ceil(to / pageBytes) * pageBytes : start };
}
