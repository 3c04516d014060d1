import { posix } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import { createGzip } from 'node:zlib';
import type Docker from 'dockerode';
import { hasPath } from './container-file.ts';

const timeoutMs = 120_000;

/** Copies directories of a container into memory. They are compressed, because many logs are mostly zeros. The result gives them to a container. */
export async function copyDirectories(
  from: Docker.Container,
  paths: readonly string[],
): Promise<(to: Docker.Container) => Promise<void>> {
  const archives = new Map<string, Buffer>();
  for (const path of paths) {
    if (!(await hasPath(from, path))) continue;
    const archive = await from.getArchive({ path, abortSignal: AbortSignal.timeout(timeoutMs) });
    const packed = createGzip({ level: 1 });
    const [bytes] = await Promise.all([buffer(packed), pipeline(archive, packed)]);
    archives.set(path, bytes);
  }
  return async (to) => {
    for (const [path, bytes] of archives)
      await to.putArchive(bytes, { path: posix.dirname(path), abortSignal: AbortSignal.timeout(timeoutMs) });
  };
}
