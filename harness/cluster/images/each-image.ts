import { failAtImage } from '#foundation';
import type { ContainerSetup, ImageSource, NodeImages, System } from '#interfaces';

/** `node`: the first one that runs the image. `owner` completes "the image of". */
type Make<Image> = (source: ImageSource, of: Readonly<{ node: string; owner: string }>) => Promise<Image>;

/** Makes each different image once, one after the other. Returns them by node. */
export async function eachImage<Image>(
  { name, roles }: Pick<System, 'name' | 'roles'>,
  sources: NodeImages | undefined,
  make: Make<Image>,
): Promise<ReadonlyMap<string, Image>> {
  const images = new Map<string, Image>();
  for (const group of Map.groupBy(Object.entries(sources ?? {}), ([, source]) => JSON.stringify(source)).values()) {
    const [node, source] = group[0] as (typeof group)[number];
    const owners = roles.filter(({ nodes }) => group.some(([one]) => nodes.includes(one))).map((role) => role.name);
    const image = await make(source, {
      node,
      owner: owners.length === roles.length ? name : owners.join(' and '),
    }).catch(failAtImage);
    for (const [one] of group) images.set(one, image);
  }
  return images;
}

/** There are none for the built-in node, and for nodes that are defined elsewhere. */
export function imageSources(setup: ContainerSetup | undefined): NodeImages {
  return setup !== undefined && 'byNode' in setup.image ? setup.image.byNode : {};
}
