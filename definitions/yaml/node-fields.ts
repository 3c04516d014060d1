import { statSync } from 'node:fs';
import { basename, dirname, resolve } from 'node:path';
import type { Fields, YamlValue } from '#harness/yaml';
import type { ClusterNode, LocalNode, StartOccasion } from '#interfaces';
import { logPatternsObjection } from '../audit/log-pattern.ts';
import type { Settings, SystemDefinition } from '../definition.ts';
import { huntKeys, huntObjection } from '../hunt-offer.ts';
import { inFolder } from '../nodes/in-folder.ts';
import { processNameObjection } from '../nodes/process-name.ts';
import { literalText, replacedInShell } from '../nodes/shell-words.ts';
import { versionKeys, versionsObjection } from '../nodes/versions.ts';
import { changeObjection, checkedQuorums, quorumPlaceholders } from '../quorums/declared-quorums.ts';
import { claimsField } from './claims-field.ts';
import { fileText } from './file-text.ts';
import { namedPortsIn, type Places, placeValues, portPlaceholders } from './port-placeholders.ts';
import { filled, type PlaceholderValue, placeholderObjection, placeholdersIn } from './template.ts';

/** The keys of a definition file that describe the nodes. */
export const nodeKeys = [
  'packages',
  'image',
  'dockerfile',
  'versions',
  'compose',
  'containers',
  'profiles',
  'services',
  'nodes',
  'quorums',
  'changeQuorums',
  'zones',
  'port',
  'ports',
  'command',
  'process',
  'processes',
  'environment',
  'files',
  'data',
  'settings',
  'hunt',
  'secrets',
  'start',
  'startSeconds',
  'needs',
  'alarms',
  'allowedAlarms',
  'claims',
  'promisesRecovery',
  'agreeSeconds',
] as const;

type NodePart = Omit<SystemDefinition, 'ready' | 'workloads'>;

const nodesDefault = 3;
const nodesMax = 31;
const startSecondsMax = 3_600;

/** Parses the node fields of a definition file. Paths are relative to `folder`. @throws UsageError */
export function nodeFields(file: YamlValue, fields: Fields, folder: string): NodePart {
  const settings = settingsIn(fields);
  const secrets = secretsIn(fields);
  const port = portIn(file, fields);
  const known = [...nodePlaceholders, ...portPlaceholders(fields), ...namesIn(fields)];
  refuseForProcesses(fields);
  const command = fields.get('command');
  const template = command === undefined ? null : commandIn(command, known);
  const process = fields.get('process');
  const processTemplate = process === undefined ? null : templateIn(process, [...known, 'occasion', 'data']);
  const environment = templatesIn(fields.get('environment'), known);
  const files = [...(fields.get('files')?.entries() ?? [])].map(
    ([path, value]) => [path, contentIn(value, known, folder)] as const,
  );
  const claims = fields.get('claims');
  const needs = fields.get('needs');
  const startMs = fields
    .get('startSeconds')
    ?.durationMs({ bare: 'seconds', minMs: 1000, maxMs: 1000 * startSecondsMax });
  const agreeMs = fields.get('agreeSeconds')?.durationMs({ bare: 'seconds', minMs: 1, maxMs: 3_600_000 });
  const zones = fields.get('zones')?.text();
  const isExternal = refuseForExternal(fields);
  const givenNodes = fields.get('nodes')?.wholeNumber(1, nodesMax);
  const quorums = fields.get('quorums');
  const quorumsText = quorums?.text() ?? '';
  const declared = quorums?.located(() =>
    checkedQuorums(quorumsText, folder, { nodes: givenNodes, needs, settings, secrets }),
  );
  const nodes = declared?.nodes ?? givenNodes ?? (isExternal ? nodesMax : nodesDefault);
  const inShell = quotingQuorums(fields);
  const fill = (templates: Settings, at: ClusterNode, s: Settings): Settings =>
    Object.fromEntries(
      Object.entries(templates).map(([name, text]) => [name, filled(text, valuesOf(at, port, s, 'first'))]),
    );
  const origin = originIn(file, fields, folder);
  return {
    ...origin,
    ...versionsIn(fields, { ...origin, settings }),
    ...(!isExternal && { nodes }),
    ...(declared !== undefined && { quorums: declared.quorums, usedQuorumPlaceholders: quorumPlaceholdersIn(fields) }),
    ...changeIn(fields),
    ...(zones !== undefined && { zones }),
    ...(fields.has('ports') && { ports: namedPortsIn(fields) }),
    settings,
    ...huntIn(fields, settings),
    secrets,
    environment: (s, at) => fill(environment, at, s),
    files: (at, s) =>
      Object.fromEntries(files.map(([path, content]) => [path, content(valuesOf(at, port, s, 'first'))])),
    ...(fields.has('processes') && { processes: processesIn(fields, known, port) }),
    ...(template !== null && {
      command: (at, s, occasion) => {
        const main = template(valuesOf(at, port, s, occasion));
        return typeof main === 'string' ? inShell(main, s) : main;
      },
    }),
    ...(processTemplate !== null && {
      process: (at, s, occasion) => {
        const script = inShell(filled(processTemplate, valuesOf(at, port, s, occasion)), s);
        return inFolder(
          folder,
          replacedInShell(script, dataMark, (quoting) => literalText(at.data, quoting)),
        );
      },
    }),
    start: fields.get('start')?.oneOf(['together', 'first-alone']) ?? 'together',
    ...(startMs !== undefined && { startSeconds: startMs / 1000 }),
    ...(agreeMs !== undefined && { agreeSeconds: agreeMs / 1000 }),
    ...(needs !== undefined && { needs: needs.text() === 'majority' ? 'majority' : needs.wholeNumber(1, nodes) }),
    ...(claims !== undefined && { claims: claimsField(claims) }),
    ...(fields.get('promisesRecovery')?.oneOf(['true', 'false']) === 'true' && { promisesRecovery: true }),
    data: fields.get('data')?.texts() ?? [],
    alarms: logPatternsIn(fields, 'alarms'),
    allowedAlarms: logPatternsIn(fields, 'allowedAlarms'),
  };
}

