import { nodeContainerSpec } from './node-container.ts';
import { nodePod } from './node-pod.ts';
import type { NewPod, NodeWish, OfferedImage } from './pod-api.ts';
import { tunnelContainer } from './pod-tunnels.ts';

type Images = Readonly<{ holder: OfferedImage; first: OfferedImage; upgraded: OfferedImage | null }>;

/** The pod of a node, as the user's machine creates it. */
export function wishedPod(wish: Omit<NodeWish, 'image' | 'upgrade'>, { holder, first, upgraded }: Images): NewPod {
  const { cluster, node, capabilities, tokenHash, hasTunnel, reachesOutside } = wish;
  const containers = [
    nodeContainerSpec('node', first, wish),
    ...(upgraded === null ? [] : [nodeContainerSpec('upgraded', upgraded, wish)]),
    ...(hasTunnel ? [tunnelContainer(holder)] : []),
  ];
  return nodePod({ cluster, node, holderImage: holder, capabilities, tokenHash, containers, reachesOutside });
}
