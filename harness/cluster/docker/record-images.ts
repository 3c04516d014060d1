import { join } from 'node:path';
import { storeStream } from '#harness/stored';
import type { ContainerSetup } from '#interfaces';
import type { NodeDriver } from '../drivers.ts';
import { imageSources } from '../images/each-image.ts';
import { versionFile } from './versions/version-build.ts';

type ImagedNode = Readonly<{ node: string; image(): Promise<string> }>;

/** Writes `images.json` of a run: the digest of the image with which each node began. A tag may point to another image later. */
export async function recordImages(runDirectory: string, nodes: readonly ImagedNode[]): Promise<void> {
  const images = await Promise.all(nodes.map(async (each) => [each.node, await each.image()] as const));
  await storeStream(join(runDirectory, 'images.json'), `${JSON.stringify(Object.fromEntries(images), null, 2)}\n`, {
    isExact: true,
  });
}

/** Copies the version file of each node's image to the node's directory. Only images of packages have one. */
export async function recordVersions(
  nodes: readonly Required<Pick<NodeDriver, 'node' | 'files' | 'readFile'>>[],
  setup: ContainerSetup,
): Promise<void> {
  const record = async (node: (typeof nodes)[number]): Promise<void> => {
    const source = imageSources(setup)[node.node] ?? {};
    if (!('packages' in source || 'version' in source)) return;
    const version = await node.readFile({ inData: '', inContainer: versionFile });
    await storeStream(node.files.version, version);
  };
  await Promise.all(nodes.map(record));
}
