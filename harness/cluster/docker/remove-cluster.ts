import type Docker from 'dockerode';
import { OperatingError } from '#foundation';
import { releaseAttached } from './attached-containers.ts';
import { unlessRefused } from './engine.ts';
import { clusterLabel, inheritedLabel } from './labels.ts';
import { isGuard, stopGuard } from './network-guard.ts';
import { ownRequests } from './own-requests.ts';
import { removeNetwork } from './run-network.ts';

/** Already removed, or being removed by another process. */
const alreadyRemoved = [404, 409];

/**
 * Removes the objects of a cluster from the engine, and then calls `release` for the resources that they used.
 * @throws OperatingError CLUSTER_NOT_REMOVED when that fails. `clean` finds the rest by its labels.
 */
export async function removeCluster(docker: Docker, name: string, release?: () => Promise<void>): Promise<void> {
  try {
    await removeLabelled(docker, `${clusterLabel}=${name}`);
    await release?.();
  } catch (cause) {
    throw new OperatingError('CLUSTER_NOT_REMOVED', `${name} could not be removed. Run "ballotproof clean".`, {
      cause,
    });
  }
}

/** Removes a container, running or not. A missing container is not an error. */
export async function removeContainer(docker: Docker, id: string): Promise<void> {
  ownRequests.removed.add(id);
  await unlessRefused(alreadyRemoved, () => docker.getContainer(id).remove({ force: true, v: true }));
}

/**
 * Removes every container, then every network and volume, that has this label (`name=value`), whatever state it is in.
 * Pre-existing containers are left running, without faults.
 */
export async function removeLabelled(docker: Docker, label: string): Promise<void> {
  const filters = { label: [label] };
  await releaseAttached(docker, label);
  const containers = await docker.listContainers({ all: true, filters });
  await Promise.all(containers.filter((one) => !isGuard(one)).map(({ Id }) => removeContainer(docker, Id)));
  await Promise.all(
    containers.filter(isGuard).map(({ Id }) => stopGuard(docker, Id).then(() => removeContainer(docker, Id))),
  );
  const inherited = containers.flatMap(({ Labels }) => Labels[inheritedLabel]?.match(/\b[\da-f]{64}\b/g) ?? []);
  await Promise.all(inherited.map((name) => unlessRefused(alreadyRemoved, () => docker.getVolume(name).remove())));
  const networks = await docker.listNetworks({ filters });
  await Promise.all(networks.map(({ Id }) => removeNetwork(docker, Id)));
  const { Volumes } = await docker.listVolumes({ filters: JSON.stringify(filters) });
  await Promise.all((Volumes ?? []).map(({ Name }) => unlessRefused([404], () => docker.getVolume(Name).remove())));
}
