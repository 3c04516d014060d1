import { orElse } from '#foundation';
import { fileText } from './file-text.ts';
import type { YamlSource } from './node-fields.ts';
import { placeValues } from './port-placeholders.ts';
import { filled, textsIn } from './template.ts';

/** A port that a text has through a placeholder. */
export type UsedPort = Readonly<{
  /** Its name in `ports`; '': it is the client port. */
  name: string;
  /** Whether it is that of the text's own node. */
  isOwn: boolean;
  /** `alone`: as `{port}`; `with host`: as `{address}:{port}`; `advertised`: as `{address:NAME}`, or in a list. */
  form: 'alone' | 'with host' | 'advertised';
}>;

/** The numbers from this one on stand for the client port and the named ports. No text has them by chance. */
const firstMark = 907_315_264_000;
const markedPort = /(\0:)?(?:(own|other)\0)?(907315264\d{3})/g;

/** The ports in the texts that start a node, or only those that start a node of `role`. */
export function portsOfNodes({ keys, file, folder }: YamlSource, role?: string): readonly UsedPort[] {
  const roles = Object.entries(keys.roles ?? {}).flatMap(([name, own]) => ((role ?? name) === name ? [own] : []));
  const texts = [keys, ...roles].flatMap(({ process, command, environment, files = {} }) => [
    [process, command, environment],
    Object.values(files).map((content) =>
      typeof content === 'string' ? content : orElse(() => fileText(file, folder, content.template ?? ''), ''),
    ),
  ]);
  return portsIn([texts, keys.processes, keys.proposers], keys);
}

/** The names of the ports whose advertised addresses the nodes are told. */
export function advertisedNames(source: YamlSource): readonly string[] {
  return portsOfNodes(source).flatMap(({ name, form }) => (form === 'advertised' ? [name] : []));
}

/** The ports in all texts of `value`. It fills them with marks, because the form of a list decides what `{port}` means. */
export function portsIn(
  value: unknown,
  { ports = {}, roles = {}, proposers }: YamlSource['keys'],
): readonly UsedPort[] {
  const all = ['own', 'other'];
  const names = Object.keys(ports);
  const lists = proposers === undefined ? Object.keys(roles) : ['acceptors', 'proposers'];
  const advertised = (place: number): Readonly<Record<string, string>> =>
    Object.fromEntries(all.map((node) => [node, `\0:${node}\0${firstMark + place}`]));
  const at = {
    name: 'own',
    index: 0,
    address: '\0',
    all,
    roles: Object.fromEntries(lists.map((list) => [list, all])),
    namedPorts: Object.fromEntries(names.map((name, place) => [name, firstMark + place + 1])),
    advertised: Object.fromEntries(names.map((name, place) => [name, advertised(place + 1)])),
  };
  const values = placeValues(at, { port: String(firstMark), hosts: advertised(0), formOf: () => '@' });
  const found = textsIn(value).flatMap((template) => [...filled(template, values).matchAll(markedPort)]);
  return found.map(([, host, node, mark]) => ({
    name: names[Number(mark) - firstMark - 1] ?? '',
    isOwn: node !== 'other',
    form: node !== undefined ? 'advertised' : host === undefined ? 'alone' : 'with host',
  }));
}
