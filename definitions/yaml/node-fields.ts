import { statSync } from 'node:fs';
import { basename, dirname, resolve } from 'node:path';
import { warnOnce } from '#foundation';
import type { YamlValue } from '#harness/plan';
import type { ClusterNode, StartOccasion } from '#interfaces';
import type { Settings, SystemDefinition } from '../definition.ts';
import { inFolder } from '../nodes/in-folder.ts';
import { literalText, replacedInShell } from '../nodes/shell-words.ts';
import { quorumPlaceholders } from '../quorums/declared-quorums.ts';
import type { YamlDefinition } from '../schema/key-types.ts';
import { checkPlaceholders } from './check-placeholders.ts';
import { claimsField } from './claims-field.ts';
import { warnOfDifferingAddresses } from './differing-addresses.ts';
import { filesField } from './files-field.ts';
import type { HttpRoutes } from './http-routes.ts';
import { warnOfIgnoredKeys } from './ignored-keys.ts';
import { dataAdvice, filledScript, nodeValues, pathPlaceholders } from './node-values.ts';
import { portPlaceholders } from './port-placeholders.ts';
import { filled, placeholdersIn, textsIn } from './template.ts';

/** A definition file: its keys as the schema has read them, their lines, and the folder at which its paths begin. */
export type YamlSource = Readonly<{
  keys: YamlDefinition;
  file: YamlValue;
  folder: string;
  /** The nodes to which its HTTP clients may go on. Absent: only those that they have asked themselves. */
  routes?: HttpRoutes | undefined;
}>;

type Commands = Pick<YamlDefinition, 'command' | 'process'>;

const nodePlaceholders = ['node', 'index', 'number', 'address', 'port', 'nodes', 'peers'];

/** Makes functions from the templates that describe the nodes. @throws UsageError */
export function nodeFields(source: YamlSource): Partial<SystemDefinition> {
  const { keys, file, folder } = source;
  const { dockerfile, processes, proposers, environment = {}, claims, once } = keys;
  checkTemplates(source);
  const files = filesField(source, placeholdersOfNode(keys));
  const used = textsIn([keys, files.templates]).flatMap((text) => placeholdersIn(text));
  if (
    (keys.process ?? keys.roles) === undefined &&
    used.includes('data') &&
    (keys.data ?? keys.settings?.['data']) === undefined
  )
    throw file.error(dataAdvice);
  const fill = (template: string, at: ClusterNode, s: Settings): string => filled(template, nodeValues(source, at, s));
  const script = (template: string, at: ClusterNode, s: Settings, occasion?: StartOccasion): string =>
    withQuotedQuorums(filledScript(template, nodeValues(source, at, s, { occasion }), source, 'peers' in at), keys, s);
  const filesOf = (at: ClusterNode, s: Settings): Settings => files.textsFor(nodeValues(source, at, s));
  const { command: _command, process: _process, ...proposerData } = proposers ?? {};
  const commandsIn = ({ command, process }: Commands): Pick<SystemDefinition, 'command' | 'process'> => ({
    ...(command !== undefined && {
      command: (at, s, occasion) =>
        typeof command === 'string' ? script(command, at, s, occasion) : command.map((word) => fill(word, at, s)),
    }),
    ...(process !== undefined && { process: (at, s, occasion) => inFolder(folder, script(process, at, s, occasion)) }),
  });
  return {
    ...(dockerfile !== undefined && { dockerfile: folderOf(file.at('dockerfile'), resolve(folder, dockerfile)) }),
    ...(keys.quorums !== undefined && {
      usedQuorumPlaceholders: quorumPlaceholders.filter((name) => used.includes(name)),
    }),
    environment: (s, at) => mapped(environment, (template) => fill(template, at, s)),
    files: filesOf,
    ...(files.areNamed && { localFiles: filesOf }),
    ...(processes !== undefined && {
      processes: mapped(
        processes,
        (template) => (at: ClusterNode, s: Settings) =>
          'peers' in at ? inFolder(folder, script(template, at, s)) : script(template, at, s),
      ),
    }),
    ...commandsIn(keys),
    ...(once !== undefined && { once: (at, s) => script(once, at, s) }),
    ...(proposers !== undefined && { proposers: { ...proposerData, ...commandsIn(proposers) } }),
    ...(claims !== undefined && { claims: claimsField(claims, file.at('claims')) }),
    warnOfIgnoredKeys: (run) => {
      warnOfIgnoredKeys(source, files, run);
      warnOfDifferingAddresses(source, run);
    },
  };
}

function checkTemplates({ keys, file }: YamlSource): void {
  const hidden = [...nodePlaceholders, ...portPlaceholders(keys)].find((name) => keys.settings?.[name] !== undefined);
  if (hidden !== undefined) {
    throw file
      .at('settings', hidden)
      .error(`the placeholder {${hidden}} has a fixed meaning, so this setting has no effect; rename it.`);
  }
  const known = placeholdersOfNode(keys);
  for (const [name, value] of Object.entries(keys.settings ?? {})) {
    const inner = placeholdersIn(value).find((each) => known.includes(each));
    if (inner === undefined) continue;
    const advice = 'because the value of a setting is plain text. Write the placeholder where the setting is used.';
    warnOnce(file.at('settings', name).place, `the setting keeps the placeholder {${inner}}, ${advice}`);
  }
  for (const key of ['process', 'command'] as const) {
    for (const [place, given] of [
      [file.at(key), keys[key]],
      [file.at('proposers', key), keys.proposers?.[key]],
    ] as const)
      checkPlaceholders(place, given, typeof given === 'string' ? [...known, 'occasion'] : known);
  }
  for (const key of ['processes', 'environment', 'once'] as const) checkPlaceholders(file.at(key), keys[key], known);
  const lists = ['nodes', 'peers', ...portPlaceholders(keys)];
  const list = placeholdersIn(keys.once ?? '', known).find((name) => lists.includes(name));
  if (list !== undefined)
    throw file.at('once').error(`"once" runs before any node exists, so it cannot use {${list}}; use "prepare".`);
}

/** The placeholders of the texts that are the same for every start of a node. */
export function placeholdersOfNode(keys: YamlDefinition): readonly string[] {
  return [...nodePlaceholders, ...portPlaceholders(keys), ...pathPlaceholders(keys), ...namesIn(keys)];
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

function mapped<From, To>(
  record: Readonly<Record<string, From>>,
  change: (value: From, key: string) => To,
): Record<string, To> {
  return Object.fromEntries(Object.entries(record).map(([key, value]) => [key, change(value, key)]));
}

/** The folder of a Dockerfile, given the path of the file or of the folder. */
function folderOf(value: YamlValue, path: string): string {
  const isFile = (file: string): boolean => statSync(file, { throwIfNoEntry: false })?.isFile() === true;
  if (isFile(resolve(path, 'Dockerfile'))) return path;
  if (isFile(path) && basename(path) === 'Dockerfile') return dirname(path);
  throw value.error(`there is no Dockerfile in ${path}; specify the folder that contains one.`);
}
