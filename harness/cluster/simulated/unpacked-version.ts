import { hash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { mkdtemp, rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { cachePath, madeFolder, VersionUnavailable } from '#foundation';
import type { VersionSource } from '#interfaces';
import { condaInstall } from '../docker/versions/conda-build.ts';
import { holdEntry, localName, trimCache } from '../user-cache.ts';
import { debianUnpack } from './debian-unpack.ts';

/** `programs`: the folders in `folder` that have its programs. */
export type UnpackedVersion = Readonly<{ folder: string; programs: readonly string[] }>;

export type UnpackRequest = Readonly<{
  system: string;
  source: VersionSource;
  announce: (line: string) => void;
  signal: AbortSignal;
}>;

/** The runs of a hunt begin together, and share one download. */
const underWay = new Map<string, Promise<void>>();

/**
 * One version of a system in the user's cache, from conda-forge or else from Debian. It is unpacked once, and then needs no network.
 * @throws VersionUnavailable if no source has the version
 */
export async function unpackedVersion(request: UnpackRequest): Promise<UnpackedVersion> {
  const { source } = request;
  const cache = await madeFolder(cachePath('versions'));
  const { version, conda = [], debian = [] } = source;
  const name = `${conda[0] ?? debian[0]}-${version}-${hash('sha256', JSON.stringify([conda, debian])).slice(0, 8)}`;
  const folder = join(cache, localName(name));
  await holdEntry(folder);
  if (!existsSync(folder)) {
    const unpacking = underWay.get(folder) ?? unpack(request, cache, folder).finally(() => underWay.delete(folder));
    underWay.set(folder, unpacking);
    await unpacking;
  }
  const programs = ['bin', 'sbin', 'usr/bin', 'usr/sbin'].map((path) => join(folder, path));
  return { folder, programs: programs.filter((path) => existsSync(path)) };
}

async function unpack(
  { system, source, announce, signal }: UnpackRequest,
  cache: string,
  folder: string,
): Promise<void> {
  const { version, conda = [], debian = [] } = source;
  announce(`unpacking ${system} ${version} into ${folder} (first use only) ...`);
  const temporary = await mkdtemp(join(cache, '.unpacking-'));
  const reasons: string[] = [];
  try {
    for (const [from, packages] of [
      ['conda-forge', conda],
      ['Debian', debian],
    ] as const) {
      if (packages.length === 0) continue;
      const asked = { packages, version, architecture: process.arch, signal };
      const installed = join(temporary, from);
      const found = await (from === 'Debian'
        ? debianUnpack(asked, installed)
        : condaInstall(asked, { installed, prefix: folder }));
      if ('problem' in found) {
        reasons.push(found.problem);
        continue;
      }
      await rename(installed, folder).catch((error: unknown) => {
        if (!existsSync(folder)) throw error; // otherwise another command was faster
      });
      announce(`unpacked ${packages[0]} ${found.exact} from ${from}`);
      return await trimCache(cache);
    }
  } finally {
    await rm(temporary, { recursive: true, force: true });
  }
  throw new VersionUnavailable(`${system} ${version} is not available: ${reasons.join('; ')}. Choose another version.`);
}
