import { closeSync, constants, openSync, readlinkSync, readSync, statSync } from 'node:fs';
import { posix } from 'node:path';
import { fileTextOrNull } from '#foundation';
import type { CallKind, SystemCall, TornFiles, TornWrite } from '#interfaces';
import type { AnyArguments } from './call-arguments.ts';
import { callName, callNumbers } from './call-numbers.ts';
import { AT_FDCWD } from './constants.ts';
import { RemoteMemory } from './memory.ts';
import type { Registers } from './ptrace.ts';
import { spansOf } from './spans.ts';

/** The system calls of each kind. */
export const numbersOfKind: Readonly<Record<CallKind, readonly number[]>> = {
  write: callNumbers('write pwrite64 writev pwritev pwritev2'),
  sync: callNumbers('fsync fdatasync'),
  rename: callNumbers('rename renameat renameat2'),
  read: callNumbers('read pread64 readv preadv preadv2'),
};

const kinds = new Map(
  (['write', 'sync', 'rename', 'read'] as const).flatMap((kind) =>
    numbersOfKind[kind].map((call) => [call, kind] as const),
  ),
);

/** The call at which a thread stands. Null: it is of no known kind, or its descriptor is not open. */
export function stoppedCall(
  tid: number,
  registers: Registers,
  directory: string,
  tears?: TornFiles,
): SystemCall | null {
  const kind = kinds.get(registers.call);
  const name = callName(registers.call);
  const short = (path: string): string => (path.startsWith(`${directory}/`) ? path.slice(directory.length + 1) : path);
  if (kind === undefined) return null;
  const { descriptor = -1, oldFolder = AT_FDCWD, oldNameAt = 0, folder = AT_FDCWD, nameAt = 0 } = registers.args;
  if (kind === 'rename') {
    const from = pathAt(tid, oldFolder, oldNameAt);
    const to = pathAt(tid, folder, nameAt);
    return { kinds: [kind], name, path: short(from), to: short(to), isLog: false };
  }
  const path = fileOf(tid, descriptor);
  if (path === null) return null;
  const isBesideData = path !== short(path) && !/^data(?:\/|$)/.test(short(path));
  const isLog = isBesideData || (path.startsWith('/') && (path === fileOf(tid, 2) || path === fileOf(tid, 1)));
  const isAlsoSync = kind === 'write' && path.startsWith('/') && syncsEachWrite(tid, descriptor);
  const torn =
    kind === 'write' && tears !== undefined && path.startsWith('/') ? tornWrite(tid, registers.args, tears) : null;
  return {
    kinds: isAlsoSync ? ['write', 'sync'] : [kind],
    name,
    path: short(path),
    isLog,
    ...(torn !== null && { torn }),
  };
}

/** Whether a descriptor has `O_DSYNC`, which is a part of `O_SYNC`. */
export function syncsEachWrite(tid: number, descriptor: number): boolean {
  const flags = /^flags:\s+(\d+)/m.exec(fileTextOrNull(`/proc/${tid}/fdinfo/${descriptor}`) ?? '')?.[1] ?? '0';
  return (Number.parseInt(flags, 8) & constants.O_DSYNC) !== 0;
}

/** The absolute path of the argument at `address`, which may be relative to the descriptor `folder`. */
export function pathAt(tid: number, folder: number, address: number): string {
  const path = new RemoteMemory(tid).readText(address);
  return posix.resolve(path.startsWith('/') ? '/' : (fileOf(tid, folder) ?? '/'), path);
}

/** The path as the process sees it. */
function fileOf(tid: number, descriptor: number): string | null {
  try {
    const link = descriptor === AT_FDCWD ? 'cwd' : `fd/${descriptor}`;
    return readlinkSync(`/proc/${tid}/${link}`).replace(/ \(deleted\)$/, '');
  } catch {
    return null;
  }
}

/** A disk writes a sector completely or not at all. */
const sectorBytes = 512;
/** A long write is torn within its first bytes. */
const seenBytesMax = 2 ** 16;

/**
 * What a power failure could leave of the write at which a thread stands: its bytes up to the end of a sector. Null: it goes to another file,
 * or no such cut would differ both from the whole write and from none of it.
 */
function tornWrite(tid: number, args: AnyArguments, { device, sparedInodes }: TornFiles): TornWrite | null {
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
  const first = bytes.findIndex(differs);
  const last = bytes.findLastIndex(differs);
  const firstSector = Math.floor((at + first) / sectorBytes);
  const lastSector = Math.floor((at + last) / sectorBytes);
  if (firstSector === lastSector) return null;
  const keptBytes = Math.ceil((firstSector + lastSector) / 2) * sectorBytes - at;
  const kept = bytes.toString('base64', 0, keptBytes);
  const replaced = old.toString('base64', 0, keptBytes);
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
  const file = openSync(path, 'r');
  const bytes = Buffer.alloc(length);
  try {
    return bytes.subarray(0, readSync(file, bytes, 0, length, at));
  } finally {
    closeSync(file);
  }
}
