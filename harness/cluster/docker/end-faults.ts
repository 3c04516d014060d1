import { resolve } from 'node:path';
import type Docker from 'dockerode';
import { clearFilter, releaseAttached } from './attached-containers.ts';
import { findEngine, isEngine } from './engine.ts';
import { isFilterAgent } from './filter-agent.ts';
import { clusterLabel } from './labels.ts';
import { clustersOfThisHost } from './remove-docker-left-overs.ts';

/**
 * Ends the partitions and pauses of a run whose controller has died, and restarts the containers that were running before
 * the run.
 */
export async function endDockerFaults(runDirectory: string): Promise<void> {
  const engine = await findEngine();
  if (!isEngine(engine)) return;
  const { docker } = engine;
  for (const cluster of await clustersOfThisHost()) {
    if (resolve(cluster.runDirectory) !== runDirectory) continue;
    const label = `${clusterLabel}=${cluster.name}`;
    const running = await docker.listContainers({ filters: { label: [label] } });
    // One failure must not keep the other containers from healing.
    await Promise.allSettled([releaseAttached(docker, label), ...running.map((listed) => endFaultsOf(docker, listed))]);
  }
}

async function endFaultsOf(docker: Docker, listed: Docker.ContainerInfo): Promise<void> {
  const container = docker.getContainer(listed.Id);
  if (isFilterAgent(listed)) await clearFilter(container);
  else if (listed.State === 'paused') await container.unpause();
  else await container.kill({ signal: 'SIGCONT' });
}