function logPatternsIn(fields: Fields, key: 'alarms' | 'allowedAlarms'): readonly string[] {
  const value = fields.get(key);
  if (value === undefined) return [];
  const objection = logPatternsObjection(key, value.texts());
  if (objection !== null) throw value.error(objection);
  return value.texts();
}

function versionsIn(fields: Fields, definition: Partial<NodePart>): Pick<NodePart, 'versions'> {
  const value = fields.get('versions');
  if (value === undefined) return {};
  const versions = Object.fromEntries([...value.fields(versionKeys)].map(([key, names]) => [key, names.texts()]));
  const objection = versionsObjection({ ...definition, versions });
  if (objection !== null) throw value.error(objection);
  return { versions };
}

function changeIn(fields: Fields): Pick<NodePart, 'changeQuorums'> {
  const value = fields.get('changeQuorums');
  if (value === undefined) return {};
  const changeQuorums = value.oneOf(['rolling-restart']);
  const objection = changeObjection({ ...Object.fromEntries(fields), changeQuorums });
  if (objection !== null) throw value.error(objection);
  return { changeQuorums };
}

function huntIn(fields: Fields, settings: Settings): Pick<NodePart, 'hunt'> {
  const value = fields.get('hunt');
  if (value === undefined) return {};
  const parts = value.fields(huntKeys);
  const offered = [...(parts.get('settings')?.entries() ?? [])];
  const hunt = {
    settings: Object.fromEntries(offered.map(([name, values]) => [name, values.texts()])),
    faults: parts.get('faults')?.texts() ?? [],
    without: parts.get('without')?.texts() ?? [],
  };
  const objection = huntObjection({ hunt, settings });
  if (objection !== null) throw value.error(objection);
  return { hunt };
}

type Placeholders = Readonly<Record<string, PlaceholderValue>>;

/** A shell command, or a list: a program with its arguments. */
function commandIn(value: YamlValue, known: readonly string[]): (values: Placeholders) => string | readonly string[] {
  if (!value.isList) {
    const template = templateIn(value, [...known, 'occasion']);
    return (values) => filled(template, values);
  }
  const words = value.items().map((word) => templateIn(word, known));
  if (words.length === 0) throw value.error('"command" is empty; name a program, or remove it.');
  return (values) => words.map((word) => filled(word, values));
}

/** The content of a file for a node: a text, or `{ from: PATH }` for a file of this machine. */
function contentIn(value: YamlValue, known: readonly string[], folder: string): (values: Placeholders) => string {
  const from = value.isMap ? value.fields(['from']).get('from') : undefined;
  const template = templateIn(from ?? value, known);
  return (values) => (from === undefined ? filled(template, values) : fileText(from, folder, filled(template, values)));
}

