import { open, readdir, stat, truncate } from 'node:fs/promises';
import { join } from 'node:path';

/** A change to a file that is not in use, and how to undo it. */
export type Damage = Readonly<{
  path: string;
  text: string;
  before: Readonly<{ at: number; bytes: Buffer }>;
  sizeBytes: number;
}>;

/** Below this size a file has only one or two writes. */
const sizeMinBytes = 4096;
const tornBytes = 100;
/** The number of intact bytes at the start of a torn write. */
const goodBytes = 6;

/** Flips a bit in the middle of the data. Null if there is too little data. */
export async function flipBit(directory: string): Promise<Damage | null> {
  const file = await mainFile(directory);
  if (file === null) return null;
  const at = Math.floor(file.sizeBytes / 2);
  const bytes = await read(file.path, at, 1);
  await write(file.path, at, Buffer.from([(bytes[0] ?? 0) ^ 0x10]));
  return { ...file, text: `one bit of byte ${at} was flipped`, before: { at, bytes } };
}

/** Removes the last quarter of the data. A node cannot notice this if the cut falls on a record boundary. */
export async function cutShort(directory: string): Promise<Damage | null> {
  const file = await mainFile(directory);
  if (file === null) return null;
  const at = Math.floor(file.sizeBytes * 0.75);
  const bytes = await read(file.path, at, file.sizeBytes - at);
  await truncate(file.path, at);
  return { ...file, text: `its last ${bytes.length} bytes were removed`, before: { at, bytes } };
}

/** Appends a torn write: the start of a record, followed by garbage. */
export async function tearLastWrite(directory: string): Promise<Damage | null> {
  const file = await mainFile(directory);
  if (file === null) return null;
  const torn = await read(file.path, 0, tornBytes);
  torn.fill(0xa5, goodBytes);
  await write(file.path, file.sizeBytes, torn);
  const text = `${tornBytes} bytes of a torn write were appended`;
  return { ...file, text, before: { at: file.sizeBytes, bytes: Buffer.alloc(0) } };
}

/** Whether there is enough to damage. */
export async function hasData(directory: string): Promise<boolean> {
  return (await mainFile(directory)) !== null;
}

export async function undo({ path, before, sizeBytes }: Damage): Promise<void> {
  await write(path, before.at, before.bytes);
  await truncate(path, sizeBytes);
}

/** The journal of a node, or the largest file of a system that has none. */
async function mainFile(directory: string): Promise<Readonly<{ path: string; sizeBytes: number }> | null> {
  const entries = await readdir(directory, { recursive: true, withFileTypes: true });
  const files = await Promise.all(
    entries
      .filter((entry) => entry.isFile())
      .map(async (entry) => {
        const path = join(entry.parentPath, entry.name);
        return { path, isJournal: path === join(directory, 'journal'), sizeBytes: (await stat(path)).size };
      }),
  );
  const [first] = files.toSorted(
    (one, other) => Number(other.isJournal) - Number(one.isJournal) || other.sizeBytes - one.sizeBytes,
  );
  return first === undefined || first.sizeBytes < sizeMinBytes
    ? null
    : { path: first.path, sizeBytes: first.sizeBytes };
}

async function read(path: string, at: number, sizeBytes: number): Promise<Buffer> {
  const file = await open(path, 'r');
  try {
    const bytes = Buffer.alloc(sizeBytes);
    await file.read(bytes, 0, sizeBytes, at);
    return bytes;
  } finally {
    await file.close();
  }
}

async function write(path: string, at: number, bytes: Buffer): Promise<void> {
  const file = await open(path, 'r+');
  try {
    await file.write(bytes, 0, bytes.length, at);
    await file.datasync();
  } finally {
    await file.close();
  }
}
