/** What `stat` tells about a file outside the disk of a node. A copy of the file on another machine has to look the same. */
import { constants } from 'node:fs';
import { AT_FDCWD, type NativeBuffer, pathAt } from '#simulator/tracer';
import { places } from '../places.ts';
import type { Thread } from '../processes/thread.ts';

const stat = { device: 0, inode: 8, links: 16, mode: 24, size: 48, blockSize: 56, blocks: 64 } as const;
const [accessedAt, modifiedAt, changedAt] = [72, 88, 104];
/** Of a range for local use. */
const device = 241 * 256;
const blockBytes = 4096;
const [firstFile, firstStream] = [1000, 2 ** 30];

/** `isCheckedOut`: its time of modification is that of a checkout or a build. */
type Identity = Readonly<{ inode: number; isCheckedOut: boolean }>;

/** Numbers the files of one host in the order in which its programs look at them. */
export class FileIdentities {
  readonly #files = new Map<string, Identity>();
  readonly #streams = new Map<string, Identity>();

  /** Rewrites the result of the call at which the thread stands. `isOld`: the file has not changed during the run. */
  disguise(thread: Thread, status: NativeBuffer, isOld: boolean): void {
    const type = status.view.getUint32(stat.mode, true) & constants.S_IFMT;
    const { inode, isCheckedOut } = this.#identityOf(thread, status, type);
    status.setWord(stat.device, device);
    status.setWord(stat.inode, inode);
    status.setWord(stat.blockSize, blockBytes);
    if (type === constants.S_IFDIR) {
      status.setWord(stat.size, blockBytes);
      status.setWord(stat.blocks, 8);
      status.setWord(stat.links, Math.min(1, status.word(stat.links))); // as on btrfs, it does not count subfolders
    }
    if (!isOld) return;
    status.setWord(stat.blocks, 8 * Math.ceil(status.word(stat.size) / blockBytes));
    if (isCheckedOut) status.view.setUint32(stat.mode, status.view.getUint32(stat.mode, true) & ~0o022, true); // the umask of the user
    // Installed files keep their time, which Python and Java compare with their caches.
    const keepsTime = type === constants.S_IFREG && !isCheckedOut;
    const seconds = keepsTime ? status.word(modifiedAt) : thread.host.clock.epochSeconds;
    for (const at of [accessedAt, modifiedAt, changedAt]) {
      status.setWord(at, seconds);
      status.setWord(at + 8, 0);
    }
  }

  #identityOf({ tid, args, host: { root } }: Thread, status: NativeBuffer, type: number): Identity {
    const isStream = type === constants.S_IFSOCK || type === constants.S_IFIFO;
    const [known, first] = isStream ? [this.#streams, firstStream] : [this.#files, firstFile];
    const key = status.bytes.toString('latin1', stat.device, stat.links);
    let identity = known.get(key);
    if (identity === undefined) {
      const { descriptor, folder = descriptor ?? AT_FDCWD, nameAt = 0 } = args;
      const path = type === constants.S_IFREG ? pathAt(tid, folder, nameAt) : '';
      const isOfUser = root.isContainer ? root.input(path) !== null : path.startsWith(`${places.project}/`);
      identity = { inode: first + known.size, isCheckedOut: isOfUser && !path.includes('/site-packages/') };
      known.set(key, identity);
    }
    return identity;
  }
}
