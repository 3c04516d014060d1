import { hash } from 'node:crypto';
import { buffer } from 'node:stream/consumers';
import { gzipSync } from 'node:zlib';
import { type Pack, pack } from 'tar-stream';
import { imageArchitecture } from '#foundation';

/** The architecture of this machine in an image, and the other one that the simulator knows. */
export const architectures: Readonly<Record<'local' | 'other', string>> = {
  local: imageArchitecture(process.arch),
  other: process.arch === 'x64' ? 'arm64' : 'amd64',
};

export type Entry = Parameters<Pack['entry']>[0] & Readonly<{ text?: string | Buffer }>;

export function tarOf(entries: readonly Entry[]): Promise<Buffer> {
  const archive = pack();
  for (const { text = '', ...header } of entries) archive.entry({ mtime: new Date(5000), ...header }, text);
  archive.finalize();
  return buffer(archive as AsyncIterable<Buffer>);
}

/** `listed`: the fields of each entry of the index for the image. */
export type Packing = Readonly<{ compress?: (layer: Buffer) => Buffer; listed?: readonly object[] }>;

/** An image in the OCI format, with compressed layers and an index that also has another platform. */
export async function ociArchive(
  config: object,
  layers: readonly (readonly Entry[])[],
  { compress = gzipSync, listed = [{ platform: { architecture: architectures.local } }] }: Packing = {},
): Promise<Buffer> {
  const blobs: Entry[] = [];
  const add = (content: Buffer | object): Readonly<{ digest: string }> => {
    const text = Buffer.isBuffer(content) ? content : JSON.stringify(content);
    blobs.push({ name: `blobs/sha256/${hash('sha256', text)}`, text });
    return { digest: `sha256:${hash('sha256', text)}` };
  };
  const packed = await Promise.all(layers.map(tarOf));
  const rootfs = { diff_ids: packed.map((layer) => `sha256:${hash('sha256', layer)}`) };
  const manifest = add({ config: add({ rootfs, ...config }), layers: packed.map((layer) => add(compress(layer))) });
  const platforms = [
    { digest: 'sha256:absent', platform: { architecture: architectures.other } },
    ...listed.map((fields) => ({ ...manifest, ...fields })),
  ];
  const index = JSON.stringify({ manifests: [add({ manifests: platforms })] });
  return tarOf([...blobs, { name: 'index.json', text: index }]);
}
