/** Opening files, asking about them, and locking them. */
import { constants, existsSync } from 'node:fs';
import { dirname } from 'node:path';
import { SystemClock } from '#foundation';
import { type AnyArguments, type Arguments, pathAt } from '#simulator/tracer';
import {
  AT_FDCWD,
  AT_STATX_SYNC_TYPE,
  ERRNO,
  F_OFD_SETLKW,
  F_SETFL,
  F_SETLKW,
  LOCK_NB,
  O_ACCMODE,
  O_NONBLOCK,
  O_PATH,
  RESOLVE_IN_ROOT,
  STATX_BASIC_STATS,
  SYS,
} from '#simulator/tracer/constants';
import { open_how, stat, statx, timespec } from '#simulator/tracer/structures';
import { page } from '../clock/clock-code.ts';
import { timeWords } from '../clock/time-values.ts';
import type { Disk } from '../disk/disk.ts';
import { statusAt } from '../disk/name-journal.ts';
import { Jvm } from '../jvm/jvm.ts';
import { MS } from '../linux.ts';
import { paddedLoaderCache } from '../machine/loader-cache.ts';
import { pathFor } from '../machine/process-files.ts';
import { seededLibrary } from '../machine/random-device.ts';
import { isAppendOnly, openedSdkLibrary, seenSdkLibrary } from '../machine/sdk-output.ts';
import { places } from '../places.ts';
import type { Thread } from '../processes/thread.ts';
import { temporaryEntry } from '../roots/machine-root.ts';
import { isKernelPath } from '../roots/root.ts';
import { openFifo } from './fifos.ts';
import { answerMissing, type Handlers, handlers } from './handlers.ts';
import { lock } from './locks.ts';
import { touchPath } from './names.ts';

const times = [stat.st_atim, stat.st_mtim, stat.st_ctim];
const status = Buffer.alloc(stat.sizeof);
/** The real number depends on the other mounts of the machine. This one is of a range for local use. */
const diskDevice = 240 * 256;
const creatFlags = constants.O_CREAT | constants.O_WRONLY | constants.O_TRUNC;
/** The command before each does the same without waiting. */
const waitingLocks: readonly number[] = [F_SETLKW, F_OFD_SETLKW];
/** A process may write these, without any effect. */
const idleSettings = /^\/proc\/\w+\/(?:oom_score_adj|oom_adj|coredump_filter)$/;
/** The times of files come from a coarse clock. */
export const fileTimeErrorMs = 20;
const realClock = new SystemClock();

export const fileCalls: Handlers = handlers({
  'open openat': (thread, { folder = AT_FDCWD, nameAt, flags }) => open(thread, { folder, nameAt, flags }, true),
  creat: (thread, { nameAt }) => open(thread, { folder: AT_FDCWD, nameAt, flags: creatFlags }, false),
  openat2: openRestricted,
  'stat lstat fstat newfstatat': (thread, args) => {
    if (readStatus(thread, args)) thread.memory.write(args.resultAt, status);
  },
  statx: giveExtendedStatus,
  'utime utimes utimensat futimesat': setTimes,
  flock: (thread, { operation }) => {
    if ((operation & LOCK_NB) === 0) lock(thread, { operation: operation | LOCK_NB });
  },
  fcntl: (thread, { command, value }) => {
    if (command === F_SETFL && (value & O_NONBLOCK) === 0) thread.host.streams.forgetAll();
    if (waitingLocks.includes(command)) lock(thread, { command: command - 1 });
  },
});

/** `hasFlags`: they are an argument of the call, which can be changed. */
function open(thread: Thread, { folder, nameAt, flags }: Arguments<'openat'>, hasFlags: boolean): void {
  const { tid, host, process } = thread;
  const path = pathAt(tid, folder, nameAt);
  const { disk, root } = host;
  Jvm.noteOpen(thread, path);
  if (openFifo(thread, path, flags)) return;
  const target = (flags & (constants.O_CREAT | constants.O_TRUNC)) === 0 ? path : root.outside(path, true);
  if (disk?.names.has(target) === true) return openOnDisk(thread, disk, target, flags);
  if (hasFlags && (isAppendOnly(path) || isLog(thread, path))) {
    // The output is a file, but must behave as a pipe does: `>/dev/stderr` cuts nothing off.
    return void thread.execute({ flags: (flags & ~constants.O_TRUNC) | constants.O_APPEND });
  }
  const isRead = (flags & O_ACCMODE) === constants.O_RDONLY;
  const library = openedSdkLibrary(thread, path, flags);
  if (library !== null) return void thread.execute(redirection(thread, path, library) ?? undefined);
  if (isRead && (!process.isController || isOfDefinition(path))) host.noteInput(path, process);
  if (isRead) noteUnseen(thread, path);
  const cache = isRead ? paddedLoaderCache(root, path) : null;
  const other = isRead ? (cache ?? seededLibrary(root, path)) : idleSettings.test(path) ? '/dev/null' : null;
  const changes = redirection(thread, path, other ?? pathFor(thread, path));
  if (changes === null) thread.answer(-ERRNO.ENOENT);
  else if (changes !== undefined) thread.execute(changes);
  else if ((flags & (constants.O_CREAT | constants.O_TRUNC)) !== 0) openElsewhere(thread, target, flags);
}

