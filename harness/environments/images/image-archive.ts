/** Reads what `docker save` writes, and OCI archives. */
import { hash } from 'node:crypto';
import { createReadStream, existsSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { posix } from 'node:path';
import { pipeline, Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import * as zlib from 'node:zlib';
import { type Extract, extract } from 'tar-stream';
import { errorMessage, UsageError } from '#foundation';
import type { ImageConfig } from './image-settings.ts';

/** `id`: the digest of its configuration, which names all its layers. `layers`: the entries of each, the lowest first. */
export type ArchivedImage = Readonly<{ id: string; config: ImageConfig; layers: readonly (() => Promise<Extract>)[] }>;

type Part = Readonly<{ start: number; size: number }>;
type Descriptor = Readonly<{ digest: string; platform?: Readonly<{ architecture?: string }> }>;
type Manifest = Readonly<{ manifests?: readonly Descriptor[]; config?: Descriptor; layers?: readonly Descriptor[] }>;
type Paths = Readonly<{ Config: string; Layers: readonly string[] }>;

const magic = { gzip: '1f8b', zstd: '28b52ffd' } as const;

/** @throws UsageError */
export async function readArchive(path: string): Promise<ArchivedImage> {
  if (!existsSync(path))
    throw new UsageError(`there is no archive ${path}. Make it with "docker save -o FILE.tar IMAGE".`);
  try {
    const parts = await partsOf(path);
    const partOf = (name: string): Part => {
      const part = parts.get(posix.normalize(name));
      if (part === undefined) throw new Error(`it has no ${name}`);
      return part;
    };
    const bytesOf = (name: string): Promise<Buffer> => buffer(streamOf(path, partOf(name)));
    const jsonOf = async <Value>(name: string): Promise<Value> => JSON.parse(String(await bytesOf(name))) as Value;
    const { Config, Layers } = parts.has('manifest.json')
      ? onlyOne(await jsonOf<readonly Paths[]>('manifest.json'))
      : await pathsInIndex('index.json', jsonOf);
    return {
      id: `sha256:${hash('sha256', await bytesOf(Config))}`,
      config: await jsonOf<ImageConfig>(Config),
      layers: Layers.map(partOf).map((part) => () => entriesOf(path, part)),
    };
  } catch (error) {
    throw new UsageError(
      `${path} is not the archive of one image (${errorMessage(error)}). Make one with "docker save -o FILE.tar IMAGE", without compression.`,
    );
  }
}

async function pathsInIndex(name: string, jsonOf: (name: string) => Promise<Manifest>): Promise<Paths> {
  const pathOf = ({ digest }: Descriptor): string => `blobs/${digest.replace(':', '/')}`;
  const { manifests = [], config, layers = [] } = await jsonOf(name);
  if (config !== undefined) return { Config: pathOf(config), Layers: layers.map(pathOf) };
  const fitting = manifests.filter(({ platform }) => (platform?.architecture ?? 'amd64') === 'amd64');
  return pathsInIndex(pathOf(onlyOne(fitting.length > 0 ? fitting : manifests.slice(0, 1))), jsonOf);
}

function onlyOne<Item>(images: readonly Item[]): Item {
  const [first] = images;
  if (first === undefined || images.length > 1) throw new Error(`it has ${images.length} images`);
  return first;
}

/** Where each file lies in the archive. Equal layers are links to one file. */
async function partsOf(path: string): Promise<ReadonlyMap<string, Part>> {
  const [parts, links] = [new Map<string, Part>(), new Map<string, string>()];
  for await (const entry of pipeline(createReadStream(path, { highWaterMark: 2 ** 20 }), extract(), () => undefined)) {
    const { name, type, size, linkname, byteOffset } = entry.header as typeof entry.header & { byteOffset: number };
    if (type === 'file') parts.set(posix.normalize(name), { start: byteOffset, size });
    if (type === 'symlink') links.set(posix.normalize(name), posix.join(posix.dirname(name), linkname ?? ''));
    entry.resume();
  }
  for (const [name, target] of links) {
    const part = parts.get(target);
    if (part !== undefined) parts.set(name, part);
  }
  return parts;
}

function streamOf(path: string, { start, size }: Part): Readable {
  return size === 0
    ? Readable.from([])
    : createReadStream(path, { start, end: start + size - 1, highWaterMark: 2 ** 20 });
}

async function entriesOf(path: string, part: Part): Promise<Extract> {
  const file = await open(path);
  const { buffer: first } = await file.read(Buffer.alloc(4), 0, 4, part.start);
  await file.close();
  const kind = first.toString('hex');
  if (kind === magic.zstd && !('createZstdDecompress' in zlib))
    throw new Error('a layer is compressed with zstd, which needs Node 22.15 or newer');
  const unzip = kind.startsWith(magic.gzip)
    ? [zlib.createGunzip()]
    : kind === magic.zstd
      ? [zlib.createZstdDecompress()]
      : [];
  const entries = extract();
  pipeline([streamOf(path, part), ...unzip, entries], () => undefined); // an error ends `entries`
  return entries;
}