function processesIn(
  fields: Fields,
  known: readonly string[],
  port: number | null,
): NonNullable<NodePart['processes']> {
  return Object.fromEntries(
    [...(fields.get('processes')?.entries() ?? [])].map(([name, value]) => {
      const objection = fields.has('command')
        ? processNameObjection(name)
        : '"processes" run beside "command"; add it.';
      if (objection !== null) throw value.error(objection);
      const template = templateIn(value, known);
      return [
        name,
        (at: ClusterNode, s: Settings) => quotingQuorums(fields)(filled(template, valuesOf(at, port, s, 'first')), s),
      ];
    }),
  );
}

/** The names of settings, secrets and quorums, which are placeholders everywhere. */
export function namesIn(fields: Fields): readonly string[] {
  return [
    ...Object.keys(settingsIn(fields)),
    ...(fields.has('versions') ? ['version'] : []),
    ...secretsIn(fields),
    ...(fields.has('quorums') ? quorumPlaceholders : []),
  ];
}

/** Returns a function that quotes the JSON of {quorums} in a shell command, so that the program gets it unchanged. */
export function quotingQuorums(fields: Fields): (script: string, s: Settings) => string {
  return (script, { quorums }) =>
    fields.has('quorums') && quorums !== undefined
      ? replacedInShell(script, quorums, (quoting) => literalText(quorums, quoting))
      : script;
}

/** The placeholders of quorums that occur in the values of a definition. */
function quorumPlaceholdersIn(fields: Fields): readonly string[] {
  const textsIn = (value: YamlValue): readonly string[] => {
    if (value.isMap) return [...value.entries().values()].flatMap(textsIn);
    return value.isList ? value.items().flatMap(textsIn) : [value.isEmpty ? '' : value.text()];
  };
  const used = [...fields.values()].flatMap(textsIn).flatMap(placeholdersIn);
  return quorumPlaceholders.filter((name) => used.includes(name));
}

/** The names of the environment variables with secrets. @throws UsageError */
export function secretsIn(fields: Fields): readonly string[] {
  const secrets = fields.get('secrets');
  if (secrets === undefined) return [];
  const names = secrets.texts();
  const odd = names.find((name) => !/^[A-Za-z_]\w*$/.test(name));
  if (odd === undefined) return names;
  throw secrets.error(`"secrets" takes names of environment variables, such as "[PASSWORD]", not "${odd}".`);
}

/** The settings and their defaults. */
function settingsIn(fields: Fields): Settings {
  return Object.fromEntries(
    [...(fields.get('settings')?.entries() ?? [])].map(([name, value]) => {
      if (!nodePlaceholders.includes(name)) return [name, value.text()];
      throw value.error(`the placeholder {${name}} has a fixed meaning, so this setting has no effect; rename it.`);
    }),
  );
}

/** The port of the clients; null: the first that the container of an external node publishes. @throws UsageError without one */
export function portIn(file: YamlValue, fields: Fields): number | null {
  const port = fields.get('port')?.wholeNumber(1, 65_535);
  if (port === undefined && (isAboutExternalNodes(fields) || runsAsProcessOnly(fields))) return null;
  if (port === undefined) throw file.error('"port" is missing: the client port, such as "port: 8080".');
  return port;
}

/** The text of `value`. @throws UsageError for a placeholder that is not known */
export function templateIn(value: YamlValue, known: readonly string[]): string {
  const template = value.text();
  if (!known.includes('occasion') && template.includes('{occasion}')) {
    throw value.error('this text is the same for every start; use {occasion} in the shell command of the node.');
  }
  const undeclared = placeholdersIn(template).find(
    (name) => quorumPlaceholders.includes(name) && !known.includes(name),
  );
  if (undeclared !== undefined) {
    throw value.error(`the placeholder {${undeclared}} needs the key "quorums"; add it, such as "quorums: 5/3/3".`);
  }
  const objection = placeholderObjection(template, known);
  if (objection !== null) throw value.error(objection);
  return template;
}

/** Texts by name, with placeholders. */
export function templatesIn(value: YamlValue | undefined, known: readonly string[]): Settings {
  if (value === undefined) return {};
  return Object.fromEntries([...value.entries()].map(([name, text]) => [name, templateIn(text, known)]));
}

const nodePlaceholders = ['node', 'index', 'number', 'address', 'port', 'nodes', 'peers'];

function valuesOf(
  at: ClusterNode | LocalNode,
  port: number | null,
  settings: Settings,
  occasion: StartOccasion,
): Placeholders {
  const { name, index, all } = at;
  const containers = {
    port: String(port),
    hosts: Object.fromEntries(all.map((node) => [node, node])),
    form: `@:${port}`,
  };
  return {
    ...settings,
    node: name,
    index: String(index),
    number: String(index + 1),
    occasion,
    ...placeValues(at, 'peers' in at ? placesOf(at) : containers),
    ...('peers' in at && { data: dataMark }),
  };
}

