/** Changes to names. On the disk of a node, each is recorded, so that it can be lost. */
import { dirname } from 'node:path';
import { type Arguments, pathAt } from '#simulator/tracer';
import { AT_FDCWD, ERRNO, RENAME_EXCHANGE } from '#simulator/tracer/constants';
import { statusAt } from '../disk/name-journal.ts';
import type { Host } from '../machine/host.ts';
import type { Thread } from '../processes/thread.ts';
import { isKernelPath } from '../roots/root.ts';
import { noteFifo } from './fifos.ts';
import { type Handlers, handlers } from './handlers.ts';

export const nameCalls: Handlers = handlers({
  'rmdir unlink unlinkat link linkat symlink symlinkat': (thread, args) => changeName(thread, args, false),
  'mkdir mkdirat': (thread, args) => changeName(thread, args, true),
  'mknod mknodat': (thread, args) => {
    noteFifo();
    changeName(thread, args, true);
  },
  'rename renameat renameat2': (thread, { oldFolder = AT_FDCWD, oldNameAt, folder = AT_FDCWD, nameAt, flags = 0 }) =>
    thread.host.rules.apply(thread, () => {
      const to = pathAt(thread.tid, folder, nameAt);
      const from = pathAt(thread.tid, oldFolder, oldNameAt);
      recordName(thread, to, { from, isExchange: (flags & RENAME_EXCHANGE) !== 0 });
    }),
});

/** Sets the time of the last change. `path` is that of the supervisor. */
export function touchPath(host: Host, path: string): void {
  const file = isKernelPath(path) ? undefined : statusAt(path);
  if (file === undefined) return;
  host.touch(file.dev, file.ino);
  // Python does without its cache.
  if (file.isFile() && !path.includes('/__pycache__/') && host.root.isOfImage?.(path) === true)
    host.needs.add('writable-image');
}

/** `makesFile`: the name leads to a new inode. */
function changeName(
  thread: Thread,
  { folder = AT_FDCWD, nameAt }: Arguments<'unlink unlinkat'>,
  makesFile: boolean,
): void {
  const path = pathAt(thread.tid, folder, nameAt);
  if (thread.host.root.replacement(path) !== path) thread.answer(-ERRNO.EACCES);
  else recordName(thread, path, { from: null, makesFile });
}

function recordName(
  thread: Thread,
  path: string,
  {
    from,
    isExchange = false,
    makesFile = false,
  }: Readonly<{ from: string | null; isExchange?: boolean; makesFile?: boolean }>,
): void {
  const { disk, root } = thread.host;
  const target = root.outside(path, false);
  const source = from === null ? null : root.outside(from, false);
  const change = (): boolean => {
    if (thread.execute() < 0) return false;
    for (const name of source === null ? [target] : [target, source]) touchPath(thread.host, dirname(name));
    if (makesFile) touchPath(thread.host, target);
    return true;
  };
  if (disk?.names.has(target) !== true) return void change();
  thread.world.trace.addEffect(thread.host, 'name', 0, () => `${source} ${target}`);
  if (from !== null) thread.host.announce('rename');
  if (!isExchange || source === null) disk.names.record(target, source, change);
  else if (change()) disk.names.recordExchange(target, source);
}
