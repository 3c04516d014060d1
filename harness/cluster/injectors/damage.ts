import { stat, truncate } from 'node:fs/promises';
import { relative } from 'node:path';
import { invariant } from '#foundation';
import type { Clock } from '#interfaces';
import { dataFiles, readBytes, writeBytes } from './data-files.ts';
import type { FaultyNode } from './faulty-node.ts';
import { waitOnClock } from './wait-on-clock.ts';
import { contentsOf, fileBytesMax, haveChanged, type WrittenByte, writtenPlaces } from './written-places.ts';

/** A change to a file of a killed node. A node that reads the byte `at` meets it. */
export type Damage = WrittenByte &
  Readonly<{
    text: string;
    /** Undoes it, unless the node has changed that part of the file. Returns what it did. Absent: a node has to survive this damage. */
    repair?(isRunning: boolean): Promise<string | null>;
  }>;

/** A running node and its data. `isSpared`: whether to leave a file alone. */
export type DamageTarget = Readonly<{
  node: FaultyNode;
  directory: string;
  isSpared: (path: string) => boolean;
  clock: Clock;
}>;

/** Waits for a suitable write, kills the node and damages its data. Null: there was none, and the node may still run. */
export type Inflict = (target: DamageTarget, signal: AbortSignal) => Promise<Damage | null>;

const writeTimeoutMs = 4_000;
const compareEveryMs = 300;
const lookEveryMs = 10;
/** A flipped bit is repaired if so many bytes on each side are unchanged. */
const surroundingBytes = 16;

/** Flips a bit that the node has written. */
export const flipBit: Inflict = async (target, signal) => {
  const place = await killAfterWrites(target, signal);
  if (place === null) return null;
  const { path, at } = place;
  const from = Math.max(0, at - surroundingBytes);
  const damaged = await readBytes(path, from, 2 * surroundingBytes + 1);
  const good = damaged.readUInt8(at - from);
  damaged[at - from] = good ^ 0x10;
  await writeBytes(path, at, Buffer.of(good ^ 0x10));
  const where = `byte ${at} of ${relative(target.directory, path)}`;
  const repair = async (): Promise<string | null> => {
    if (!damaged.equals(await readBytes(path, from, damaged.length))) return null;
    await writeBytes(path, at, Buffer.of(good));
    return `the flipped bit in ${where}`;
  };
  return { path, at, text: `one bit of ${where} was flipped`, repair };
};

/** Cuts a file off within bytes that the node has written. A node cannot notice this if the cut falls on a record boundary. */
export const cutShort: Inflict = async (target, signal) => {
  const place = await killAfterWrites(target, signal);
  const size = place === null ? 0 : (await stat(place.path)).size;
  if (place === null || size > fileBytesMax) return null;
  const { path, at } = place;
  const lost = await readBytes(path, at, size - at);
  await truncate(path, at);
  const what = `the last ${lost.length} bytes of ${relative(target.directory, path)}`;
  const repair = async (isRunning: boolean): Promise<string | null> => {
    if (isRunning || (await stat(path).catch(() => null))?.size !== at) return null;
    await writeBytes(path, at, lost);
    return what;
  };
  return { path, at: Math.max(0, at - 1), text: `${what} were removed`, repair };
};

/**
 * Kills the node at the start of a write, and then writes only the first sectors of it. A power failure can leave exactly this. The call
 * never returned, so the node has promised nothing about it.
 */
export const tearWrite: Inflict = async ({ node, directory, isSpared, clock }, signal) => {
  const { calls } = node;
  invariant(calls !== undefined, 'a torn write targets nodes that can be traced', { node: node.node });
  const sparedInodes = (await dataFiles(directory)).flatMap(({ path, status }) => (isSpared(path) ? status.ino : []));
  const tears = { device: (await stat(directory)).dev, sparedInodes };
  const halted = async () => (await calls.hits())[0]?.first?.torn;
  await calls.arm([{ call: 'write', files: null, nth: 1, delayMs: 0, outcome: 'halt-before', tears }]);
  try {
    await waitOnClock(clock, async () => (await halted()) !== undefined, {
      timeoutMs: writeTimeoutMs,
      everyMs: lookEveryMs,
      signal,
    });
  } finally {
    await calls.disarm();
    if ((await halted()) !== undefined) await node.kill();
  }
  const torn = await halted();
  const path = (await dataFiles(directory)).find(({ status }) => status.ino === torn?.inode)?.path;
  if (torn === undefined || path === undefined) return null;
  const { at, lengthBytes } = torn;
  const kept = Buffer.from(torn.kept, 'base64');
  // On real nodes, another thread may have written to the same place before it was halted.
  if ((await readBytes(path, at, kept.length)).toString('base64') !== torn.replaced) return null;
  await writeBytes(path, at, kept);
  const text = `a write of ${lengthBytes} bytes at byte ${at} of ${relative(directory, path)} was torn after ${kept.length}`;
  return { path, at, text };
};

/** Waits until the node has written twice, and kills it. Returns a place in the earlier write. */
async function killAfterWrites(
  { node, directory, isSpared, clock }: DamageTarget,
  signal: AbortSignal,
): Promise<WrittenByte | null> {
  const first = await contentsOf(directory, isSpared);
  let second = first;
  const hasPlace = async (): Promise<boolean> => {
    await clock.sleep(compareEveryMs, signal);
    const now = await contentsOf(directory, isSpared);
    if (haveChanged(second, now) && writtenPlaces(first, second, now).length > 0) return true;
    second = now;
    return false;
  };
  if (!(await waitOnClock(clock, hasPlace, { timeoutMs: writeTimeoutMs, everyMs: lookEveryMs, signal }))) return null;
  await node.kill();
  return writtenPlaces(first, second, await contentsOf(directory, isSpared))[0] ?? null;
}
