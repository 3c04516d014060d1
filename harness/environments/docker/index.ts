/**
 * Nodes in Docker containers, with their images, networks and packet filters.
 *
 * Entry point: `DockerEnvironment`.
 *
 * Invariant: a holder container owns the network of each node, so its address and rules survive a restart.
 */

export { DockerEnvironment } from './docker-environment.ts';
export { endDockerFaults } from './end-faults.ts';
export { type Engine, findEngine, isEngine } from './engine.ts';
export { ensureNodeImage, existingNodeImage } from './node-image.ts';
export { workingPacketFilter } from './packet-filter.ts';
export { reachContainers } from './reach-containers.ts';
export { missingTunnels } from './relay/relayed-links.ts';
export {
  clustersOfThisHost,
  removeDockerLeftOvers,
} from './remove-docker-left-overs.ts';
