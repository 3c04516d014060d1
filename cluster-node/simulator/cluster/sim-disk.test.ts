import { expect, test } from 'vitest';
import { SimDisk } from './sim-disk.ts';
import { VirtualTime } from './virtual-time.ts';

const appends = 3_000;

/** A disk on which append k wrote the number k in four bytes. */
function filledDisk(): SimDisk {
  const time = new VirtualTime();
  const disk = new SimDisk(time, 7, { syncMinMs: 1, syncMaxMs: 2 });
  for (let number = 0; number < appends; number += 1) {
    const bytes = Buffer.alloc(4);
    bytes.writeUInt32BE(number);
    const ends: string[] = [];
    disk.append(
      bytes,
      () => ends.push('durable'),
      () => ends.push('done'),
    );
    while (time.step());
    expect(ends).toEqual(['durable', 'done']);
  }
  return disk;
}

function numbersIn(bytes: Buffer): number[] {
  return Array.from({ length: Math.floor(bytes.length / 4) }, (_, place) => bytes.readUInt32BE(place * 4));
}

test('a disk keeps thousands of appends in order', () => {
  expect(numbersIn(filledDisk().read())).toEqual(Array.from({ length: appends }, (_, number) => number));
});

test.each([0, 1, 2_000, 4 * appends - 1, 4 * appends])('a disk is truncated to its first %d bytes', (sizeBytes) => {
  const disk = filledDisk();
  const before = disk.read();
  disk.truncate(sizeBytes);
  expect(disk.read().equals(before.subarray(0, sizeBytes))).toBe(true);
});

test('corruption changes one byte, never in the last two appends', () => {
  const disk = filledDisk();
  const before = disk.read();
  expect(disk.corrupt(0.999_999)).toBe(true);
  const after = disk.read();
  const damaged = [...after.keys()].filter((place) => after[place] !== before[place]);
  expect(damaged).toEqual([4 * (appends - 2) - 1]);
});

test('a crash can garble a write, which keeps its full length but has a changed digit', () => {
  const written = Buffer.from('[{"instance":17}]');
  const diskAfter = (garbled: number): string => {
    const disk = new SimDisk(new VirtualTime(), 7, { syncMinMs: 1, syncMaxMs: 2, garbled });
    disk.append(
      written,
      () => {},
      () => {},
    );
    expect(disk.crash(0.5)).toBe(garbled === 1 ? 'garbled' : 'torn');
    return disk.read().toString();
  };
  expect(diskAfter(1)).toBe('[{"instance":07}]');
  expect(diskAfter(0)).toBe('[{"insta');
});