/** Stands for the data directory until the quotes around it are known: its path may contain any character. */
const dataMark = '\0data';

/** For a local process, `@` is the address of a node with its port. */
function placesOf({ name, address, port, peers }: LocalNode): Places {
  return { port: String(port), hosts: { ...peers, [name]: `${address}:${port}` }, form: '@' };
}

/** These keys control how a node starts, so they do not apply to external nodes. */
const keysOfStart = ['nodes', 'command', 'process', 'processes', 'environment', 'files', 'data', 'start'] as const;

function isAboutExternalNodes(fields: Fields): boolean {
  return fields.has('compose') || fields.has('containers');
}

function runsAsProcessOnly(fields: Fields): boolean {
  return fields.has('process') && !fields.has('versions') && !origins.some((key) => fields.has(key));
}

/** Reports keys that have an effect only on containers, in a definition that has none. @throws UsageError if the nodes would lack something */
function refuseForProcesses(fields: Fields): void {
  const instead = { port: 'a node has to listen on {port}', data: 'a node keeps its data in {data}' };
  for (const key of runsAsProcessOnly(fields) ? (['port', 'data', 'command', 'processes', 'files'] as const) : []) {
    const hint = key === 'port' || key === 'data' ? `: ${instead[key]}` : '';
    const [value, message] = [
      fields.get(key),
      `"${key}" has no effect without an image${hint}. Remove it, or add an image.`,
    ];
    if (value !== undefined && (key === 'processes' || key === 'files')) throw value.error(message);
    value?.warn(message);
  }
}

/** Whether the nodes are defined elsewhere. @throws UsageError for keys that have no effect on them, or only on them */
function refuseForExternal(fields: Fields): boolean {
  const isExternal = isAboutExternalNodes(fields);
  const profiles = fields.get('profiles');
  if (profiles !== undefined && !fields.has('compose')) {
    throw profiles.error('"profiles" belong to "compose"; add it, or remove them.');
  }
  for (const key of isExternal ? keysOfStart : (['services'] as const)) {
    const value = fields.get(key);
    if (value === undefined) continue;
    throw value.error(
      isExternal
        ? `"${key}" has no effect on nodes that are defined elsewhere; remove it.`
        : '"services" selects nodes of "compose" or "containers"; add one of them, or remove it.',
    );
  }
  return isExternal;
}

const origins = ['packages', 'image', 'dockerfile', 'compose', 'containers'] as const;

/** The source of the nodes. */
function originIn(
  file: YamlValue,
  fields: Fields,
  folder: string,
): Pick<SystemDefinition, (typeof origins)[number] | 'services' | 'profiles'> {
  const given = origins.filter((key) => fields.has(key));
  const [origin] = given;
  if (runsAsProcessOnly(fields) || (origin === undefined && fields.has('versions'))) return {};
  if (origin === undefined || given.length > 1) {
    throw file.error(
      `${given.length === 0 ? 'the image is missing' : `${given.join(' and ')} cannot be combined`}; write one of "packages: [NAME]" (of Debian), "image: NAME", "dockerfile: FOLDER", "compose: FILE" and "containers: LABEL=VALUE", or "process: COMMAND" to run without containers.`,
    );
  }
  const value = fields.get(origin) ?? file;
  const services = fields.get('services')?.texts();
  if (origin === 'packages') return { packages: value.texts() };
  if (origin === 'dockerfile') return { dockerfile: folderOf(value, folder) };
  const selected = { ...(services !== undefined && { services }) };
  if (origin !== 'compose') return { [origin]: value.text(), ...selected };
  const compose = value.isList ? value.texts().map((path) => resolve(folder, path)) : resolve(folder, value.text());
  if (compose.length === 0) throw value.error('"compose" is empty; name a Compose file.');
  const profiles = fields.get('profiles')?.texts();
  return { compose, ...(profiles !== undefined && { profiles }), ...selected };
}

/** The folder of a Dockerfile, given the path of the file or of the folder. */
function folderOf(value: YamlValue, folder: string): string {
  const path = resolve(folder, value.text());
  const isFile = (file: string): boolean => statSync(file, { throwIfNoEntry: false })?.isFile() === true;
  if (isFile(resolve(path, 'Dockerfile'))) return path;
  if (isFile(path) && basename(path) === 'Dockerfile') return dirname(path);
  throw value.error(`there is no Dockerfile in ${path}; specify the folder that contains one.`);
}
