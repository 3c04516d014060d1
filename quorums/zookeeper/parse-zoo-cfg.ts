import { oneLine } from '#foundation';
import { QuorumSettingError } from '../cardinality.ts';
import { nodeSetNodesMax } from '../node-set.ts';
import { oneGroup, simplestForm } from '../systems/groups.ts';
import { assertMeaningfulSystem } from '../systems/meaningful-system.ts';
import type { GroupSystem, QuorumSystem } from '../systems/system.ts';
import { hasZooServers, zooProperties } from './image-environment.ts';
import { javaProperties, type Property } from './java-properties.ts';

/** The quorums of a `zoo.cfg`, in which `server.7` is the node n7. */
export type ZooCfg = Readonly<{
  system: QuorumSystem;
  /** The values of its keys `server.`, `group.` and `weight.`. */
  entries: ReadonlyMap<string, string>;
  /** Those keys with spaces in or after their value. They are ignored here, but ZooKeeper may refuse them. */
  spacedKeys: readonly string[];
  /** Whether servers that run with this file take `reconfig`. A server that stands alone does not. */
  allowsReconfig: boolean;
  /** `standaloneEnabled`, with which `reconfig` has to leave two voters. */
  mayStandAlone: boolean;
}>;

/** Whether a text names the servers of ZooKeeper or a file that has them, or has the keys of a server that stands alone. */
export function looksLikeZooCfg(text: string): boolean {
  const keys = [...javaProperties(text).keys()];
  return hasZooServers(text) || keys.some((key) => /^server\.\d|^(?:dynamicConfigFile|dataDir|clientPort)$/.test(key));
}

/**
 * Reads the quorums of a `zoo.cfg` or of a dynamic file, as ZooKeeper does, or those of `ZOO_SERVERS`. A file without servers is the
 * one server n1. `dynamicText` gets the value of `dynamicConfigFile`.
 * @throws QuorumSettingError if ZooKeeper would refuse the servers, groups or weights, or if they are no quorum system
 */
export function parseZooCfg(text: string, dynamicText: (path: string) => string): ZooCfg {
  const properties = zooProperties(text);
  // A copy from a web page may have one. ZooKeeper would not know the key, but its author probably means it.
  const spaced = [...properties.values()].find(({ key }) => key !== key.trim());
  if (spaced !== undefined) refuse(spaced, 'the key has an unusual space, such as U+00A0; remove it');
  const oracle = properties.get('oraclePath');
  if (oracle !== undefined) refuse(oracle, 'an oracle lets a minority decide, so these servers have no quorum system');
  const mayStandAlone = properties.get('standaloneEnabled')?.value.trim().toLowerCase() !== 'false';
  const hasReconfig = properties.get('reconfigEnabled')?.value.trim().toLowerCase() === 'true';
  const own = [...properties.values()].filter(isAboutQuorums);
  const dynamic = properties.get('dynamicConfigFile')?.value.trim();
  if (dynamic === undefined) return quorumsIn(own, { mayStandAlone, hasReconfig });
  if (own[0] !== undefined) refuse(own[0], 'ZooKeeper refuses it beside dynamicConfigFile; move it to that file');
  try {
    const listed = [...javaProperties(dynamicText(dynamic)).values()];
    const other = listed.find((property) => !isAboutQuorums(property));
    if (other !== undefined) refuse(other, 'ZooKeeper allows only servers, groups and weights here; remove it');
    return quorumsIn(listed, { mayStandAlone, hasReconfig });
  } catch (error) {
    if (!(error instanceof QuorumSettingError)) throw error;
    throw new QuorumSettingError(`dynamicConfigFile ${oneLine(dynamic)}: ${error.message}`);
  }
}

/** ZooKeeper looks only at the start of a key, so `groups.1` is a group too. */
function isAboutQuorums({ key }: Property): boolean {
  return /^(?:server\.|group|weight)/.test(key);
}

function quorumsIn(
  written: readonly Property[],
  { mayStandAlone, hasReconfig }: Readonly<Record<'mayStandAlone' | 'hasReconfig', boolean>>,
): ZooCfg {
  const count = written.filter(({ key }) => key.startsWith('server.')).length;
  if (count > nodeSetNodesMax)
    throw new QuorumSettingError(`there are ${count} nodes; the maximum is ${nodeSetNodesMax}`);
  const properties = written.map(withoutSpaces);
  const servers = byId(properties, 'server');
  const nodes = (properties.length === 0 && mayStandAlone ? [1] : [...servers.keys()]).map(nodeOf);
  const observers = [...servers].filter(([, server]) => isObserver(server)).map(([id]) => nodeOf(id));
  if (nodes.length === observers.length)
    throw new QuorumSettingError('no server votes; add lines such as server.1=HOST:2888:3888');
  if (nodes.length === observers.length + 1 && observers.length > 0 && mayStandAlone)
    throw new QuorumSettingError('ZooKeeper refuses observers beside a single voter; set standaloneEnabled=false');
  const plain = oneGroup(
    nodes,
    nodes.map((node) => Number(!observers.includes(node))),
    observers,
  );
  const system = properties.length === servers.size ? plain : withGroups(plain, properties);
  assertMeaningfulSystem(system);
  return {
    system: simplestForm(system),
    entries: new Map(properties.map(({ key, value }) => [key, value])),
    spacedKeys: written.filter(({ value }) => /\s/.test(value)).map(({ key }) => key),
    allowsReconfig: hasReconfig && (nodes.length > 1 || !mayStandAlone),
    mayStandAlone,
  };
}

