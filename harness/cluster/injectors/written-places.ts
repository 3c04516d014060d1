/** Finds bytes that a node has written by comparing its files at three times. That also works for mapped files. */
import { dataFiles, readBytes } from './data-files.ts';

/** A byte of a file. */
export type WrittenByte = Readonly<{ path: string; at: number }>;

/** The blocks of each file by their offsets, without those that have only filling. */
export type Contents = ReadonlyMap<string, Blocks>;
type Blocks = ReadonlyMap<number, Buffer>;

/** Only so much of a file is looked at. A sparse file may have terabytes. */
export const fileBytesMax: number = 2 ** 28;
const blockBytes = 2 ** 16;
const readBlocks = 16;
const candidatesMax = 2 ** 16;
/** Filling repeats a pattern of at most `periodBytes` over at least `runBytes`. */
const filling = { periodBytes: 16, runBytes: 48 } as const;

/**
 * One byte of each file that the node wrote between `first` and `second`, the best place for damage first. It is never in the last write to
 * an older file, because a node may take damage there for a torn write, and drop data that it has acknowledged.
 */
export function writtenPlaces(first: Contents, second: Contents, last: Contents): readonly WrittenByte[] {
  const places = [...second].flatMap(([path, blocks]) => {
    const before = first.get(path);
    const now = last.get(path);
    if (now === undefined) return [];
    const hasGoneOn = changedBytes(blocks, now).length > 0;
    if (!hasGoneOn && before !== undefined) return [];
    const written = changedBytes(before, blocks);
    const kept = written.filter((at) => byteAt(now, at) === byteAt(blocks, at));
    const at = middleOfData(kept, now) ?? middleOfData(written, now);
    // A node reads a log from end to end, while a page that it overwrites may be unused.
    const rank = hasGoneOn ? (kept.length === written.length ? 0 : 1) : 2;
    return at === undefined ? [] : [{ path, at, rank }];
  });
  return places.toSorted((one, other) => one.rank - other.rank).map(({ path, at }) => ({ path, at }));
}

/** Whether the node has written anything between the two. */
export function haveChanged(before: Contents, after: Contents): boolean {
  return [...after].some(([path, blocks]) => changedBytes(before.get(path), blocks).length > 0);
}

/** The files below `directory`, except the spared ones. */
export async function contentsOf(directory: string, isSpared: (path: string) => boolean): Promise<Contents> {
  const contents = new Map<string, Blocks>();
  for (const { path, status } of await dataFiles(directory)) {
    if (isSpared(path)) continue;
    const blocks = new Map<number, Buffer>();
    for (let from = 0; from < Math.min(status.size, fileBytesMax); from += readBlocks * blockBytes) {
      const bytes = await readBytes(path, from, readBlocks * blockBytes);
      for (let at = 0; at < bytes.length; at += blockBytes) {
        const block = bytes.subarray(at, at + blockBytes);
        if (!isFilling(block)) blocks.set(from + at, Buffer.from(block));
      }
    }
    contents.set(path, blocks);
  }
  return contents;
}

/** The offsets of the first bytes that differ. */
function changedBytes(before: Blocks | undefined, after: Blocks): readonly number[] {
  const changed: number[] = [];
  for (const [from, block] of after) {
    const old = before?.get(from);
    if (changed.length >= candidatesMax) break;
    if (old?.equals(block) === true) continue;
    for (let at = 0; at < block.length; at += 1) if (block[at] !== (old?.[at] ?? 0)) changed.push(from + at);
  }
  return changed;
}

/** The middle one of the offsets that are not in filling, such as unused space or the padding of a record. */
function middleOfData(offsets: readonly number[], blocks: Blocks): number | undefined {
  const { runBytes } = filling;
  const data = offsets.filter((offset) => {
    const at = offset % blockBytes;
    const block = blocks.get(offset - at);
    if (block === undefined || at >= block.length) return false;
    return (
      !isFilling(block.subarray(at, at + runBytes)) &&
      !isFilling(block.subarray(Math.max(0, at + 1 - runBytes), at + 1))
    );
  });
  return data[Math.floor(data.length / 2)];
}

function isFilling(bytes: Buffer): boolean {
  if (bytes.length < filling.runBytes) return false;
  for (let period = 1; period <= filling.periodBytes; period += 1) {
    if (bytes[0] === bytes[period] && bytes.compare(bytes, period, bytes.length, 0, bytes.length - period) === 0)
      return true;
  }
  return false;
}

function byteAt(blocks: Blocks, offset: number): number | undefined {
  return blocks.get(offset - (offset % blockBytes))?.[offset % blockBytes];
}
