import {
  chmodSync,
  closeSync,
  linkSync,
  lstatSync,
  lutimesSync,
  mkdirSync,
  openSync,
  readdirSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { posix } from 'node:path';
import type { Extract } from 'tar-stream';
import { pathInRoot } from '#foundation';

const whiteout = '.wh.';
const opaque = '.wh..wh..opq';

/**
 * Unpacks the layers of an image into the empty folder `root`, which nothing can leave. All files belong to this user, who may read and
 * change them. Devices and pipes are left out. Modes and times do not depend on the machine.
 */
export async function unpackLayers(layers: readonly (() => Extract)[], root: string): Promise<void> {
  const folderTimes = new Map<string, Date>([[root, new Date(0)]]);
  const makeFolder = (path: string): void => {
    if (lstatSync(path, { throwIfNoEntry: false })?.isDirectory() === true) return;
    makeFolder(posix.dirname(path));
    rmSync(path, { force: true });
    mkdirSync(path);
    chmodSync(path, 0o755);
    folderTimes.set(path, new Date(0));
  };
  chmodSync(root, 0o755);
  for (const entriesOf of layers) {
    const written = new Set<string>();
    for await (const entry of entriesOf()) {
      const { name, type, mode, mtime, linkname } = entry.header;
      const outside = (inside: string): string => root + pathInRoot(root, posix.join('/', inside), false);
      const path = outside(name).replace(/\/$/, '');
      const folder = posix.dirname(path);
      const last = posix.basename(path);
      if (path === root) entry.resume();
      else if (last.startsWith(whiteout)) {
        const hidden = last === opaque ? namesIn(folder) : [last.slice(whiteout.length)];
        for (const one of hidden.filter((each) => !/^\.{0,2}$/.test(each))) removeOlder(`${folder}/${one}`, written);
      } else if (type === 'directory') {
        makeFolder(path);
        chmodSync(path, mode | 0o700);
        folderTimes.set(path, mtime);
      } else {
        makeFolder(folder);
        rmSync(path, { recursive: true, force: true });
        if (type === 'link') linkSync(outside(linkname ?? ''), path);
        else if (type === 'symlink') symlinkSync(linkname ?? '', path);
        else if (type === 'file' || type === 'contiguous-file') await writeFile(path, entry, mode);
        if (lstatSync(path, { throwIfNoEntry: false }) !== undefined) lutimesSync(path, mtime, mtime);
      }
      for (let at = path; at.length > root.length && !written.has(at); at = posix.dirname(at)) written.add(at);
      entry.resume();
    }
  }
  for (const [path, time] of folderTimes) {
    // A later layer may have put a link in place of one of its parents.
    const isSame = root + pathInRoot(root, path.slice(root.length)).replace(/^\/$/, '') === path;
    if (isSame && lstatSync(path, { throwIfNoEntry: false })?.isDirectory() === true) lutimesSync(path, time, time);
  }
}

async function writeFile(path: string, content: AsyncIterable<unknown>, mode: number): Promise<void> {
  const file = openSync(path, 'wx');
  try {
    for await (const chunk of content) writeFileSync(file, chunk as Uint8Array);
  } finally {
    closeSync(file);
  }
  chmodSync(path, (mode & 0o777) | 0o600); // no program in the cache may run as its owner
}

/** A whiteout hides only what lower layers have. */
function removeOlder(path: string, written: ReadonlySet<string>): void {
  if (!written.has(path)) rmSync(path, { recursive: true, force: true });
  else for (const name of namesIn(path)) removeOlder(`${path}/${name}`, written);
}

function namesIn(path: string): readonly string[] {
  return lstatSync(path, { throwIfNoEntry: false })?.isDirectory() === true ? readdirSync(path) : [];
}