/** Its restrictions would also apply to a file that the supervisor puts in place of the wanted one. So it serves only ordinary files. */
function openRestricted(thread: Thread, { folder, nameAt, howAt }: Arguments<'openat2'>): void {
  const path = pathAt(thread.tid, folder, nameAt);
  const { root } = thread.host;
  const isOrdinary =
    !isKernelPath(path) && root.replacement(path) === path && statusAt(root.outside(path, true))?.isFIFO() !== true;
  if (isOrdinary && (thread.memory.get(open_how.resolve, howAt) & RESOLVE_IN_ROOT) === 0)
    open(thread, { folder, nameAt, flags: thread.memory.readInt(howAt + open_how.flags.offset) }, true);
  else answerMissing(thread, `openat2 of ${JSON.stringify(path)}`, 'ENOSYS');
}

/** Outside the disk, only the times are kept. */
function openElsewhere(thread: Thread, path: string, flags: number): void {
  const isNew = !isKernelPath(path) && !existsSync(path);
  if (!thread.host.isNode || !(isNew || (flags & constants.O_TRUNC) !== 0) || thread.execute() < 0) return;
  for (const changed of isNew ? [path, dirname(path)] : [path]) touchPath(thread.host, changed);
}

/** Of the files that the controller reads, only these are inputs of the run. */
export function isOfDefinition(path: string): boolean {
  return path.startsWith(`${places.project}/`) && !path.includes('/node_modules/ballotproof/');
}

/** A node may miss a file that the real /tmp has. */
function noteUnseen(thread: Thread, path: string): void {
  const { root } = thread.host;
  if (root.isContainer || temporaryEntry(path) === null || !existsSync(path) || existsSync(root.outside(path, true)))
    return;
  thread.world.gaps.noteUnseen(thread, path);
}

function openOnDisk(thread: Thread, disk: Disk, path: string, flags: number): void {
  const before = statusAt(path);
  if (before?.isFile() === true && (flags & constants.O_TRUNC) !== 0 && (flags & O_PATH) === 0)
    disk.truncate({ inode: before.ino, path }, 0, () => thread.execute());
  if ((flags & constants.O_CREAT) === 0 || existsSync(path) || thread.execute() < 0) return;
  const made = statusAt(path);
  if (made === undefined) return;
  disk.names.recordNewFile(path, made.ino);
  disk.touch(made.ino);
  touchPath(thread.host, dirname(path));
}

/** Whether the path names a descriptor of the thread that leads to its log. */
function isLog(thread: Thread, path: string): boolean {
  // Jobs whose own output goes elsewhere write to the log of their container in this way.
  if (thread.host.pidNamespace !== null && /^\/proc\/1\/fd\/[12]$/.test(path)) return true;
  const name = /^\/(?:dev|dev\/fd|proc\/(?:self|1)\/fd)\/(stdout|stderr|\d+)$/.exec(path)?.[1];
  const file = name === undefined ? null : thread.inspect({ stdout: 1, stderr: 2 }[name] ?? Number(name));
  return file !== null && thread.host.log.isOutput(file);
}

/** The changes that lead a call to the file that replaces `path`. Undefined: none does; null: it is hidden. */
function redirection(thread: Thread, path: string, other = pathFor(thread, path)): AnyArguments | undefined | null {
  if (other === null || other === path) return other === null ? null : undefined;
  thread.host.clock.page.bytes.write(`${other}\0`, page.path);
  return { nameAt: thread.process.space.clockPage + page.path };
}

/** The same for a name as the program has spelled it, such as `/proc/7/` or `../meminfo`. An empty one stands for the descriptor. */
function statusRedirection(thread: Thread, folder: number, nameAt: number): AnyArguments | undefined | null {
  const name = thread.memory.readText(nameAt);
  // Behind a link, only the kernel knows where `..` leads.
  if (name === '' || /\/(?:cwd|root|fd\/\d+)\/(?:.*\/)?\.\.(?:\/|$)/.test(name)) return undefined;
  const isPlain = name.startsWith('/') && !/\/\.{0,2}(?:\/|$)/.test(name);
  const path = isPlain ? name : pathAt(thread.tid, folder, nameAt);
  return redirection(thread, path, seenSdkLibrary(thread, path));
}

