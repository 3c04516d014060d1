import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';

type ImagedNode = Readonly<{ node: string; image(): Promise<string> }>;

/** Writes `images.json` of a run: the digest of the image with which each node began. A tag may point to another image later. */
export async function recordImages(runDirectory: string, nodes: readonly ImagedNode[]): Promise<void> {
  const images = await Promise.all(nodes.map(async (each) => [each.node, await each.image()] as const));
  await writeFile(join(runDirectory, 'images.json'), `${JSON.stringify(Object.fromEntries(images), null, 2)}\n`);
}
