/** Collects what may hold secrets: a definition with its settings, its Compose project, the files that they name, and `.env`. */
import { readdirSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { parseEnv } from 'node:util';
import {
  type FoundSecret,
  fileTextOrNull,
  foundSecrets,
  isObject,
  jsonOrNull,
  orElse,
  type SecretSources,
  type Secrets,
  secretFileBytesMax,
  UsageError,
  type Variable,
} from '#foundation';
import { mountOf, type ProjectSource, readProject } from '#harness/cluster';
import type { Settings, SystemDefinition } from '../definition.ts';
import type { LoadedDefinition } from '../definition-file.ts';
import { declaredRoles } from '../roles/declared-roles.ts';
import { configurationsIn, namedFiles } from './named-files.ts';
import { externalNodes } from './node-origins.ts';
import { sampleLaunch } from './sample-launch.ts';
import { searchedText } from './searched-text.ts';
import { readSecrets } from './secrets.ts';
import { keepForStandIns, plainSettings } from './stored-settings.ts';
import { defaultSettings } from './versions.ts';

/** A larger file is no text with variables. */
const fileBytesMax = 2 ** 18;

/** Libraries load files such as `.env.local` without being told. */
const otherVariables = /^\.env\.(?!example$|sample$|template$|dist$)/;

/** `ofTested`: for a baseline, the secrets of the tested definition. */
type RunSources = Readonly<{
  set: Settings;
  nodes: readonly string[];
  composed?: SecretSources | undefined;
  ofTested?: Secrets | undefined;
}>;

/**
 * The secrets of a run that its definition does not declare. `set`: the values of `--set`. `composed`: the result of `composeSources`.
 * @throws UsageError when a declared one is not set, or a secret would enter the plan
 */
export function secretsOfRun(
  { name, source, definition, isBundled = false }: LoadedDefinition,
  { set, nodes, composed, ofTested = {} }: RunSources,
): Secrets {
  const { alarms = [], allowedAlarms = [], allowedAssertions = [], leaderLog = '', choices = {} } = definition;
  const defaults = defaultSettings(definition);
  const text = isBundled ? '' : searchedText(source);
  // The passwords of a bundled system are no secrets.
  const roles = isBundled ? [] : declaredRoles(definition);
  const launches = roles.flatMap((role) =>
    (['image', 'program'] as const).map((form) =>
      jsonOrNull(sampleLaunch(role.definition, form, { ...defaults, ...set })),
    ),
  );
  const own = sourcesIn(launches);
  const settings = Object.entries({ ...defaults, ...set });
  const indexes = nodes.map((_, index) => String(index));
  const placeholders = {
    ...Object.fromEntries(settings.map(([key, value]) => [key, [value]])),
    node: nodes,
    index: indexes,
  };
  const naming = isBundled ? [] : [text, ...settings.map(([, value]) => value), ...own.texts];
  const named = namedFiles(naming, dirname(source), { placeholders, known: [source] });
  const isModule = !/\.(?:ya?ml|json)$/i.test(source);
  const names = [name, ...nodes, ...(composed?.names ?? []), ...roles.map((role) => role.definition.image ?? '')];
  const taken = readSecrets(name, definition);
  const guessed = foundSecrets({
    variables: [
      ...(composed?.variables ?? []),
      ...(text === '' ? [] : namedVariables([text, ...named.configurations].join('\n'), dirname(source))),
      ...[isBundled ? {} : defaults, set].flatMap((settings) => plainSettings(settings, definition)),
      ...own.variables,
      ...(definition.pasted?.logins ?? []),
      ...named.variables,
    ],
    declared: composed?.declared ?? [],
    texts: [...(composed?.texts ?? []), ...own.texts, text],
    configurations: [...(composed?.configurations ?? []), ...(isModule ? [] : [text]), ...named.configurations],
    programs: [...(composed?.programs ?? []), ...named.programs],
    names,
    choices: Object.values(choices).flat().map(String),
    taken,
  });
  const rulesOf = { alarms, allowedAlarms, allowedAssertions, leaderLog };
  const quotes = (rules: unknown, value: string): boolean =>
    [rules].flat(2).some((rule) => String(rule).includes(value));
  // A plain word that the program logs, as in `FENCING_TOKEN=monotonic`, chooses a mode.
  const isMode = ([key, { value, isDeclared }]: readonly [string, FoundSecret]): boolean =>
    isDeclared !== true &&
    /^[a-z]+$/.test(value) &&
    !/pass|pw|secret|auth/i.test(key) &&
    quotes(Object.values(rulesOf), value);
  const found = Object.fromEntries(Object.entries(guessed).filter((entry) => !isMode(entry)));
  const declared = foundSecrets({ variables: [], declared: Object.entries(taken), names });
  for (const [key, rules] of Object.entries(rulesOf)) {
    const [quoted] = Object.entries({ ...found, ...declared }).filter(
      ([, { kind, value }]) => kind === 'rare' && quotes(rules, value),
    );
    if (quoted !== undefined)
      throw new UsageError(
        `${name}: "${key}" has the value of the secret ${quoted[0]}, and each run stores that key. Use only the words around the secret.`,
      );
  }
  // The first name of a value is shown. With another one than in the tested build, an old alarm would have other words and look new.
  const secrets = { ...ofTested, ...found };
  keepForStandIns(text, secrets);
  return { ...definition.spoken?.secrets, ...secrets };
}

/** What the Compose project of a definition may hold secrets in. Undefined: it has none. @throws UsageError */
export async function composeSources(name: string, definition: SystemDefinition): Promise<SecretSources | undefined> {
  const source = externalNodes(definition);
  if (source === null || !('compose' in source)) return undefined;
  return projectSources(source, readSecrets(name, definition));
}

/** The same for a project alone. `taken`: the declared secrets. @throws UsageError */
export async function projectSources(source: ProjectSource, taken: Settings = {}): Promise<SecretSources> {
  const variablesOf = (paths: readonly string[]): readonly Variable[] =>
    namedVariables(paths.map(searchedText).join('\n'), dirname(paths[0] ?? '.'));
  // Compose may quote a value in an error.
  const project = await readProject(source, {
    ...foundSecrets({ variables: variablesOf(source.compose), taken }),
    ...taken,
  });
  const { services, secrets, configs, name: own } = project.file;
  const ofFiles = Object.entries(isObject(secrets) ? secrets : {}).flatMap(([key, secret]): Variable[] =>
    isObject(secret) && typeof secret['file'] === 'string'
      ? [[key, secretText(resolve(project.folder, secret['file'])).trim()]]
      : [],
  );
  const ofTexts = Object.entries(isObject(secrets) ? secrets : {}).flatMap(([key, secret]): Variable[] => {
    const { environment: variable, content } = isObject(secret) ? secret : {};
    const text = typeof variable === 'string' ? project.variables[variable] : content;
    return typeof text === 'string' ? [[key, text]] : [];
  });
  const { variables, texts } = sourcesIn([services, configs, project.variables]);
  const mounted = Object.values(services)
    .flatMap(({ volumes = [] }) => volumes.map(mountOf))
    .flatMap(({ type, source: path }) => (type === 'bind' && path !== undefined ? resolve(project.folder, path) : []));
  const named = namedFiles([JSON.stringify([services, configs], null, 1)], project.folder, { known: project.paths });
  return {
    variables: [...variablesOf(project.paths), ...variables, ...ofFiles, ...named.variables],
    configurations: [...named.configurations, ...[...new Set(mounted)].flatMap(configurationsIn)],
    programs: named.programs,
    declared: [...ofFiles, ...ofTexts],
    texts,
    names: [
      own,
      ...Object.entries(services).flatMap(([service, { image = '', container_name: container = '', hostname }]) =>
        [service, image, container, hostname].filter((word) => typeof word === 'string'),
      ),
    ],
  };
}

/** The variables of `.env` and its like in a folder, and those that a text takes from the environment, with their defaults in `${NAME:-default}`. */
function namedVariables(text: string, folder: string): readonly Variable[] {
  const others = orElse(() => readdirSync(folder), []).filter((name) => otherVariables.test(name));
  const ofFile = ['.env', ...others.toSorted()].flatMap((name) =>
    Object.entries(parseEnv(secretText(join(folder, name)).replaceAll(/\r\n?/g, '\n'))),
  );
  const named = [...text.matchAll(/(?:\$\{?|\benv(?:\.|\[["']))([A-Za-z_]\w*)(?::?-([^}]*)\})?/g)];
  return [
    ...named.map(([, name = '']) => [name, process.env[name]]),
    ...ofFile,
    ...named.map(([, name, otherwise]) => [name, otherwise]),
  ].flatMap(([name = '', value]): Variable[] => (value === undefined ? [] : [[name, value]]));
}

/** The named values in nested data, and its other texts. A list of words is one command. */
function sourcesIn(data: unknown): Required<Pick<SecretSources, 'variables' | 'texts'>> {
  const [variables, texts]: [Variable[], string[]] = [[], []];
  const visit = (value: unknown, name: string | null): void => {
    if (Array.isArray(value)) {
      texts.push(value.filter((word) => typeof word === 'string').join(' '));
      for (const part of value) visit(part, null);
    } else if (isObject(value)) for (const [key, part] of Object.entries(value)) visit(part, key);
    else if (name !== null && (typeof value === 'string' || typeof value === 'number'))
      variables.push([name, String(value)]);
  };
  visit(data, null);
  return { variables, texts };
}

/** Empty if there is no such file. @throws UsageError if it is too large to be hidden */
function secretText(path: string): string {
  if (orElse(() => statSync(path).size, 0) <= secretFileBytesMax) return smallText(path, secretFileBytesMax);
  throw new UsageError(
    `${path} holds secrets and is larger than ${secretFileBytesMax / 2 ** 20} MiB, so it cannot be hidden in logs and stored runs. Move what is not secret to another file, such as one under "configs" in Compose.`,
  );
}

/** Empty if there is no such file. */
export function smallText(path: string, bytesMax: number = fileBytesMax): string {
  return orElse(() => {
    const status = statSync(path);
    return status.isFile() && status.size <= bytesMax ? (fileTextOrNull(path) ?? '') : '';
  }, '');
}
