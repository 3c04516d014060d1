import { closeSync, constants, openSync, readSync, statSync } from 'node:fs';
import { fileTextOrNull } from '#foundation';
import type { TornFiles, TornWrite } from '#interfaces';
import type { AnyArguments } from './call-arguments.ts';
import { RemoteMemory } from './memory.ts';
import { spansOf } from './spans.ts';

/** A disk writes a sector completely or not at all. */
const sectorBytes = 512;
/** A long write is torn within its first bytes. */
const seenBytesMax = 2 ** 16;

/**
 * What a power failure could leave of the write at which a thread stands: its bytes up to the end of a sector. Null: it goes to another file,
 * or no such cut would differ both from the whole write and from none of it.
 */
export function tornWrite(tid: number, args: AnyArguments, { device, sparedInodes }: TornFiles): TornWrite | null {
  const { descriptor, offset: ownOffset = -1, writeFlags = 0 } = args;
  const link = `/proc/${tid}/fd/${descriptor}`;
  const file = statSync(link, { throwIfNoEntry: false });
  if (file?.isFile() !== true || file.dev !== device || file.nlink === 0 || sparedInodes.includes(file.ino))
    return null;
  const [, position, flags] =
    /^pos:\s+(\d+)\s+flags:\s+(\d+)/.exec(fileTextOrNull(`/proc/${tid}/fdinfo/${descriptor}`) ?? '') ?? [];
  // `pwritev2` has flags that change the offset.
  if (position === undefined || flags === undefined || writeFlags !== 0) return null;
  const offset = ownOffset >= 0 ? ownOffset : Number(position);
  const at = (Number.parseInt(flags, 8) & constants.O_APPEND) === 0 ? offset : file.size;
  const { bytes, lengthBytes } = writtenBytes(new RemoteMemory(tid), args);
  const old = bytesAt(link, at, bytes.length);
  const differs = (byte: number, index: number): boolean => byte !== old[index];
  const [first, last] = [bytes.findIndex(differs), bytes.findLastIndex(differs)];
  const [firstSector, lastSector] = [Math.floor((at + first) / sectorBytes), Math.floor((at + last) / sectorBytes)];
  if (firstSector === lastSector) return null;
  const keptBytes = Math.ceil((firstSector + lastSector) / 2) * sectorBytes - at;
  const [kept, replaced] = [bytes.toString('base64', 0, keptBytes), old.toString('base64', 0, keptBytes)];
  return { inode: file.ino, at, lengthBytes, kept, replaced };
}

function writtenBytes(memory: RemoteMemory, args: AnyArguments): Readonly<{ bytes: Buffer; lengthBytes: number }> {
  const parts: Buffer[] = [];
  let lengthBytes = 0;
  for (const { address, length } of spansOf(memory, args)) {
    parts.push(memory.read(address, Math.max(0, Math.min(length, seenBytesMax - lengthBytes))));
    lengthBytes += length;
  }
  return { bytes: Buffer.concat(parts), lengthBytes };
}

function bytesAt(path: string, at: number, length: number): Buffer {
  const [file, bytes] = [openSync(path, 'r'), Buffer.alloc(length)];
  try {
    return bytes.subarray(0, readSync(file, bytes, 0, length, at));
  } finally {
    closeSync(file);
  }
}