/** Fills `status`, and returns whether the call has succeeded. Every file belongs to whoever asks. A file that has changed during the run shows virtual times. */
function readStatus(
  thread: Thread,
  args: Arguments<'stat fstat newfstatat'>,
  own?: AnyArguments,
  call?: number,
): boolean {
  const { memory, host } = thread;
  const { nameAt, resultAt, folder = AT_FDCWD } = args as typeof args & AnyArguments;
  if (host.world.request.listsSeen === true && nameAt !== undefined && !thread.process.isController)
    host.noteInput(pathAt(thread.tid, folder, nameAt), null, host.world.seen);
  const changes = nameAt === undefined ? undefined : statusRedirection(thread, folder, nameAt);
  if (changes === null) thread.answer(-ERRNO.ENOENT);
  if (changes === null || thread.execute(own === undefined ? changes : { ...own, ...changes }, call) < 0) return false;
  status.set(memory.read(resultAt, stat.sizeof));
  const device = stat.st_dev.get(status);
  const inode = stat.st_ino.get(status);
  const writtenAtNs = host.touchedAtNs(device, inode);
  if (device === host.disk?.device) {
    stat.st_dev.set(status, diskDevice);
    stat.st_nlink.set(status, stat.st_nlink.get(status) - host.disk.names.keptLinks(inode));
  } else if (host.isNode || !host.world.hosts.some(({ disk }) => disk?.device === device)) {
    // The faults of the controller name the files on the disk of a node by their real numbers.
    host.identities.disguise(thread, status, timeMs(stat.st_ctim.offset) < host.world.realStartMs - fileTimeErrorMs);
  }
  const [seconds, nanoseconds] = timeWords(writtenAtNs ?? 0, 1, host.clock.epochSeconds);
  for (const { offset } of times) {
    const realMs = timeMs(offset);
    if (realMs < host.world.realStartMs - fileTimeErrorMs || realMs > realClock.wallMs() + fileTimeErrorMs) continue;
    timespec.tv_sec.set(status, seconds, offset);
    timespec.tv_nsec.set(status, nanoseconds, offset);
  }
  stat.st_uid.set(status, thread.process.user.user[1]);
  stat.st_gid.set(status, thread.process.user.group[1]);
  return true;
}

/** The time at an offset of `status`. */
function timeMs(offset: number): number {
  return timespec.tv_sec.get(status, offset) * 1000 + timespec.tv_nsec.get(status, offset) / MS;
}

/** A file gets the current time, unless the call names one. The kernel has set the real time, which `stat` replaces. */
function setTimes(thread: Thread, { folder = AT_FDCWD, nameAt }: Arguments<'utime utimensat'>): void {
  const { tid, host } = thread;
  if (thread.execute() < 0) return;
  const file = nameAt === 0 ? thread.inspect(folder) : null;
  if (file !== null) host.touch(file.device, file.inode);
  else touchPath(host, host.root.outside(pathAt(tid, folder, nameAt), true));
}

/** It runs as `newfstatat`, whose result fits into the same memory. */
function giveExtendedStatus(thread: Thread, args: Arguments<'statx'>): void {
  const { resultAt, flags } = args;
  if (!readStatus(thread, args, { resultAt, flags: flags & ~AT_STATX_SYNC_TYPE }, SYS.newfstatat)) return;
  const major = (device: number): number => (device >> 8) & 0xfff;
  const minor = (device: number): number => (device & 0xff) | ((device >> 12) & 0xfff00);
  const result = statx.encode({
    stx_mask: STATX_BASIC_STATS,
    stx_blksize: stat.st_blksize.get(status),
    stx_nlink: stat.st_nlink.get(status),
    stx_uid: stat.st_uid.get(status),
    stx_gid: stat.st_gid.get(status),
    stx_mode: stat.st_mode.get(status),
    stx_ino: stat.st_ino.slice(status),
    stx_size: stat.st_size.get(status),
    stx_blocks: stat.st_blocks.get(status),
    // The upper half of `tv_nsec` is 0, and lands in a reserved field.
    stx_atime: stat.st_atim.slice(status),
    stx_ctime: stat.st_ctim.slice(status),
    stx_mtime: stat.st_mtim.slice(status),
    stx_rdev_major: major(stat.st_rdev.get(status)),
    stx_rdev_minor: minor(stat.st_rdev.get(status)),
    stx_dev_major: major(stat.st_dev.get(status)),
    stx_dev_minor: minor(stat.st_dev.get(status)),
  });
  thread.memory.write(resultAt, result);
}
