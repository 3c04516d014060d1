import { existsSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { UsageError } from '#foundation';

/** The variables of Compose itself, from the environment or from `.env`. Those that are not set are empty. */
export type ComposeVariables = Readonly<Record<(typeof composeVariableNames)[number], string>>;

export const composeVariableNames = [
  'COMPOSE_FILE',
  'COMPOSE_PATH_SEPARATOR',
  'COMPOSE_PROFILES',
  'COMPOSE_PROJECT_NAME',
] as const;

const defaultName = /^(docker-)?compose\.ya?ml$/;
const overrideNames = ['compose', 'docker-compose'].flatMap((name) => [
  `${name}.override.yml`,
  `${name}.override.yaml`,
]);

/**
 * The files that Compose reads in the folder of `path` without the option `-f`, if they begin with `path`. Otherwise only `path`.
 * @throws UsageError for several override files, because versions of Compose choose differently
 */
export function composePaths(
  path: string,
  variables: Pick<ComposeVariables, 'COMPOSE_FILE' | 'COMPOSE_PATH_SEPARATOR'>,
): readonly string[] {
  if (!defaultName.test(basename(path))) return [path];
  const folder = dirname(path);
  const listed = variables.COMPOSE_FILE.split(variables.COMPOSE_PATH_SEPARATOR || ':').map((file) =>
    resolve(folder, file),
  );
  if (listed[0] === path) return listed;
  const overrides = overrideNames.filter((name) => existsSync(join(folder, name)));
  if (overrides.length <= 1) return [path, ...overrides.map((name) => join(folder, name))];
  throw new UsageError(
    `${path} has several override files (${overrides.join(', ')}); list the files to read in "compose".`,
  );
}
