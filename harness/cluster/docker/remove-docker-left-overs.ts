import { hostname } from 'node:os';
import type Docker from 'dockerode';
import { hasProc, hasSurelyEnded, waitUntil } from '#foundation';
import { removeDisks } from '../injectors/disk/node-disk.ts';
import { findEngine, isEngine } from './engine.ts';
import { clusterLabel, ownerOf, runLabel } from './labels.ts';
import { removeLabelled } from './remove-cluster.ts';

/** The containers and the network of one cluster. */
export type ClusterInEngine = Readonly<{ name: string; runId: string; runDirectory: string }>;

/** `failures`: clusters of killed runs that the engine did not remove, each with its error. */
export type DockerRemoval = Readonly<{
  removed: readonly ClusterInEngine[];
  failures: readonly Readonly<{ cluster: ClusterInEngine; error: unknown }>[];
}>;

const retryMs = 2_000;

/**
 * Removes the clusters of killed runs from the engine, whatever store the runs belong to. A run counts as killed when its
 * controller has certainly ended. Live runs and clusters from other hosts or containers are not touched. Does nothing when
 * no engine answers. `timeoutMs` limits each request, because an engine may never answer for a stuck network.
 */
export async function removeDockerLeftOvers({
  timeoutMs = 60_000,
}: Readonly<{ timeoutMs?: number }> = {}): Promise<DockerRemoval> {
  const found = hasProc() ? await findEngine() : null;
  if (found === null || !isEngine(found)) return { removed: [], failures: [] };
  const docker = found.withTimeout(timeoutMs);
  const first = await removeDead(docker);
  if (first.removed.length === 0 || first.failures.length > 0) return first;
  // The run of a controller in a container is alive until that container has been removed.
  const second = await removeDead(docker);
  return { removed: [...first.removed, ...second.removed], failures: second.failures };
}

async function removeDead(docker: Docker): Promise<DockerRemoval> {
  const clusters = (await clustersInEngine(docker)).filter(({ isDead }) => isDead);
  const results = await Promise.all(
    clusters.map(async (cluster) => ({
      cluster,
      error: await removalError(docker, cluster),
    })),
  );
  return {
    removed: results.filter(({ error }) => error === null).map(({ cluster }) => cluster),
    failures: results.filter(({ error }) => error !== null),
  };
}

/** The clusters that this host has in the engine, of live and dead runs; empty if no engine answers. */
export async function clustersOfThisHost(): Promise<readonly (ClusterInEngine & Readonly<{ isDead: boolean }>)[]> {
  const found = hasProc() ? await findEngine() : null;
  return found === null || !isEngine(found) ? [] : clustersInEngine(found.docker);
}

async function clustersInEngine(docker: Docker): Promise<readonly (ClusterInEngine & Readonly<{ isDead: boolean }>)[]> {
  const filters = { label: [runLabel] };
  const labelled = [
    ...(await docker.listContainers({ all: true, filters })),
    ...(await docker.listNetworks({ filters })),
    ...((await docker.listVolumes({ filters: JSON.stringify(filters) })).Volumes ?? []),
  ];
  const clusters = new Map<string, ClusterInEngine & Readonly<{ isDead: boolean }>>();
  for (const { Labels } of labelled) {
    const name = Labels?.[clusterLabel];
    const owner = ownerOf(Labels ?? {});
    if (name === undefined || owner === null || owner.host !== hostname()) continue;
    const isDead = hasSurelyEnded(owner.controller);
    clusters.set(name, { name, runId: owner.runId, runDirectory: owner.runDirectory, isDead });
  }
  return [...clusters.values()];
}

/**
 * Removes a cluster; null when that succeeded. It tries again for a moment, because another run may be removing the same
 * cluster: until its containers are gone, the engine refuses to remove the network.
 */
async function removalError(docker: Docker, { name, runDirectory }: ClusterInEngine): Promise<unknown> {
  let failure: unknown = null;
  const remove = async (): Promise<boolean> => {
    failure = await removeLabelled(docker, `${clusterLabel}=${name}`)
      .then(() => removeDisks(runDirectory))
      .then(
        () => null,
        (error: unknown) => error,
      );
    return failure === null;
  };
  await waitUntil(remove, { timeoutMs: retryMs, everyMs: 200 });
  return failure;
}
