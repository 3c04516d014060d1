/** Reads what `docker save` writes, and OCI archives. */
import { hash } from 'node:crypto';
import { createReadStream, existsSync } from 'node:fs';
import { posix } from 'node:path';
import { pipeline } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { type Extract, extract } from 'tar-stream';
import { errorMessage, imageArchitecture, UsageError } from '#foundation';
import type { ImageConfig } from './image-settings.ts';
import { layerEntries, type Part, streamOf } from './layer-entries.ts';

/** `id`: the digest of its configuration, which names all its layers. `layers`: the entries of each, the lowest first. */
export type ArchivedImage = Readonly<{ id: string; config: ImageConfig; layers: readonly (() => Extract)[] }>;

type Descriptor = Readonly<{ digest: string; platform?: Readonly<{ architecture?: string; os?: string }> }>;
type Manifest = Readonly<{ manifests?: readonly Descriptor[]; config?: Descriptor; layers?: readonly Descriptor[] }>;
type Paths = Readonly<{ Config: string; Layers: readonly string[] }>;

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
      ? onlyOne(await jsonOf<readonly Paths[]>('manifest.json'), (image) => image.Config)
      : await pathsInIndex('index.json', jsonOf);
    const config = await jsonOf<ImageConfig>(Config);
    const diffIds = config.rootfs?.diff_ids ?? [];
    if (diffIds.length !== Layers.length)
      throw new Error(`it has ${Layers.length} layers, and digests for ${diffIds.length}`);
    return {
      id: `sha256:${hash('sha256', await bytesOf(Config))}`,
      config,
      layers: Layers.map(partOf).map((part, index) => () => layerEntries(path, part, String(diffIds[index]))),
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
  const local = imageArchitecture(process.arch);
  const fitting = manifests.filter(
    ({ platform: { os = 'linux', architecture = local } = {} }) => os === 'linux' && architecture === local,
  );
  // Entries with a platform are builds of one image, and the first that fits counts. Others may be different images.
  const choices = fitting.every(({ platform }) => platform !== undefined)
    ? [...fitting, ...manifests].slice(0, 1)
    : fitting;
  return pathsInIndex(pathOf(onlyOne(choices, pathOf)), jsonOf);
}

/** An image is listed once for each of its tags. */
function onlyOne<Item>(images: readonly Item[], idOf: (image: Item) => string): Item {
  const [first] = images;
  const { size } = new Set(images.map(idOf));
  if (first === undefined || size > 1) throw new Error(`it has ${size} images`);
  return first;
}

/** Where each file lies in the archive. Equal layers are links to one file. */
async function partsOf(path: string): Promise<ReadonlyMap<string, Part>> {
  const parts = new Map<string, Part>();
  const links = new Map<string, string>();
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
