import { posix } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import { createGzip } from 'node:zlib';
import type Docker from 'dockerode';
import { containerEntries, hasPath } from './container-file.ts';

const timeoutMs = 120_000;

/** Copies directories of a container into memory. They are compressed, because many logs are mostly zeros. The result gives them to a container. */
export async function copyDirectories(
  from: Docker.Container,
  paths: readonly string[],
): Promise<(to: Docker.Container) => Promise<void>> {
  const archives: Readonly<{ folder: string; bytes: Buffer }>[] = [];
  const { Mounts } = await from.inspect();
  for (const path of paths) {
    if (!(await hasPath(from, path))) continue;
    // The engine unpacks nothing in a read-only root, so a volume gets only its content.
    const isVolume = Mounts.some(({ Destination }) => posix.relative(Destination, path) === '');
    const archive = await from.getArchive({
      path: isVolume ? `${path}/.` : path,
      abortSignal: AbortSignal.timeout(timeoutMs),
    });
    const packed = createGzip({ level: 1 });
    const [bytes] = await Promise.all([buffer(packed), pipeline(archive, packed)]);
    archives.push({ folder: isVolume ? path : posix.dirname(path), bytes });
  }
  return async (to) => {
    for (const { folder, bytes } of archives)
      await to.putArchive(bytes, { path: folder, abortSignal: AbortSignal.timeout(timeoutMs) });
  };
}

/** A folder that a container has to get, with its owner. */
export type NewFolder = Readonly<{ path: string; uid: number; gid: number }>;

/**
 * The folders that a container lacks on the way to `paths`, outer ones first. Each gets the owner of the folder around it, because a server
 * such as PostgreSQL changes the permissions of its data.
 */
export async function missingFolders(
  container: Docker.Container,
  paths: readonly string[],
): Promise<readonly NewFolder[]> {
  const folders: NewFolder[] = [];
  for (const path of paths) {
    const missing: string[] = [];
    let around = posix.resolve('/', path);
    for (; around !== '/' && !(await hasPath(container, around)); around = posix.dirname(around))
      missing.unshift(around);
    if (missing.length === 0) continue;
    const owner = await ownerOf(container, around);
    folders.push(...missing.map((one) => ({ path: one, ...owner })));
  }
  return folders;
}

/** Only the archive of a folder tells its owner, in its first entry. */
async function ownerOf(container: Docker.Container, folder: string): Promise<Omit<NewFolder, 'path'>> {
  if (folder !== '/')
    for await (const { header } of await containerEntries(container, `${folder}/.`))
      return { uid: header.uid ?? 0, gid: header.gid ?? 0 };
  return { uid: 0, gid: 0 };
}
