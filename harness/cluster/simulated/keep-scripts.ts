import { statSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { isPrivate, isScript, makeFolder, orElse } from '#foundation';
import { copyDefinition, type DefinitionPaths, type RunFiles, type SimulationRecord, storeCopy } from '#harness/stored';
import type { System } from '#interfaces';
import { outsidePath, places } from '#simulator';

/** `seen`: the files that programs have read, by the paths that they used. */
type Inputs = Readonly<{
  system: Pick<System, 'secrets' | 'container'>;
  seen: readonly string[];
  record: Pick<SimulationRecord, 'files'>;
}>;

export const scriptLimits: Readonly<Record<'files' | 'bytes', number>> = { files: 100, bytes: 2 ** 20 };

/**
 * Copies the definition and the files of its project that the run needs, so that it can be repeated without the project. Runs are passed
 * around, so nothing is copied unless all are small scripts, Dockerfiles or Compose files, without secrets.
 */
export function keepScripts(files: RunFiles, { project, definition }: DefinitionPaths, inputs: Inputs): void {
  const { system, seen, record } = inputs;
  const { secrets = {}, container } = system;
  const image = container?.image ?? { byNode: {} };
  const built = Object.values('byNode' in image ? image.byNode : {}).flatMap((one) =>
    'folder' in one ? one.folder : [],
  );
  const recipes = 'compose' in image ? image.compose : [...new Set(built)].map((folder) => join(folder, 'Dockerfile'));
  // A path with ".." may have left the project.
  const relatives = seen
    .filter((path) => path.startsWith(`${places.aboveProject}/`))
    .map((path) => outsidePath(path, { home: null, project }));
  const read = Object.keys(record.files).filter((path) => path.startsWith(`${project}/`) || relatives.includes(path));
  const others = [...recipes, ...read.filter((path) => !path.includes('/__pycache__/'))];
  const paths = [join(project, definition), ...others];
  // The run has the text of the definition anyway.
  const isHarmless = (path: string, at: number): boolean =>
    at === 0 || ((recipes.includes(path) || isScript(path)) && !isPrivate(path, secrets));
  const canKeep = (): boolean =>
    paths.length <= scriptLimits.files &&
    paths.every((path) => path.startsWith(`${project}/`)) &&
    paths.reduce((sum, path) => sum + statSync(path).size, 0) <= scriptLimits.bytes &&
    paths.every(isHarmless);
  for (const path of orElse(canKeep, false) ? paths : []) {
    const copy = join(files.project, relative(project, path));
    makeFolder(dirname(copy));
    if (path === paths[0]) copyDefinition(path, copy, secrets);
    else storeCopy(path, copy);
  }
}
