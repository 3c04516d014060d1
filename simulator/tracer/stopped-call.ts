import { constants, readlinkSync } from 'node:fs';
import { posix } from 'node:path';
import { fileTextOrNull } from '#foundation';
import type { CallKind, SystemCall, TornFiles } from '#interfaces';
import { callName, callNumbers } from './call-numbers.ts';
import { RemoteMemory } from './memory.ts';
import type { Registers } from './ptrace.ts';
import { tornWrite } from './torn-write.ts';

/** The system calls of each kind. */
export const numbersOfKind: Readonly<Record<CallKind, readonly number[]>> = {
  write: callNumbers('write pwrite64 writev pwritev pwritev2'),
  sync: callNumbers('fsync fdatasync'),
  rename: callNumbers('rename renameat renameat2'),
};

const kinds = new Map(
  (['write', 'sync', 'rename'] as const).flatMap((kind) => numbersOfKind[kind].map((call) => [call, kind] as const)),
);
export const AT_FDCWD = -100;

/** The call at which a thread stands. Null: it is of no known kind, or its descriptor is not open. */
export function stoppedCall(
  tid: number,
  registers: Registers,
  directory: string,
  tears?: TornFiles,
): SystemCall | null {
  const [kind, name] = [kinds.get(registers.call), callName(registers.call)];
  const short = (path: string): string => (path.startsWith(`${directory}/`) ? path.slice(directory.length + 1) : path);
  if (kind === undefined) return null;
  const { descriptor = -1, oldFolder = AT_FDCWD, oldNameAt = 0, folder = AT_FDCWD, nameAt = 0 } = registers.args;
  if (kind === 'rename') {
    const [from, to] = [pathAt(tid, oldFolder, oldNameAt), pathAt(tid, folder, nameAt)];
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
