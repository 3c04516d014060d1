import { statSync } from 'node:fs';
import { basename, dirname, resolve } from 'node:path';
import type { YamlValue } from '#harness/yaml';
import type { ClusterNode, LocalNode, StartOccasion } from '#interfaces';
import type { Settings, SystemDefinition } from '../definition.ts';
import { inFolder } from '../nodes/in-folder.ts';
import { literalText, replacedInShell } from '../nodes/shell-words.ts';
import { quorumPlaceholders } from '../quorums/declared-quorums.ts';
import type { YamlDefinition } from '../schema/key-types.ts';
import { claimsField } from './claims-field.ts';
import { fileText } from './file-text.ts';
import { type Places, placeValues, portPlaceholders } from './port-placeholders.ts';
import { filled, type PlaceholderValue, placeholderObjection, placeholdersIn } from './template.ts';

/** A definition file: its keys as the schema has read them, their lines, and the folder at which its paths begin. */
export type YamlSource = Readonly<{ keys: YamlDefinition; file: YamlValue; folder: string }>;

type Placeholders = Readonly<Record<string, PlaceholderValue>>;

const nodePlaceholders = ['node', 'index', 'number', 'address', 'port', 'nodes', 'peers'];

/** Makes functions from the templates that describe the nodes. @throws UsageError */
export function nodeFields(source: YamlSource): Partial<SystemDefinition> {
  checkTemplates(source);
  const { keys, file, folder } = source;
  const { port = null, dockerfile, command, process, processes, environment = {}, files = {}, claims } = keys;
  const fill = (
    template: string,
    at: ClusterNode | LocalNode,
    s: Settings,
    occasion: StartOccasion = 'first',
  ): string => filled(template, valuesOf(at, port, s, occasion));
  const script: typeof fill = (template, at, s, occasion) =>
    withQuotedQuorums(fill(template, at, s, occasion), keys, s);
  const used = placeholdersIn(JSON.stringify(keys));
  return {
    ...(dockerfile !== undefined && { dockerfile: folderOf(file.at('dockerfile'), resolve(folder, dockerfile)) }),
    ...(keys.quorums !== undefined && {
      usedQuorumPlaceholders: quorumPlaceholders.filter((name) => used.includes(name)),
    }),
    environment: (s, at) => mapped(environment, (template) => fill(template, at, s)),
    files: (at, s) =>
      mapped(files, (content, path) =>
        typeof content === 'string'
          ? fill(content, at, s)
          : fileText(file.at('files', path, 'from'), folder, fill(content.from, at, s)),
      ),
    ...(processes !== undefined && {
      processes: mapped(processes, (template) => (at: ClusterNode, s: Settings) => script(template, at, s)),
    }),
    ...(command !== undefined && {
      command: (at, s, occasion) =>
        typeof command === 'string' ? script(command, at, s, occasion) : command.map((word) => fill(word, at, s)),
    }),
    ...(process !== undefined && {
      process: (at, s, occasion) => {
        const line = replacedInShell(script(process, at, s, occasion), dataMark, (quoting) =>
          literalText(at.data, quoting),
        );
        return inFolder(folder, line);
      },
    }),
    ...(claims !== undefined && { claims: claimsField(claims, file.at('claims')) }),
  };
}

function checkTemplates({ keys, file }: YamlSource): void {
  const hidden = nodePlaceholders.find((name) => keys.settings?.[name] !== undefined);
  if (hidden !== undefined) {
    throw file
      .at('settings', hidden)
      .error(`the placeholder {${hidden}} has a fixed meaning, so this setting has no effect; rename it.`);
  }
  const known = [...nodePlaceholders, ...portPlaceholders(keys), ...namesIn(keys)];
  checkPlaceholders(
    file.at('command'),
    keys.command,
    typeof keys.command === 'string' ? [...known, 'occasion'] : known,
  );
  checkPlaceholders(file.at('process'), keys.process, [...known, 'occasion', 'data']);
  for (const key of ['processes', 'environment', 'files'] as const) checkPlaceholders(file.at(key), keys[key], known);
}

/** The names of settings, secrets and quorums, which are placeholders everywhere. */
export function namesIn({ settings = {}, versions, secrets = [], quorums }: YamlDefinition): readonly string[] {
  return [
    ...Object.keys(settings),
    ...(versions === undefined ? [] : ['version']),
    ...secrets,
    ...(quorums === undefined ? [] : quorumPlaceholders),
  ];
}

/** Quotes the JSON of {quorums} in a shell command, so that the program gets it unchanged. */
export function withQuotedQuorums(script: string, keys: YamlDefinition, { quorums }: Settings): string {
  if (keys.quorums === undefined || quorums === undefined) return script;
  return replacedInShell(script, quorums, (quoting) => literalText(quorums, quoting));
}

/** Checks all texts in `value`, which the file has at `place`. @throws UsageError for a placeholder that is not known */
export function checkPlaceholders(
  place: YamlValue,
  value: string | object | undefined,
  known: readonly string[],
): void {
  if (typeof value !== 'string') {
    for (const [key, inner] of Object.entries(value ?? {})) checkPlaceholders(place.at(key), inner, known);
    return;
  }
  if (!known.includes('occasion') && value.includes('{occasion}')) {
    throw place.error('this text is the same for every start; use {occasion} in the shell command of the node.');
  }
  const undeclared = placeholdersIn(value).find((name) => quorumPlaceholders.includes(name) && !known.includes(name));
  if (undeclared !== undefined) {
    throw place.error(`the placeholder {${undeclared}} needs the key "quorums"; add it, such as "quorums: 5/3/3".`);
  }
  const objection = placeholderObjection(value, known);
  if (objection !== null) throw place.error(objection);
}

function mapped<From, To>(
  record: Readonly<Record<string, From>>,
  change: (value: From, key: string) => To,
): Record<string, To> {
  return Object.fromEntries(Object.entries(record).map(([key, value]) => [key, change(value, key)]));
}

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

/** The folder of a Dockerfile, given the path of the file or of the folder. */
function folderOf(value: YamlValue, path: string): string {
  const isFile = (file: string): boolean => statSync(file, { throwIfNoEntry: false })?.isFile() === true;
  if (isFile(resolve(path, 'Dockerfile'))) return path;
  if (isFile(path) && basename(path) === 'Dockerfile') return dirname(path);
  throw value.error(`there is no Dockerfile in ${path}; specify the folder that contains one.`);
}
