import { existsSync, statSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { parseEnv } from 'node:util';
import { fileTextOrNull, isObject, type Secrets, suggestion, UsageError } from '#foundation';
import type { ComposeVariables, ExternalNodes } from '#interfaces';
import { withBaseBuilds } from './base-builds.ts';
import { type ComposeCommand, complainAbout, composeOrThrow, runCompose } from './compose-command.ts';
import { type ComposeFile, type ComposeService, instancesOf } from './compose-file.ts';
import { parsedConfig } from './compose-text.ts';
import { roleServices } from './role-services.ts';

/** The Compose files of a definition. `isList`: they were given as a list, so no override file is added. */
export type ProjectSource = Extract<ExternalNodes, { compose: unknown }>;

/** The user's project, as Compose would start it. */
export type UserProject = Readonly<{
  compose: ComposeCommand;
  paths: readonly string[];
  /** The same files, for messages. */
  path: string;
  /** The folder of the first file. */
  folder: string;
  /** It has only the services that start. */
  file: ComposeFile & Readonly<{ name: string }>;
  /** The services of `file` that stand for the replicas of a role's service (default: none). */
  replicas?: ReadonlyMap<string, readonly string[]>;
  /** The services that do not start, because none of their profiles is enabled. */
  disabled: Readonly<Record<string, ComposeService>>;
  /** The variables from which configs and secrets take their text. */
  variables: Readonly<Record<string, string>>;
}>;

const readTimeoutMs = 60_000;
/** No machine starts more containers in time, and planning them would already take long. */
const replicasMax = 250;

/** Compose takes up to a second for each question, so the runs of a loaded definition share the answers. */
const projects = new WeakMap<ProjectSource, Map<string, Promise<UserProject>>>();

/**
 * Lets Compose merge the files, fill in their variables, and resolve `extends`, `include` and `env_file`. `changed` replaces the values of
 * variables. @throws UsageError
 */
export function readProject(
  source: ProjectSource,
  secrets: Secrets,
  changed: ComposeVariables = {},
): Promise<UserProject> {
  const known = projects.get(source) ?? new Map<string, Promise<UserProject>>();
  const project = known.get(JSON.stringify(changed)) ?? askCompose(source, secrets, changed);
  projects.set(source, known.set(JSON.stringify(changed), project));
  return project;
}

async function askCompose(source: ProjectSource, secrets: Secrets, changed: ComposeVariables): Promise<UserProject> {
  const missing = source.compose.find((path) => statSync(path, { throwIfNoEntry: false })?.isFile() !== true);
  if (missing !== undefined) throw new UsageError(`there is no Compose file ${missing}.`);
  const [first = ''] = source.compose;
  const folder = dirname(first);
  const compose = await composeOrThrow();
  const environment = { ...variablesAfterCr(folder), ...changed };
  const run = (args: readonly string[], input = ''): Promise<string> =>
    runCompose(compose, { args, input, folder, secrets, environment, timeoutMs: readTimeoutMs });
  const valuesOf = <Name extends string>(names: readonly Name[]): Promise<Readonly<Record<Name, string>>> =>
    variablesIn(folder, names, run).catch(complainAbout(join(folder, '.env')));
  const variables = await valuesOf(composeVariableNames);
  const paths = source.compose.length > 1 || source.isList === true ? source.compose : composePaths(first, variables);
  const path = paths.join(', ');
  const named = compose.version.startsWith('1.') ? withoutName(paths) : null;
  const config = (profiles: readonly string[], ...options: readonly string[]): Promise<string> =>
    run(
      [
        ...(named === null ? paths : ['-']).flatMap((file) => ['-f', file]),
        ...profiles.flatMap((profile) => ['--profile', profile]),
        'config',
        ...options,
      ],
      named?.text,
    );
  const enabled = source.profiles ?? variables.COMPOSE_PROFILES.match(/[^,\s]+/g) ?? [];
  const file = fileIn(await config(enabled).catch(complainAbout(path)));
  // Compose 1 prints all services. Later versions print the enabled ones, and some profiles cannot be combined.
  const others = compose.version.startsWith('1.')
    ? []
    : ((await config(enabled, '--profiles').catch(complainAbout(path))).match(/\S+/g) ?? []);
  const more = await Promise.all(
    (others.length === 0 ? [] : ['*', ...others]).map((profile) => config([profile]).then(fileIn, () => file)),
  );
  const all = [...more, file].flatMap(({ services }) => Object.entries(services));
  const known = [...new Set([...others, ...all.flatMap(([, { profiles = [] }]) => profiles)])];
  const unknown = source.profiles?.find((profile) => profile !== '*' && !known.includes(profile));
  if (unknown !== undefined) {
    const remedy = known.length === 0 ? 'remove "profiles".' : suggestion(unknown, known);
    throw new UsageError(`${path}: there is no profile "${unknown}"; ${remedy}`);
  }
  const starts = ([, { profiles = [] }]: readonly [string, ComposeService]): boolean =>
    profiles.length === 0 || enabled.some((profile) => profile === '*' || profiles.includes(profile));
  const name = file.name ?? projectName(variables.COMPOSE_PROJECT_NAME || (named?.name ?? basename(folder)));
  const services = Object.fromEntries(
    Object.entries(file.services)
      .filter(starts)
      .map(([key, service]) => [key, withBaseBuilds(service, { name, services: Object.fromEntries(all) })]),
  );
  refuseWrongRestarts(services, path);
  for (const [service, count] of Object.entries(services).map(([key, one]) => [key, instancesOf(one)] as const))
    if (count > replicasMax)
      throw new UsageError(`${path}: the service ${service} has ${count} replicas; give it at most ${replicasMax}.`);
  return {
    compose,
    paths,
    path,
    folder,
    ...roleServices({ file: { ...file, name, services } }, source),
    disabled: Object.fromEntries(all.filter((service) => !starts(service))),
    variables: await valuesOf(textVariables(file)),
  };
}

/** Compose leaves this check to the engine, which a simulation never asks. @throws UsageError */
function refuseWrongRestarts(services: ComposeFile['services'], path: string): void {
  for (const [name, { restart, deploy }] of Object.entries(services)) {
    const policy = deploy?.['restart_policy'];
    const words = ['no', 'always', 'on-failure', 'unless-stopped'];
    for (const [key, value, known] of [
      ['restart', restart, words],
      ['condition', isObject(policy) ? policy['condition'] : undefined, ['none', 'on-failure', 'any']],
    ] as const) {
      if (typeof value !== 'string' || ['', 'none', 'any', ...words].includes(value.replace(/:\s*\d+$/, ''))) continue;
      throw new UsageError(`${path}: the service ${name} has "${key}: ${value}"; ${suggestion(value, known)}`);
    }
  }
}

/** Compose 2 takes a `.env` whose lines end in CR alone for one line. So it gets those variables that are not set anyway. */
function variablesAfterCr(folder: string): Readonly<Record<string, string>> {
  const text = fileTextOrNull(join(folder, '.env'))?.trimEnd() ?? '';
  if (text.includes('\n') || !text.includes('\r')) return {};
  const all = Object.entries(parseEnv(text.replaceAll('\r', '\n')));
  return Object.fromEntries(all.map(([name, value = '']) => [name, process.env[name] ?? value]));
}

/** Compose allows lowercase letters, digits, dashes and underscores. */
export function projectName(name: string): string {
  return name.toLowerCase().replaceAll(/[^a-z0-9_-]/g, '');
}

/** Compose 1 refuses the key `name`. Returns the text of a single file without it; null: there is no such key. */
function withoutName([path = '', ...others]: readonly string[]): Readonly<{ name: string; text: string }> | null {
  const text = others.length === 0 ? (fileTextOrNull(path) ?? '') : '';
  const [, name] = /^name: *["']?([\w-]+)["']? *(?:#.*)?$/m.exec(text) ?? [];
  return name === undefined ? null : { name, text: text.replace(/^name:.*/m, '') };
}

function fileIn(config: string): ComposeFile {
  return { services: {}, ...(parsedConfig(config) as Partial<ComposeFile>) };
}

function textVariables({ configs, secrets }: ComposeFile): readonly string[] {
  const all = [configs, secrets].filter(isObject).flatMap((stored) => Object.values(stored));
  return all.filter(isObject).flatMap(({ environment }) => (typeof environment === 'string' ? environment : []));
}

/** If there is a `.env`, Compose reads it and fills the variables into a small file. */
async function variablesIn<Name extends string>(
  folder: string,
  names: readonly Name[],
  run: (args: readonly string[], input: string) => Promise<string>,
): Promise<Readonly<Record<Name, string>>> {
  const filled = (text: (name: string) => string): Record<Name, string> =>
    Object.fromEntries(names.map((name) => [name, text(name)])) as Record<Name, string>;
  if (names.length === 0 || !existsSync(join(folder, '.env'))) return filled((name) => process.env[name] ?? '');
  const services = { probe: { image: 'probe', environment: filled((name) => `\${${name}:-}`) } };
  const printed = fileIn(await run(['-f', '-', 'config'], JSON.stringify({ services })));
  const environment = printed.services['probe']?.['environment'] as Partial<Record<string, string | number>>;
  return filled((name) => String(environment[name] ?? ''));
}

/** The variables of Compose itself, from the environment or from `.env`. Those that are not set are empty. */
type OwnVariables = Readonly<Record<(typeof composeVariableNames)[number], string>>;

const composeVariableNames = [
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
function composePaths(
  path: string,
  variables: Pick<OwnVariables, 'COMPOSE_FILE' | 'COMPOSE_PATH_SEPARATOR'>,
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
