import { spawn } from 'node:child_process';
import { chmod, mkdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import type Docker from 'dockerode';
import { invariant, OperatingError } from '#foundation';
import type { NodeDisk } from '../injectors/disk/node-disk.ts';
import { refusalStatus } from './engine.ts';
import { removeContainer } from './remove-cluster.ts';

/** The bind mounts that put each data directory of a container on the disk, in Docker's notation: `folder:path`. */
export function diskBinds({ mountPoint }: NodeDisk, data: readonly string[]): readonly string[] {
  return data.map((path, place) => `${folderOf(mountPoint, place)}:${path}`);
}

/**
 * Copies the data directories of an image to a disk, in place of its own, with their owners and permissions. A missing directory is created for any user.
 * The copy is synced, because a power failure may only lose what the node has written.
 */
export async function fillFromImage(
  disk: NodeDisk,
  { docker, image, data }: Readonly<{ docker: Docker; image: string; data: readonly string[] }>,
): Promise<void> {
  const container = await docker.createContainer({ Image: image, Cmd: ['true'], NetworkDisabled: true });
  try {
    for (const [place, path] of data.entries()) {
      const folder = folderOf(disk.mountPoint, place);
      await rm(folder, { recursive: true, force: true });
      await mkdir(folder);
      try {
        // With the dot, the archive's first entry is the directory itself, under the name `.`.
        const archive = (await container.getArchive({ path: `${path}/.` })) as Readable;
        await extract(archive, folder);
      } catch (error) {
        if (refusalStatus(error) !== 404) throw error;
        await chmod(folder, 0o777);
      }
    }
  } finally {
    await removeContainer(docker, container.id);
  }
  await disk.sync();
}

function folderOf(mountPoint: string, place: number): string {
  return join(mountPoint, String(place));
}

async function extract(archive: Readable, folder: string): Promise<void> {
  const options = ['--extract', '--same-owner', '--numeric-owner', '--preserve-permissions'];
  const tar = spawn('tar', [...options, '--directory', folder], { stdio: ['pipe', 'ignore', 'inherit'] });
  const ended = new Promise<number | null>((resolve) => tar.on('close', resolve));
  invariant(tar.stdin !== null, 'tar reads from a pipe');
  await pipeline(archive, tar.stdin);
  const status = await ended;
  if (status !== 0) throw new OperatingError('DISK_NOT_FILLED', `tar exited with status ${status} in ${folder}.`);
}
