import {
  chmodSync,
  closeSync,
  constants,
  fstatSync,
  ftruncateSync,
  futimesSync,
  lstatSync,
  mkdirSync,
  openSync,
  readdirSync,
  readlinkSync,
  readSync,
  symlinkSync,
} from 'node:fs';
import { maskSecrets, type Secrets } from './hidden-secrets.ts';
import { makeFolder } from './make-folder.ts';
import { MaskedWriter } from './masked-writer.ts';
import { orElse } from './or-else.ts';
import { lacksRoom } from './store-full.ts';

const chunkBytes = 2 ** 16;
/** A database may reserve terabytes that it never writes. Such a file is read this far beyond its blocks, and the rest is a hole. */
const holeBytesMax = 2 ** 30;

/**
 * Copies the content of a folder that a node has written, with `*` for the secrets in its files, names and links. It follows no link, and
 * replaces nothing in `to`. Sockets, pipes and what this user cannot read are left out. `secrets`: the result of `dataSecrets`.
 * @throws the error of a full disk
 */
export function copyMasked(from: string, to: string, secrets: Secrets): void {
  const masked = (name: Buffer): Buffer => {
    const copy = Buffer.from(name);
    maskSecrets(copy, secrets);
    return copy;
  };
  const copyEntry = (source: Buffer, target: Buffer): void => {
    const status = lstatSync(source);
    if (status.isDirectory()) {
      const known = lstatSync(target, { throwIfNoEntry: false });
      if (known === undefined) mkdirSync(target, status.mode | 0o700);
      if (known?.isDirectory() !== false) copyFolder(source, target);
    } else if (status.isSymbolicLink()) symlinkSync(masked(readlinkSync(source, 'buffer')), target);
    else if (status.isFile()) {
      // Another name of the file may be one of the user.
      if ((status.mode & 0o400) === 0 && status.nlink === 1) orElse(() => chmodSync(source, status.mode | 0o400), null);
      copyMaskedFile(source, target, secrets);
    }
  };
  const copyFolder = (source: Buffer, target: Buffer): void => {
    for (const name of orElse(() => readdirSync(source, 'buffer'), [])) {
      try {
        copyEntry(inside(source, name), inside(target, masked(name)));
      } catch (error) {
        if (lacksRoom(error)) throw error;
      }
    }
  };
  makeFolder(to);
  copyFolder(Buffer.from(from), Buffer.from(to));
}

/** Copies a file with `*` for its secrets. Holes stay holes. `to` must not exist. */
export function copyMaskedFile(from: string | Buffer, to: string | Buffer, secrets: Secrets): void {
  // A node that still runs may have put a pipe there.
  using source = openFile(from, constants.O_RDONLY | constants.O_NONBLOCK);
  const { size, blocks, mode, atime, mtime } = fstatSync(source.descriptor);
  using target = openFile(to, 'wx', (mode & 0o777) | 0o600);
  const writer = new MaskedWriter(target.descriptor, secrets);
  const [chunk, zeros] = [Buffer.alloc(Math.min(size, chunkBytes)), Buffer.alloc(Math.min(size, chunkBytes))];
  for (let at = 0; at < Math.min(size, blocks * 512 + holeBytesMax); at += chunkBytes) {
    const bytes = chunk.subarray(0, readSync(source.descriptor, chunk, 0, chunk.length, at));
    if (!bytes.equals(zeros)) writer.write(bytes, at);
  }
  writer.flush();
  ftruncateSync(target.descriptor, size);
  futimesSync(target.descriptor, atime, mtime);
}

function openFile(...given: Parameters<typeof openSync>): Disposable & Readonly<{ descriptor: number }> {
  const descriptor = openSync(...given);
  return { descriptor, [Symbol.dispose]: () => closeSync(descriptor) };
}

/** A name need not be valid UTF-8. */
function inside(folder: Buffer, name: Buffer): Buffer {
  return Buffer.concat([folder, Buffer.from('/'), name]);
}
