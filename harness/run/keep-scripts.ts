import { copyFileSync, mkdirSync, readFileSync, statSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { hiddenSecrets, orElse } from '#foundation';
import type { System } from '#interfaces';
import { outsidePath, places } from '#simulator';
import type { DefinitionPlace } from './definition-place.ts';
import type { RunFiles } from './run-store.ts';
import type { SimulationRecord } from './simulation-record.ts';

/** `seen`: the files that programs have read, by the paths that they used. */
type Inputs = Readonly<{
  system: Pick<System, 'secrets' | 'container'>;
  seen: readonly string[];
  record: Pick<SimulationRecord, 'files'>;
}>;

const limits = { files: 100, bytes: 2 ** 20 } as const;
const script = /(?:\.(?:py|[cm]?[jt]s|sh|rb|pl|lua|php)|\/package\.json)$/;
/** A private key, a password in a URL, or a text that is assigned to a name such as `password`. */
const credential =
  /PRIVATE KEY|:\/\/\w+:\w+@|(?:passw(?:or)?d|secret|token|_key)\w*["']?(?: *= *["']|=|: *["']?)[\w+/!@#-]{4}/i;

/**
 * Copies the definition and the files of its project that the run needs, so that it can be repeated without the project. Runs are passed
 * around, so nothing is copied unless all are small scripts, Dockerfiles or Compose files, without secrets.
 */
export function keepScripts(files: RunFiles, { project, definition }: DefinitionPlace, inputs: Inputs): void {
  const { system, seen, record } = inputs;
  const { secrets = {}, container } = system;
  const image = container?.image ?? { name: '' };
  const recipes = 'compose' in image ? image.compose : 'folder' in image ? [join(image.folder, 'Dockerfile')] : [];
  // A path with ".." may have left the project.
  const relatives = seen
    .filter((path) => path.startsWith(`${places.aboveProject}/`))
    .map((path) => outsidePath(path, { home: null, project }));
  const read = Object.keys(record.files).filter((path) => path.startsWith(`${project}/`) || relatives.includes(path));
  const others = [...recipes, ...read.filter((path) => !path.includes('/__pycache__/'))];
  const paths = [join(project, definition), ...others];
  const isHarmless = (path: string, at: number): boolean => {
    const text = readFileSync(path, 'latin1');
    const isPrivate = (statSync(path).mode & 0o044) === 0 || credential.test(text);
    // The run has the text of the definition anyway.
    return (
      at === 0 ||
      ((recipes.includes(path) || script.test(path) || text.startsWith('#!')) &&
        !isPrivate &&
        hiddenSecrets(text, secrets) === text)
    );
  };
  const canKeep = (): boolean =>
    paths.length <= limits.files &&
    paths.every((path) => path.startsWith(`${project}/`)) &&
    paths.reduce((sum, path) => sum + statSync(path).size, 0) <= limits.bytes &&
    paths.every(isHarmless);
  for (const path of orElse(canKeep, false) ? paths : []) {
    const copy = join(files.project, relative(project, path));
    mkdirSync(dirname(copy), { recursive: true });
    copyFileSync(path, copy);
  }
}
