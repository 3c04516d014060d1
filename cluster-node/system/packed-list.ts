/** How an item becomes a row of numbers, and back. All rows of a list have the same length, and `itemOf` must not keep its row. */
export type RowCodec<Item> = Readonly<{
  rowOf(item: Item): readonly number[];
  itemOf(row: readonly number[]): Item;
}>;

const firstPageBytes = 2 ** 10;
const pageBytesMax = 2 ** 16;
/** A mark and a double. */
const numberBytesMax = 9;
/** It precedes a number that is stored as a double. No step has this code. */
const doubleMark = 0;
/** The code of a smaller step has 31 bits. */
const stepMax = 2 ** 30 - 1;

type Page = { readonly bytes: Buffer; usedBytes: number };

/**
 * A list that grows at its end, takes a few bytes for an item, and makes each item anew when it is read. It stores the step from the same
 * number of the row before, which fits into one byte for most instances and rounds. Any other number is stored exactly too.
 */
export class PackedList<Item> implements Iterable<Item> {
  readonly #codec: RowCodec<Item>;
  readonly #pages: Page[] = [];
  #lastRow: readonly number[] = [];
  #length = 0;

  constructor(codec: RowCodec<Item>) {
    this.#codec = codec;
  }

  get length(): number {
    return this.#length;
  }

  get sizeBytes(): number {
    return this.#pages.reduce((sum, { bytes }) => sum + bytes.length, 0);
  }

  push(item: Item): void {
    const row = this.#codec.rowOf(item);
    const page = this.#pageWithRoom(row.length * numberBytesMax);
    for (let column = 0; column < row.length; column += 1) write(page, row[column] ?? 0, this.#lastRow[column] ?? 0);
    this.#lastRow = row;
    this.#length += 1;
  }

  *[Symbol.iterator](): Iterator<Item> {
    const row = this.#lastRow.map(() => 0);
    for (const { bytes, usedBytes } of this.#pages) {
      for (let at = 0; at < usedBytes; ) {
        at = readRow(bytes, at, row);
        yield this.#codec.itemOf(row);
      }
    }
  }

  #pageWithRoom(sizeBytes: number): Page {
    const last = this.#pages.at(-1);
    if (last !== undefined && last.usedBytes + sizeBytes <= last.bytes.length) return last;
    const pageBytes = Math.min(pageBytesMax, firstPageBytes * 2 ** this.#pages.length);
    const page = { bytes: Buffer.allocUnsafeSlow(Math.max(sizeBytes, pageBytes)), usedBytes: 0 };
    this.#pages.push(page);
    return page;
  }
}

/** The code of a step is 1 for 0, 2 for -1, 3 for 1, and so on. Each byte has 7 bits of it, and its highest bit says that more follow. */
function write(page: Page, number: number, before: number): void {
  const { bytes } = page;
  const step = number - before;
  if (!Number.isInteger(step) || Math.abs(step) > stepMax || before + step !== number) {
    bytes[page.usedBytes] = doubleMark;
    page.usedBytes = bytes.writeDoubleLE(number, page.usedBytes + 1);
    return;
  }
  let code = ((step << 1) ^ (step >> 31)) + 1;
  for (; code >= 0x80; code >>>= 7) bytes[page.usedBytes++] = code | 0x80;
  bytes[page.usedBytes++] = code;
}

/** Changes `row` into the next one, and returns the offset after it. */
function readRow(bytes: Buffer, start: number, row: number[]): number {
  let at = start;
  for (let column = 0; column < row.length; column += 1) {
    let byte = bytes[at++] ?? 0;
    if (byte === doubleMark) {
      row[column] = bytes.readDoubleLE(at);
      at += 8;
      continue;
    }
    let code = byte & 0x7f;
    for (let shift = 7; byte >= 0x80; shift += 7) {
      byte = bytes[at++] ?? 0;
      code |= (byte & 0x7f) << shift;
    }
    row[column] = (row[column] ?? 0) + (((code - 1) >>> 1) ^ -((code - 1) & 1));
  }
  return at;
}
