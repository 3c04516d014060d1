/** The ways in which a power failure picks among the states that the disk may have. */
import type { Rng } from '#foundation';
import { sectorBytes } from './file-content.ts';
import type { DirtyPage } from './unsynced-file.ts';

export type PowerLoss = Readonly<{
  /** How many of the unwritten changes in the journal survive. */
  entries(count: number): number;
  /** The content of each page. They are of all files, in the order of their last changes. */
  pages(dirty: readonly DirtyPage[]): readonly Buffer[];
  /** `sizes` are those that the file has had, from the synced one up. */
  size(sizes: readonly number[]): number;
}>;

/** Nothing survives that was not synced. */
export const totalLoss: PowerLoss = {
  entries: () => 0,
  pages: (dirty) => dirty.map(({ versions }) => first(versions)),
  size: first,
};

/** The fault `power` on real nodes loses all unsynced contents, and may keep the new names of files. */
export const realLosses: readonly PowerLoss[] = [totalLoss, { ...totalLoss, entries: (count) => count }];

/** A kind that is listed twice is twice as common. */
export function powerLosses(rng: Rng): readonly PowerLoss[] {
  return [totalLoss, totalLoss, reordered(rng), reordered(rng), torn(rng), scattered(rng)];
}

/** The later pages survive without the earlier ones. An append leaves zeros. */
function reordered(rng: Rng): PowerLoss {
  return {
    entries: (count) => rng.int(0, count),
    pages: (dirty) => {
      const lost = rng.int(1, Math.max(1, dirty.length - 1));
      return dirty.map(({ versions }, index) => (index < lost ? first(versions) : last(versions)));
    },
    size: last,
  };
}

/** The disk writes in order, and stops at some sector. */
function torn(rng: Rng): PowerLoss {
  return {
    entries: (count) => rng.int(0, count),
    pages: (dirty) => {
      const changed = dirty.flatMap(({ versions }, index) =>
        sectorsOf(first(versions), last(versions)).map((at) => ({ index, at })),
      );
      const stop = changed[rng.int(1, Math.max(1, changed.length - 1))] ?? { index: 0, at: 0 };
      return dirty.map(({ versions }, index) => {
        if (index !== stop.index) return index < stop.index ? last(versions) : first(versions);
        return Buffer.concat([last(versions).subarray(0, stop.at), first(versions).subarray(stop.at)]);
      });
    },
    size: (sizes) => anySize(sizes, rng),
  };
}

/** Each sector has any of its versions. */
function scattered(rng: Rng): PowerLoss {
  return {
    entries: (count) => rng.int(0, count),
    pages: (dirty) =>
      dirty.map(({ versions }) => {
        const page = Buffer.from(first(versions));
        for (let at = 0; at < page.length; at += sectorBytes) rng.pick(versions).copy(page, at, at, at + sectorBytes);
        return page;
      }),
    size: (sizes) => anySize(sizes, rng),
  };
}

/** The size grows with each write, or as the blocks of a write reach the disk. */
function anySize(sizes: readonly number[], rng: Rng): number {
  const least = Math.floor(first(sizes) / sectorBytes) + 1;
  const most = Math.ceil(last(sizes) / sectorBytes) - 1;
  if (least <= most && rng.fraction() < 0.5) return rng.int(least, most) * sectorBytes;
  return rng.fraction() < 0.5 ? last(sizes) : rng.pick(sizes);
}

/** The offsets of the sectors in which two versions of a page differ. */
function sectorsOf(old: Buffer, now: Buffer): readonly number[] {
  const offsets = Array.from({ length: old.length / sectorBytes }, (_, sector) => sector * sectorBytes);
  return offsets.filter((at) => old.compare(now, at, at + sectorBytes, at, at + sectorBytes) !== 0);
}

function first<T>(states: readonly T[]): T {
  return states[0] as T; // there is always the synced one
}

function last<T>(states: readonly T[]): T {
  return states.at(-1) as T;
}
