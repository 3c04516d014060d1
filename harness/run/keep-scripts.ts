import { copyFileSync, mkdirSync, readFileSync, statSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { hiddenSecrets, orElse, type Secrets } from '#foundation';
import type { DefinitionPlace } from './definition-place.ts';
import type { RunFiles } from './run-store.ts';

const limits = { files: 100, bytes: 2 ** 20 } as const;
const script = /(?:\.(?:py|[cm]?[jt]s|sh|rb|pl|lua|php)|\/package\.json)$/;
/** A private key, or a text that is assigned to a name such as `password`. */
const credential = /PRIVATE KEY|(?:passw(?:or)?d|secret|token|_key)\w*["']?(?: *[:=] *["']|=)[\w+/!@#-]{4}/i;

/**
 * Copies the definition and the files of its project that the run has read, so that the run can be repeated without the project. Runs are
 * passed around, so nothing is copied unless all are small scripts without secrets. `read`: real paths.
 */
export function keepScripts(
  files: RunFiles,
  { project, definition }: DefinitionPlace,
  read: readonly string[],
  secrets: Secrets,
): void {
  const others = read.filter((path) => !path.includes('/__pycache__/'));
  const paths = [join(project, definition), ...others];
  const isHarmless = (path: string, at: number): boolean => {
    const text = readFileSync(path, 'latin1');
    const isPrivate = (statSync(path).mode & 0o044) === 0 || credential.test(text);
    // The run has the text of the definition anyway.
    return (
      at === 0 || ((script.test(path) || text.startsWith('#!')) && !isPrivate && hiddenSecrets(text, secrets) === text)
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
