import type Docker from 'dockerode';
import { unlessRefused } from './engine.ts';
import { removeNetwork } from './run-network.ts';
import { releaseVisited } from './visited-containers.ts';

/** Already removed, or being removed by another process. */
const alreadyRemoved = [404, 409];

/** Removes a container, running or not. A missing container is not an error. */
export async function removeContainer(docker: Docker, id: string): Promise<void> {
  await unlessRefused(alreadyRemoved, () => docker.getContainer(id).remove({ force: true, v: true }));
}

/**
 * Removes every container, then every network and volume, that has this label (`name=value`), whatever state it is in.
 * Pre-existing containers are left running, without faults.
 */
export async function removeLabelled(docker: Docker, label: string): Promise<void> {
  const filters = { label: [label] };
  await releaseVisited(docker, label);
  const containers = await docker.listContainers({ all: true, filters });
  await Promise.all(containers.map(({ Id }) => removeContainer(docker, Id)));
  const networks = await docker.listNetworks({ filters });
  await Promise.all(networks.map(({ Id }) => removeNetwork(docker, Id)));
  const { Volumes } = await docker.listVolumes({ filters: JSON.stringify(filters) });
  await Promise.all((Volumes ?? []).map(({ Name }) => unlessRefused([404], () => docker.getVolume(Name).remove())));
}
