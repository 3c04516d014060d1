/** What `stat` tells about a file outside the disk of a node. A copy of the file on another machine has to look the same. */
import { constants } from 'node:fs';
import { pathAt } from '#simulator/tracer';
import { AT_FDCWD } from '#simulator/tracer/constants';
import { stat, timespec } from '#simulator/tracer/structures';
import { places } from '../places.ts';
import type { Thread } from '../processes/thread.ts';

/** Of a range for local use. */
const device = 241 * 256;
const blockBytes = 4096;
const firstFile = 1000;
const firstStream = 2 ** 30;

/** `isCheckedOut`: its time of modification is that of a checkout or a build. */
type Identity = Readonly<{ inode: number; path: string; isCheckedOut: boolean }>;

/** Numbers the files of one host in the order in which its programs look at them. */
export class FileIdentities {
  readonly #files = new Map<string, Identity>();
  readonly #streams = new Map<string, Identity>();

  /** Rewrites the result of the call at which the thread stands. `isOld`: the file has not changed during the run. */
  disguise(thread: Thread, status: Buffer, isOld: boolean): void {
    const type = stat.st_mode.get(status) & constants.S_IFMT;
    const { inode, path, isCheckedOut } = this.#identityOf(thread, status, type);
    stat.st_dev.set(status, device);
    stat.st_ino.set(status, inode);
    stat.st_blksize.set(status, blockBytes);
    if (type === constants.S_IFDIR) {
      stat.st_size.set(status, blockBytes);
      stat.st_blocks.set(status, 8);
      stat.st_nlink.set(status, Math.min(1, stat.st_nlink.get(status))); // as on btrfs, it does not count subfolders
    }
    if (!isOld) return;
    stat.st_blocks.set(status, 8 * Math.ceil(stat.st_size.get(status) / blockBytes));
    if (isCheckedOut) stat.st_mode.set(status, stat.st_mode.get(status) & ~0o022); // the umask of the user
    // Installed files keep their time, which Python and Java compare with their caches.
    const keepsTime = type === constants.S_IFREG && !isCheckedOut;
    const { world, clock } = thread.host;
    const realSeconds = timespec.tv_sec.get(status, stat.st_mtim.offset);
    const realMs = realSeconds * 1000 + timespec.tv_nsec.get(status, stat.st_mtim.offset) / 1e6;
    const [afterStart, nanoseconds] = isCheckedOut
      ? world.buildTimes.timeOf(thread.process.name, { path, realMs }, world.request.fileTimes)
      : [0, 0];
    const seconds = keepsTime ? realSeconds : clock.epochSeconds + afterStart;
    for (const { offset } of [stat.st_atim, stat.st_mtim, stat.st_ctim]) {
      timespec.tv_sec.set(status, seconds, offset);
      timespec.tv_nsec.set(status, nanoseconds, offset);
    }
  }

  #identityOf({ tid, args, host: { root } }: Thread, status: Buffer, type: number): Identity {
    const isStream = type === constants.S_IFSOCK || type === constants.S_IFIFO;
    const [known, first] = isStream ? [this.#streams, firstStream] : [this.#files, firstFile];
    const key = status.toString('latin1', stat.st_dev.offset, stat.st_ino.offset + stat.st_ino.size);
    let identity = known.get(key);
    if (identity === undefined) {
      const { descriptor, folder = descriptor ?? AT_FDCWD, nameAt = 0 } = args;
      const path = type === constants.S_IFREG ? pathAt(tid, folder, nameAt) : '';
      const isOfUser = root.isContainer ? root.input(path) !== null : path.startsWith(`${places.project}/`);
      identity = { inode: first + known.size, path, isCheckedOut: isOfUser && !path.includes('/site-packages/') };
      known.set(key, identity);
    }
    return identity;
  }
}
