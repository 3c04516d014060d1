import type { Secrets } from '#foundation';
import type { ExternalNodes } from '#interfaces';
import { engineOrThrow } from '../docker/engine.ts';
import { containersLabelled } from './external-containers.ts';
import { projectNodes } from './project-nodes.ts';
import { readProject } from './read-project.ts';

/**
 * The names of externally defined nodes. Starts nothing.
 * @throws UsageError, without `secrets`, when they cannot be determined or used
 */
export async function externalNodeNames(source: ExternalNodes, secrets: Secrets = {}): Promise<readonly string[]> {
  if ('compose' in source) return projectNodes(await readProject(source, secrets), source);
  const { docker } = await engineOrThrow();
  return [...(await containersLabelled(docker, source)).keys()];
}
