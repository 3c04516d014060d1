/** Syncs. One of a node's disk takes time, and covers what was written before it began. No sync reaches a real disk. */
import { fstatSync, readlinkSync } from 'node:fs';
import { numbersOfKind } from '#simulator/tracer';
import { ERRNO, MS_SYNC, O_PATH } from '#simulator/tracer/constants';
import type { Disk } from '../disk/disk.ts';
import { wholeFile } from '../disk/file-content.ts';
import type { SyncRequest } from '../disk/page-cache.ts';
import { takeError } from '../disk/untold-errors.ts';
import { nodePlaces } from '../places.ts';
import type { Descriptor } from '../processes/descriptor.ts';
import type { Thread } from '../processes/thread.ts';
import { type Handlers, handlers, runInKernel } from './handlers.ts';
import { sharedParts } from './shared-memory.ts';

export const syncCalls: Handlers = handlers({
  fsync: (thread, { descriptor }) => syncFile(thread, descriptor, false),
  fdatasync: (thread, { descriptor }) => syncFile(thread, descriptor, true),
  sync: (thread) => sync(thread, thread.host.disk, 'everything', { reportsError: false }),
  syncfs: (thread, { descriptor }) => {
    const file = openFile(thread, descriptor);
    if (file !== null) sync(thread, diskOf(thread, file), 'everything');
  },
  msync: (thread, { memoryAt, size, flags }) => {
    const { disk } = thread.host;
    if (disk === null || (flags & MS_SYNC) === 0) return;
    const parts = sharedParts(thread, memoryAt, size).filter(({ device }) => device === disk.device);
    if (parts.length === 0) return;
    const result = thread.execute();
    // If a part of the memory is not mapped, Linux still syncs the rest.
    if (result === 0 || result === -ERRNO.ENOMEM) sync(thread, disk, { parts, isDataOnly: true }, { result });
  },
  sync_file_range: runInKernel, // it makes nothing durable
});

function syncFile(thread: Thread, descriptor: number, isDataEnough: boolean): void {
  thread.host.rules.apply(thread, () => {
    const file = openFile(thread, descriptor);
    if (file === null || !(file.isFile || fstatSync(file.copy).isDirectory())) return;
    thread.host.uses.noteSync(file);
    const isDataOnly = isDataEnough && file.isFile;
    sync(thread, diskOf(thread, file), { parts: [{ inode: file.inode, range: wholeFile }], isDataOnly }, { file });
  });
}

/** The thread gets `result`, or with `reportsError` an error. `file`: the one through which it syncs. */
type SyncAnswer = Readonly<{ result?: number; reportsError?: boolean; file?: Descriptor | null }>;

/** `disk` null: the file is on no simulated disk. */
export function sync(
  thread: Thread,
  disk: Disk | null,
  request: SyncRequest,
  { result = 0, reportsError = true, file = null }: SyncAnswer = {},
): void {
  if (disk === null) return thread.answer(result);
  thread.host.announce('sync');
  thread.world.trace.addEffect(thread.host, 'sync');
  const endSync = disk.beginSync(request);
  const noteEnd = thread.host.isNode ? thread.world.inspector?.capture?.sync(thread) : undefined;
  const end = (isDone: boolean): void => {
    endSync(isDone);
    if (isDone) thread.world.trace.addEffect(thread.host, 'synced');
    noteEnd?.(isDone);
  };
  const onEnd = (): void => end(false);
  const proceed = (): void => {
    const { ns, finish } = runningSync(disk, request, end, file);
    thread.waitUntil({
      deadline: thread.host.clock.after(ns),
      onTimeout: () => {
        const error = finish();
        thread.answer(error === 0 || !reportsError ? result : -error);
      },
      onEnd,
    });
  };
  if (thread.host.stall === null) proceed();
  else thread.host.stall.atSync(thread, proceed, onEnd);
}

/** A sync that has reached the disk takes `ns`. Then `finish` calls `end`, and returns its error; 0: none. */
export function runningSync(
  disk: Disk,
  request: SyncRequest,
  end: (isDone: boolean) => void,
  file: Descriptor | null = null,
): Readonly<{ ns: number; finish: () => number }> {
  const finish = (): number => {
    const error = disk.errorOf(false);
    const earlier = file === null ? 0 : takeError(file);
    end(error === 0 && earlier === 0);
    if (error !== 0) disk.failSync(request, error, file);
    return error || earlier;
  };
  return { ns: disk.drawSyncNs(), finish };
}

/** Lets the call of a thread fail for a fault. If it is a sync, the pages of its file are not written. */
export function failCall(thread: Thread, error: 'EIO' | 'ENOSPC'): void {
  const file = numbersOfKind.sync.includes(thread.registers.call)
    ? openFile(thread, thread.args.descriptor ?? -1)
    : null;
  if (file !== null)
    diskOf(thread, file)?.failSync(
      { parts: [{ inode: file.inode, range: wholeFile }], isDataOnly: true },
      ERRNO[error],
      file,
    );
  thread.answer(-ERRNO[error]);
}

/** The disk that has the file. The controller proves a fault by writing and syncing a file of its own, which is handled like those of the node. */
export function diskOf({ host, process, world }: Thread, { device, copy }: Descriptor): Disk | null {
  if (host.disk?.device === device) return host.disk;
  const node = process.isController ? world.nodes.find(({ disk }) => disk?.device === device) : undefined;
  const isProbe = node !== undefined && readlinkSync(`/proc/self/fd/${copy}`) === nodePlaces(node.name).diskProbe;
  return isProbe ? node.disk : null;
}

/** Null: the kernel will refuse the descriptor. */
function openFile(thread: Thread, descriptor: number): Descriptor | null {
  const file = thread.inspect(descriptor);
  return file === null || (file.flags & O_PATH) !== 0 ? null : file;
}