function withoutSpaces(property: Property): Property {
  if (property.value.includes('#'))
    refuse(property, 'ZooKeeper takes a comment after a value for a part of it; give the comment its own line');
  return {
    ...property,
    value: property.value
      .split(/([:;|])/)
      .map((part) => part.trim())
      .join(''),
  };
}

function withGroups(plain: GroupSystem, properties: readonly Property[]): GroupSystem {
  const servers = byId(properties, 'server');
  const weights = new Map(
    [...byId(properties, 'weight')].map(([id, one]) => [id, numberIn(one.value, one, 'a weight')]),
  );
  const groupOf = new Map<number, string>();
  const groups = [...byId(properties, 'group')].flatMap(([name, group]) => {
    const ids = group.value
      .replace(/:+$/, '')
      .split(':')
      .map((id) => numberIn(id, group, 'each server in a list such as 1:2:3'));
    for (const id of ids) {
      if (groupOf.has(id)) refuse(group, `server ${id} is already in ${groupOf.get(id)}; name it once`);
      groupOf.set(id, group.key);
      if (!servers.has(id) && weights.get(id) !== 0)
        refuse(group, `there is no server.${id}; add it, or take it out of the group`);
      if (plain.observers.includes(nodeOf(id)) && !weights.has(id))
        refuse(group, `ZooKeeper fails on the observer ${id}, which has no weight; take it out of the group`);
    }
    const nodes = ids.filter((id) => servers.has(id)).map(nodeOf);
    return nodes.length === 0 ? [] : [{ name: String(name), nodes }];
  });
  const example =
    groupOf.size === 0
      ? `, such as group.1=${[...servers].flatMap(([id, one]) => (isObserver(one) ? [] : id)).join(':')}`
      : '';
  for (const [id, server] of servers) {
    if (!groupOf.has(id) && !isObserver(server))
      refuse(server, `it is in no group; with groups or weights, ZooKeeper needs one for each voter${example}`);
  }
  return { ...plain, groups, weights: [...servers.keys()].map((id) => (groupOf.has(id) ? (weights.get(id) ?? 1) : 0)) };
}

/** The keys that begin with `word`, in the order of the numbers after their dot. */
function byId(properties: readonly Property[], word: string): ReadonlyMap<number, Property> {
  const found = new Map<number, Property>();
  for (const property of properties.filter(({ key }) => key.startsWith(word))) {
    const id = numberIn(property.key.slice(property.key.indexOf('.') + 1), property, `the ID in ${word}.ID`);
    if (found.has(id)) refuse(property, `${found.get(id)?.key} has the same number; remove one of them`);
    found.set(id, property);
  }
  return new Map([...found].toSorted(([one], [other]) => one - other));
}

const host = String.raw`(?:\[[^\]]+\]|[^\s:[]*)`;
const peerAddress = new RegExp(String.raw`^${host}:(\d+):(\d+)(?::(observer|participant))?:*$`, 'i');
const clientAddress = new RegExp(String.raw`^(?:(?:${host}:)?(\d+))?$`);
const portMax = 65_535;

/** A server has one or more addresses between `|`, and then its addresses for clients after `;`. */
function isObserver(server: Property): boolean {
  const [peers = '', ...clients] = server.value.split(';');
  const partsOf = (address: string, form: RegExp): readonly (string | undefined)[] => {
    const parts = form.exec(address)?.slice(1);
    if (parts !== undefined && !parts.some((port) => Number(port) > portMax)) return parts;
    return refuse(server, `"${oneLine(server.value, 50)}" is no address; write HOST:PORT:PORT[:observer][;CLIENTPORT]`);
  };
  for (const client of clients) partsOf(client, clientAddress);
  const roles = peers.split('|').flatMap((peer) => {
    const [port, electionPort, role] = partsOf(peer, peerAddress);
    if (port === electionPort) refuse(server, 'its two ports are the same; give the election another one');
    return role?.toLowerCase() ?? [];
  });
  if (new Set(roles).size > 1) refuse(server, 'its addresses have different roles; give them the same one');
  return roles.includes('observer');
}

function numberIn(text: string, property: Property, what: string): number {
  if (/^\+?\d{1,15}$/.test(text)) return Number(text);
  return refuse(
    property,
    `${what} must be a whole number >= 0${text.length > 15 ? ' of up to 15 digits' : ''}, not "${oneLine(text, 30)}"`,
  );
}

function nodeOf(id: number): string {
  return `n${id}`;
}

function refuse({ key, line }: Property, problem: string): never {
  throw new QuorumSettingError(`line ${line}, ${oneLine(key, 40)}: ${problem}`);
}
