import type { ForeignNodes } from '#ports';
import { engineOrThrow } from '../docker/engine.ts';
import { readComposeFile } from './compose-project.ts';
import { containersLabelled } from './foreign-containers.ts';
import { projectNodes } from './project-nodes.ts';

/** The names of externally defined nodes. Starts nothing. @throws UsageError when they cannot be determined or used */
export async function foreignNodeNames(source: ForeignNodes): Promise<readonly string[]> {
  if ('compose' in source) {
    const [path = ''] = source.compose;
    return projectNodes(await readComposeFile(path), source.services, path);
  }
  const { docker } = await engineOrThrow();
  return [...(await containersLabelled(docker, source)).keys()];
}
