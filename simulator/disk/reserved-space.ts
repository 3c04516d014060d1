import { inPages, pageBytes, type Range } from './file-content.ts';

/** The blocks that `fallocate` has given to each inode. They are only noted, because real ones would take memory. */
export class ReservedSpace {
  readonly #ranges = new Map<number, readonly Range[]>();

  add(inode: number, range: Range): void {
    const { from, to } = inPages(range);
    const ranges = this.#ranges.get(inode) ?? [];
    const joined = ranges.filter((other) => other.from <= to && other.to >= from);
    const whole = {
      from: Math.min(from, ...joined.map((one) => one.from)),
      to: Math.max(to, ...joined.map((one) => one.to)),
    };
    this.#ranges.set(inode, [...ranges.filter((other) => !joined.includes(other)), whole]);
  }

  /** A block that is only partly in the range stays. */
  remove(inode: number, range: Range): void {
    const from = Math.ceil(range.from / pageBytes) * pageBytes;
    const to = Math.floor(range.to / pageBytes) * pageBytes;
    const ranges = this.#ranges.get(inode);
    if (ranges === undefined || from >= to) return;
    const parts = ranges.flatMap((one) => [
      { from: one.from, to: Math.min(one.to, from) },
      { from: Math.max(one.from, to), to: one.to },
    ]);
    this.#ranges.set(
      inode,
      parts.filter((part) => part.from < part.to),
    );
  }

  /** The end of the reserved space that has this offset; the offset itself if none has. */
  endAt(inode: number, offset: number): number {
    return this.#ranges.get(inode)?.find(({ from, to }) => from <= offset && offset < to)?.to ?? offset;
  }
}
