import { posix } from 'node:path';
import type { ClusterNode, LocalNode, StartOccasion } from '#interfaces';
import type { Settings } from '../definition.ts';
import { literalText, replacedInShell } from '../nodes/shell-words.ts';
import { isExternal } from '../schema/is-external.ts';
import type { YamlSource } from './node-fields.ts';
import { type NodeAddresses, placeValues } from './port-placeholders.ts';
import { filled, type Placeholders } from './template.ts';

const rolePortDefault = 8080;

export const dataAdvice: string =
  'in a container, {data} is the first folder of "data"; add that key, such as "data: [/var/lib/store]".';

/** The placeholders that stand for paths. */
export function pathPlaceholders({ files = {} }: YamlSource['keys']): readonly string[] {
  return ['data', ...Object.keys(files).map((name) => `file:${name}`)];
}

/** The values of the placeholders in the texts of a node. `port`: its client port in a container. */
export function nodeValues(
  source: YamlSource,
  at: ClusterNode | LocalNode,
  settings: Settings,
  {
    occasion = 'first',
    port = source.keys.roles === undefined ? source.keys.port : containerPort(source.keys, at.role ?? ''),
  }: Readonly<{ occasion?: StartOccasion | undefined; port?: number | undefined }> = {},
): Placeholders {
  const { name, index } = at;
  const folder = 'peers' in at ? (at.filesFolder ?? '/') : '/';
  const paths = Object.keys(source.keys.files ?? {}).map((file) => [`file:${file}`, posix.join(folder, file)]);
  return {
    ...settings,
    node: name,
    index: String(index),
    number: String(index + 1),
    occasion,
    ...placeValues(at, placesOf(at, port ?? null, source.keys)),
    ...Object.fromEntries(paths),
    data: 'peers' in at ? at.data : (settings['data'] ?? (() => dataInContainer(source))),
  };
}

/** For a local process, `@` is the address of a node with its port. */
export function placesOf(
  at: ClusterNode | LocalNode,
  port: number | null,
  keys: YamlSource['keys'] = {},
): NodeAddresses {
  if ('peers' in at)
    return { port: String(at.port), hosts: { ...at.peers, [at.name]: `${at.address}:${at.port}` }, formOf: () => '@' };
  const portOf = (node: string): number | null => {
    const role = Object.keys(keys.roles ?? {}).find((name) => at.roles?.[name]?.includes(node));
    return role === undefined ? port : (containerPort(keys, role) ?? port);
  };
  const hosts = Object.fromEntries(at.all.map((node) => [node, node]));
  return { port: String(port), hosts, formOf: (node) => `@:${portOf(node)}` };
}

/** The port of a role in a container; undefined: it is the first one that its container publishes. */
export function containerPort(keys: YamlSource['keys'], role: string): number | undefined {
  const own = keys.roles?.[role]?.port;
  return typeof own === 'number' ? own : (keys.port ?? (isExternal(keys) ? undefined : rolePortDefault));
}

/** Fills a shell command. A path may contain any character, so a mark stands for it until the quotes around it are known. */
export function filledScript(template: string, values: Placeholders, { keys }: YamlSource, isLocal: boolean): string {
  // In a container, a setting "data" is inserted like any other.
  const isSetting = !isLocal && keys.settings?.['data'] !== undefined;
  const names = pathPlaceholders(keys).slice(isSetting ? 1 : 0);
  const markOf = (name: string): string => `\0${names.indexOf(name)}\0`;
  const marked = filled(template, { ...values, ...Object.fromEntries(names.map((name) => [name, markOf(name)])) });
  return names.reduce(
    (script, name) =>
      replacedInShell(script, markOf(name), (quoting) => literalText(filled(`{${name}}`, values), quoting)),
    marked,
  );
}

function dataInContainer({ keys, file }: YamlSource): string {
  const [first] = keys.data ?? [];
  if (first === undefined) throw file.error(dataAdvice);
  return first;
}
