import type { Secrets } from '#foundation';
import type { ExternalNodes } from '#interfaces';
import { engineOrThrow } from '../docker/engine.ts';
import { containersLabelled } from './external-containers.ts';
import { projectNodes } from './project-nodes.ts';
import { readProject } from './read-project.ts';
import { stateVolumes } from './state-volumes.ts';

/**
 * The names of externally defined nodes, and whether a Compose file gives each a volume for its state. Starts nothing.
 * `services` chooses among those of a Compose file.
 * @throws UsageError, without `secrets`, when they cannot be determined or used
 */
export async function externalNodeNames(
  source: ExternalNodes,
  secrets: Secrets = {},
  services: readonly string[] | undefined = source.services,
): Promise<Readonly<{ nodes: readonly string[]; hasVolumes: boolean }>> {
  if ('compose' in source) {
    const project = await readProject(source, secrets);
    const nodes = projectNodes(project, { ...source, ...(services !== undefined && { services }) });
    return { nodes, hasVolumes: nodes.every((node) => stateVolumes(project.file, node).length > 0) };
  }
  const { docker } = await engineOrThrow();
  return { nodes: [...(await containersLabelled(docker, source)).keys()], hasVolumes: false };
}
