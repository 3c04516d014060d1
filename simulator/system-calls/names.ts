/** Changes to names. On the disk of a node, each is recorded, so that it can be lost. */
import { dirname } from 'node:path';
import { AT_FDCWD, pathAt } from '#simulator/tracer';
import { statusAt } from '../disk/name-journal.ts';
import { ERROR } from '../linux.ts';
import type { Host } from '../machine/host.ts';
import type { Thread } from '../processes/thread.ts';
import { isKernelPath } from '../roots/root.ts';
import { noteFifo } from './fifos.ts';
import { type Handlers, handlers } from './handlers.ts';

const RENAME_EXCHANGE = 2;

export const nameCalls: Handlers = handlers({
  'mkdir mkdirat rmdir unlink unlinkat mknod mknodat link linkat symlink symlinkat': (thread, args) => {
    const path = pathAt(thread.tid, args.folder ?? AT_FDCWD, args.nameAt);
    if (thread.callName.startsWith('mknod')) noteFifo();
    if (thread.host.root.replacement(path) !== path) thread.answer(-ERROR.EACCES);
    else recordName(thread, path, null, false);
  },
  'rename renameat renameat2': (thread, { oldFolder = AT_FDCWD, oldNameAt, folder = AT_FDCWD, nameAt, flags = 0 }) =>
    thread.host.rules.apply(thread, () => {
      const [to, from] = [pathAt(thread.tid, folder, nameAt), pathAt(thread.tid, oldFolder, oldNameAt)];
      recordName(thread, to, from, (flags & RENAME_EXCHANGE) !== 0);
    }),
});

/** Sets the time of the last change. `path` is that of the supervisor. */
export function touchPath(host: Host, path: string): void {
  const file = isKernelPath(path) ? undefined : statusAt(path);
  if (file !== undefined) host.touch(file.dev, file.ino);
}

function recordName(thread: Thread, path: string, from: string | null, isExchange: boolean): void {
  const { disk, root } = thread.host;
  const [target, source] = [root.outside(path, false), from === null ? null : root.outside(from, false)];
  const change = (): boolean => {
    if (thread.execute() < 0) return false;
    for (const name of source === null ? [target] : [target, source]) touchPath(thread.host, dirname(name));
    if (thread.callName.startsWith('mk')) touchPath(thread.host, target);
    return true;
  };
  if (disk?.names.has(target) !== true) return void change();
  if (from !== null) thread.host.announce('rename');
  if (!isExchange || source === null) disk.names.record(target, source, change);
  else if (change()) disk.names.recordExchange(target, source);
}
