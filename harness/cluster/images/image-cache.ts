/**
 * The user's cache has two folders. `images` has an archive of each exported image, and in `.sources` the id that each source gave last. It
 * may be copied to another user or machine. `roots` has the unpacked images, which only their owner can use.
 */
import { hash, randomUUID } from 'node:crypto';
import { createWriteStream, existsSync, statSync } from 'node:fs';
import { mkdir, mkdtemp, readFile, rename, rm, utimes, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import {
  cachePath,
  errorMessage,
  fileTextOrNull,
  imageArchitecture,
  madeFolder,
  pathInRoot,
  UsageError,
} from '#foundation';
import { holdEntry, localName, trimCache } from '../user-cache.ts';
import { readArchive } from './image-archive.ts';
import { type ImageConfig, type ImageSettings, imageSettings } from './image-settings.ts';
import { unpackLayers } from './unpack-layers.ts';

export type UnpackedImage = Readonly<{ id: string; root: string; settings: ImageSettings; hasShell: boolean }>;

const digits = (id: string): string => id.replace('sha256:', '');
const rootName = (id: string): string => localName(digits(id));
export const archiveOf = (id: string): string => join(cachePath('images'), `${digits(id)}.tar`);
const sourceFile = (source: string): string => join(cachePath('images'), '.sources', localName(hash('sha256', source)));

/** The image that `source` gave last; null: none, or it has been removed. */
export async function imageOfSource(source: string): Promise<UnpackedImage | null> {
  return cachedImage(notedFor(source) ?? '');
}

/** What `noteSource` was told last about `source`; null: nothing. */
export function notedFor(source: string): string | null {
  return fileTextOrNull(sourceFile(source));
}

/** A cache that cannot be written only makes the next run slower. */
export async function noteSource(source: string, id: string): Promise<void> {
  const path = sourceFile(source);
  const partial = sourceFile(randomUUID());
  if (fileTextOrNull(path) === id) return;
  await madeFolder(join(path, '..'))
    .then(() => writeFile(partial, id))
    .then(() => rename(partial, path))
    .catch(() => undefined);
}

/** Null: the cache does not have it. @throws UsageError */
export async function cachedImage(id: string): Promise<UnpackedImage | null> {
  if (!/^sha256:[\da-f]{64}$/.test(id)) return null;
  await holdEntry(archiveOf(id));
  return (await unpacked(id)) ?? (existsSync(archiveOf(id)) ? imageInArchive(archiveOf(id)) : null);
}

/** Keeps the archive that an engine sends. @throws UsageError */
export async function saveImage(archive: NodeJS.ReadableStream, signal: AbortSignal): Promise<UnpackedImage> {
  const folder = cachePath('images');
  const partial = join(folder, `.saving-${randomUUID()}`);
  try {
    await madeFolder(folder);
    await pipeline(archive, createWriteStream(partial), { signal });
    const image = await imageInArchive(partial);
    await holdEntry(archiveOf(image.id));
    await rename(partial, archiveOf(image.id));
    await trimCache(folder);
    return image;
  } catch (error) {
    if (signal.aborted || error instanceof UsageError) throw error;
    throw new UsageError(
      `an image cannot be saved in ${folder} (${errorMessage(error)}). Set XDG_CACHE_HOME to another folder.`,
    );
  } finally {
    await rm(partial, { force: true }).catch(() => undefined);
  }
}

/** @throws UsageError */
export async function imageInArchive(path: string): Promise<UnpackedImage> {
  const { id, config, layers } = await readArchive(path);
  const local = imageArchitecture(process.arch);
  const { os = 'linux', architecture = local } = config;
  if (os !== 'linux' || architecture !== local)
    throw new UsageError(
      `the image ${id.slice(0, 19)} is for ${os}/${architecture}, but the simulator on this machine runs linux/${local}. Use that platform.`,
    );
  const known = await unpacked(id);
  if (known !== null) return known;
  const roots = await rootsFolder();
  const partial = await mkdtemp(join(roots, '.unpacking-'));
  const folder = join(roots, rootName(id));
  try {
    await mkdir(join(partial, 'root'));
    await unpackLayers(layers, join(partial, 'root'));
    await writeFile(join(partial, 'config.json'), JSON.stringify(config));
    await utimes(join(partial, 'config.json'), 0, 0);
    if ((await unpacked(id)) === null) await rm(folder, { recursive: true, force: true });
    await rename(partial, folder).catch((error: unknown) => {
      if (!existsSync(folder)) throw error; // otherwise another command was faster
    });
  } catch (error) {
    throw new UsageError(
      `the image in ${path} cannot be unpacked into ${roots}: ${errorMessage(error)}. If the archive is damaged, remove it and save the image again.`,
    );
  } finally {
    await rm(partial, { recursive: true, force: true });
  }
  await trimCache(roots);
  return (await unpacked(id)) as UnpackedImage;
}

/** Null also if the folder is a copy that has lost the times of its files, or belongs to somebody else. */
async function unpacked(id: string): Promise<UnpackedImage | null> {
  const folder = join(await rootsFolder(), rootName(id));
  await holdEntry(folder);
  const root = join(folder, 'root');
  const configFile = join(folder, 'config.json');
  const status = statSync(configFile, { throwIfNoEntry: false });
  if (status?.mtimeMs !== 0 || status.uid !== process.getuid?.()) return null;
  const settings = imageSettings(JSON.parse(await readFile(configFile, 'utf8')) as ImageConfig);
  return { id, root, settings, hasShell: existsSync(root + pathInRoot(root, '/bin/sh')) };
}

/** If the cache is another user's, the temporary folder stands in. */
async function rootsFolder(): Promise<string> {
  const choices = [cachePath('roots'), join(tmpdir(), `ballotproof-roots-${process.getuid?.()}`)];
  for (const choice of choices) {
    const folder = await madeFolder(choice).catch(() => null);
    if (folder !== null && statSync(folder).uid === process.getuid?.()) return folder;
  }
  throw new UsageError(`images cannot be unpacked into ${choices[0]}. Set XDG_CACHE_HOME to a folder of your own.`);
}
