/** Opening files, asking about them, and locking them. */
import { constants, existsSync } from 'node:fs';
import { SystemClock } from '#foundation';
import { type AnyArguments, type Arguments, AT_FDCWD, NativeBuffer, pathAt } from '#simulator/tracer';
import { page } from '../clock/clock-code.ts';
import { timeWords } from '../clock/time-values.ts';
import type { Disk } from '../disk/disk.ts';
import { statusAt } from '../disk/name-journal.ts';
import { ERROR, FLAG, MS } from '../linux.ts';
import { seededLibrary } from '../machine/random-device.ts';
import { canTakeSignal } from '../processes/signal-state.ts';
import type { Thread } from '../processes/thread.ts';
import { temporaryEntry } from '../roots/machine-root.ts';
import { type Handlers, handlers, runInKernel } from './handlers.ts';
import { touchFolderOf } from './names.ts';
import { O_PATH } from './syncs.ts';

const stat = { device: 0, inode: 8, links: 16, owner: 28, times: [72, 88, 104], size: 144 } as const;
const status = new NativeBuffer(stat.size);
/** The real number depends on the other mounts of the machine. This one is of a range for local use. */
const diskDevice = 240 * 256;
const LOCK_NB = 4;
const F_SETFL = 4;
const creatFlags = constants.O_CREAT | constants.O_WRONLY | constants.O_TRUNC;
/** F_SETLKW and F_OFD_SETLKW. The command before each does the same without waiting. */
const waitingLocks: readonly number[] = [7, 38];
const lockAgainNs = 10 * MS;
/** The threads whose next call repeats a lock. */
const lockWaiters = new WeakSet<Thread>();
const realClock = new SystemClock();
const realStartMs = realClock.wallMs();

export const fileCalls: Handlers = handlers({
  'open openat creat': open,
  'stat lstat fstat newfstatat': giveStatus,
  flock: (thread, { operation }) => {
    if ((operation & LOCK_NB) === 0) lock(thread, { operation: operation | LOCK_NB });
  },
  fcntl: (thread, { command, value }) => {
    if (command === F_SETFL && (value & FLAG.NONBLOCK) === 0) thread.host.streams.forgetAll();
    if (waitingLocks.includes(command)) lock(thread, { command: command - 1 });
  },
});

function open(thread: Thread, { folder = AT_FDCWD, nameAt, flags = creatFlags }: Arguments<'openat creat'>): void {
  const { tid, host, process } = thread;
  const path = pathAt(tid, folder, nameAt);
  const { disk, root } = host;
  const target = (flags & (constants.O_CREAT | constants.O_TRUNC)) === 0 ? path : root.outside(path, true);
  if (disk?.names.has(target) === true) return openOnDisk(thread, disk, target, flags);
  if (thread.callName !== 'creat' && isLog(thread, path)) {
    // The output is a file, but must behave as a pipe does: `>/dev/stderr` cuts nothing off.
    return void thread.execute({ flags: (flags & ~constants.O_TRUNC) | constants.O_APPEND });
  }
  const isRead = (flags & 3) === constants.O_RDONLY;
  if (isRead && !process.isController) host.noteInput(path);
  if (isRead) noteUnseen(thread, path);
  const changes = redirection(thread, path, (isRead ? seededLibrary(root, path) : null) ?? root.replacement(path));
  if (changes === null) thread.answer(-ERROR.ENOENT);
  else if (changes !== undefined) thread.execute(changes);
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
  touchFolderOf(disk, path);
}

/** Whether the path names a descriptor of the thread that leads to its log. */
function isLog(thread: Thread, path: string): boolean {
  const name = /^\/(?:dev|dev\/fd|proc\/self\/fd)\/(stdout|stderr|\d+)$/.exec(path)?.[1];
  const file = name === undefined ? null : thread.inspect({ stdout: 1, stderr: 2 }[name] ?? Number(name));
  return file !== null && thread.host.log.isOutput(file);
}

/** The changes that lead a call to the file that replaces `path`. Undefined: none does; null: it is hidden. */
function redirection(
  thread: Thread,
  path: string,
  other = thread.host.root.replacement(path),
): AnyArguments | undefined | null {
  if (other === null || other === path) return other === null ? null : undefined;
  thread.host.clock.page.bytes.write(`${other}\0`, page.path);
  return { nameAt: thread.process.space.clockPage + page.path };
}

/** Every file belongs to whoever asks. A file that has changed during the run shows virtual times. */
function giveStatus(thread: Thread, { nameAt, resultAt }: Arguments<'stat fstat'>): void {
  const { memory, host } = thread;
  const changes = nameAt === undefined ? undefined : redirection(thread, memory.readText(nameAt));
  if (changes === null) return thread.answer(-ERROR.ENOENT);
  if (thread.execute(changes) < 0) return;
  status.bytes.set(memory.read(resultAt, stat.size));
  const isOnDisk = status.word(stat.device) === host.disk?.device;
  const writtenAtNs = isOnDisk ? host.disk?.writtenAtNs.get(status.word(stat.inode)) : 0;
  if (isOnDisk) {
    status.setWord(stat.device, diskDevice);
    status.setWord(stat.links, status.word(stat.links) - (host.disk?.names.keptLinks(status.word(stat.inode)) ?? 0));
  } else {
    const changedMs = status.word(stat.times[2]) * 1000 + status.word(stat.times[2] + 8) / MS;
    host.identities.disguise(thread, status, changedMs < realStartMs - 20);
  }
  const [seconds, nanoseconds] = timeWords(writtenAtNs ?? 0, 1, host.clock.epochSeconds);
  for (const at of stat.times) {
    const realMs = status.word(at) * 1000 + status.word(at + 8) / MS;
    if (realMs < realStartMs - 20 || realMs > realClock.wallMs() + 20) continue;
    status.setWord(at, seconds);
    status.setWord(at + 8, nanoseconds);
  }
  status.view.setUint32(stat.owner, thread.process.user.user[1], true);
  status.view.setUint32(stat.owner + 4, thread.process.user.group[1], true);
  memory.write(resultAt, Buffer.from(status.bytes.subarray(0, stat.size)));
}

/** `changes` make the call return at once. */
function lock(thread: Thread, changes: AnyArguments): void {
  thread.waitUntil({
    deadline: thread.host.clock.after(lockWaiters.delete(thread) ? lockAgainNs : 0),
    onTimeout: () => {
      // With a pending signal, the kernel's own call does not wait.
      if (thread.isSignalled && canTakeSignal(thread, null)) return;
      if (thread.execute(changes) !== -ERROR.EAGAIN) return;
      lockWaiters.add(thread);
      thread.repeatCall();
    },
    onSignal: runInKernel,
  });
}
