import type { ClusterNode } from '#interfaces';
import type { YamlDefinition } from '../schema/key-types.ts';
import { asList, type NodeList, type Placeholders } from './template.ts';

/** The placeholders for the addresses that only some definitions have: named ports, such as `port:raft`, and the lists of the roles. */
export function portPlaceholders({ ports = {}, roles = {}, proposers }: YamlDefinition): readonly string[] {
  const named = Object.keys(ports).flatMap((name) => [`port:${name}`, `address:${name}`]);
  const lists = proposers === undefined ? Object.keys(roles) : ['acceptors', 'proposers'];
  return [...named, ...lists, ...lists.map(asList)];
}

/** What the placeholders of a node mean without the name of a port. `hosts`: the text for `@` by node; `formOf`: the default form of a node. */
export type NodeAddresses = Readonly<{
  port: string;
  hosts: Readonly<Record<string, string>>;
  formOf: (node: string) => string;
}>;

/**
 * The values of {address}, {port}, {nodes} and {peers}. Each may name a port: {port:raft}, {peers:raft}, {nodes:raft:#=http://@}. Then `@`
 * is the `host:port` in `advertised`, and `#` is the name of the node.
 */
export function placeValues(at: ClusterNode, places: NodeAddresses): Placeholders {
  const { name, address, role = '', roles = {}, namedPorts = {}, advertised = {} } = at;
  const known = (all: readonly string[]): readonly string[] => all.filter((node) => Object.hasOwn(places.hosts, node));
  // The peers of a node have its role. Only proposers and acceptors are peers of each other.
  const nodes = known((at.proposers === undefined ? roles[role] : undefined) ?? at.all);
  return {
    address: (portName) => (portName === null ? address : (advertised[portName]?.[name] ?? '')),
    port: (portName) => (portName === null ? places.port : String(namedPorts[portName])),
    ...Object.fromEntries(Object.entries(roles).map(([list, all]) => [list, nodeList(known(all), at, places)])),
    nodes: nodeList(nodes, at, places),
    peers: nodeList(
      nodes.filter((node) => node !== name),
      at,
      places,
    ),
  };
}

function nodeList(nodes: readonly string[], at: ClusterNode, places: NodeAddresses): NodeList {
  const { advertised = {} } = at;
  return {
    texts: (given, fill) => {
      const [first = '', ...rest] = given?.split(':') ?? [];
      const portName = Object.hasOwn(advertised, first) ? first : null;
      const asked = portName === null ? given : rest.length === 0 ? '@' : rest.join(':');
      return nodes.map((node) => {
        const form = asked?.replace(/^(host|port)$/, '{$1}') ?? places.formOf(node);
        const signs: Readonly<Record<string, string | undefined>> =
          portName === null ? { '@': places.hosts[node] } : { '@': advertised[portName]?.[node] ?? '', '#': node };
        // A form that names the host has no use for the signs, and may need them as text, as in `{number}@{host}`.
        const text = /\{(host|address)[:}]/.test(form) ? form : form.replaceAll(/[@#]/g, (sign) => signs[sign] ?? sign);
        return fill(text, listedValues(node, portName, at, places));
      });
    },
  };
}

/** The placeholders in the form of a list, for one of its nodes. `{port}` is the port that the list names. */
function listedValues(node: string, listPort: string | null, at: ClusterNode, places: NodeAddresses): Placeholders {
  const { name, all, namedPorts = {}, advertised = {} } = at;
  const addressOf = (portName: string | null): string =>
    portName === null
      ? places.formOf(node).replace('@', places.hosts[node] ?? '')
      : (advertised[portName]?.[node] ?? '');
  // Many servers listen on the port in their own line of a list. The advertised one may belong to a proxy.
  const portOf = (portName: string | null): string =>
    node === name && portName !== null ? String(namedPorts[portName]) : addressOf(portName).replace(/.*:/, '');
  const host = addressOf(listPort).replace(/:[^:]*$/, '');
  const index = (Object.values(at.roles ?? {}).find((nodes) => nodes.includes(node)) ?? all).indexOf(node);
  return {
    node,
    index: String(index),
    number: String(index + 1),
    host,
    address: (portName) => (portName === null ? host : addressOf(portName)),
    port: (portName) => portOf(portName ?? listPort),
  };
}

/**
 * The same placeholders for a client, with the addresses at which it reaches the nodes. `portOf`: the client port of a node. `shared`: the
 * named ports whose advertised addresses the nodes know, so that their clients have to use them too.
 */
export function clientPlaceValues(
  at: ClusterNode,
  portOf: (node: ClusterNode) => number,
  shared: readonly string[] = [],
): Placeholders {
  const addresses = (port: (node: ClusterNode) => number | undefined): Readonly<Record<string, string>> =>
    Object.fromEntries((at.cluster ?? [at]).map((node) => [node.name, `${node.address}:${port(node)}`]));
  const names = Object.keys(at.namedPorts ?? {});
  const namedPort = (node: ClusterNode, name: string): number | undefined =>
    (shared.includes(name) ? node.advertisedPorts?.[name] : undefined) ?? node.namedPorts?.[name];
  const advertised = Object.fromEntries(names.map((name) => [name, addresses((node) => namedPort(node, name))]));
  // Another node may have no known port yet. That is no error of a client that does not ask for it.
  const hosts = addresses((node) => ((node.port ?? node.ports?.[0]) === undefined ? portOf(at) : portOf(node)));
  return placeValues({ ...at, advertised }, { port: String(portOf(at)), hosts, formOf: () => '@' });
}
